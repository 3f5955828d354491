<script setup lang="ts">
import { computed, provide, shallowRef, watch } from 'vue'
import type { EtcdOperation, EtcdView, KeyTree } from '../../../preload/contract/topics/etcd.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import type { InstanceChoice } from '../frame/use-instance.ts'
import { lastKnownKey } from '../picture/last-known.ts'
import PictureCard from '../picture/PictureCard.vue'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import { keyRows } from './key-rows.ts'
import KeyTreeView from './KeyTreeView.vue'
import { effectText, logEntries, mainOperation } from './log-entries.ts'
import type { MemberColumn } from './members.ts'
import RaftLog from './RaftLog.vue'

const props = defineProps<{
  members: readonly MemberColumn[]
  known: ReadonlyMap<string, EtcdView>
  instance: InstanceChoice
  quorumText: string
}>()
// The picture shows all members, so it is old only when none runs.
provide(
  lastKnownKey,
  computed(() => props.known.size > 0 && !props.members.some(({ view }) => view)),
)
const source = computed(() => {
  const lengthOf = (machine: string): number => props.known.get(machine)?.raft.lastIndex ?? 0
  return props.instance.leader ?? props.instance.all.toSorted((a, b) => lengthOf(b.machine) - lengthOf(a.machine))[0]
})
const view = computed(() => props.known.get(source.value?.machine ?? ''))
const { value: changes } = useTopic(() => source.value?.processId, 'etcd-changes')
const own = computed(() => mainOperation(changes.value?.lastByUser ?? []))

/** A chosen entry keeps the tree of its time, because etcd publishes only the folders of recent keys. */
const picked = shallowRef<{ operation: EtcdOperation; tree: KeyTree }>()
const pick = (operation: EtcdOperation | undefined): void => {
  if (operation && changes.value) picked.value = { operation, tree: changes.value.tree }
}
watch(
  () => own.value?.index,
  () => (picked.value = undefined),
)
const chosen = computed(() => picked.value?.operation ?? own.value)
watch(
  [view, changes],
  () =>
    chosen.value ??
    pick(view.value?.operations.find(({ key }) => key.startsWith('/registry/leases/')) ?? view.value?.operations[0]),
)
const kept = computed(() => {
  const followers = changes.value?.lastByUser.filter(
    ({ index, command }) => command && index >= own.value!.index && index !== chosen.value?.index,
  )
  return chosen.value ? [chosen.value, ...(followers ?? [])] : []
})
const tree = computed(() => ({ ...picked.value?.tree, ...changes.value?.tree }))
const origin = computed(() => {
  const { index, command, key = '' } = chosen.value ?? {}
  if (command) return index === own.value?.index ? `Your last change (${command})` : `A consequence of ${command}`
  return key.includes('leases/') ? 'A routine heartbeat' : 'One of the cluster’s own writes'
})

const playback = usePlayback(
  () => chosen.value?.index,
  () =>
    chosen.value
      ? [
          `The leader appends the change to its log, as entry #${chosen.value.index} of term ${chosen.value.term}.`,
          props.members.length > 1
            ? 'It sends the entry to the followers, and each writes it to disk.'
            : 'It writes the entry to disk. There are no followers to send it to.',
          'A majority has stored the entry, so the commit line moves past it.',
          `Each member applies it. It ${effectText(chosen.value)}.`,
        ]
      : [],
)
const time = useTime()
/** Changes when the log is to be redrawn. Heartbeats alone would shift it several times a second. */
const edition = computed(() => {
  const isRoutine = !time.paused && time.speed >= 1 && props.members.every((member) => member.view?.leader)
  if (!isRoutine) return [props.members, props.known, changes.value, chosen.value]
  const news = [chosen.value?.index, changes.value?.lastByUser.map(({ index }) => index), view.value?.alarms]
  return [Math.floor(time.now / 5_000), props.quorumText, props.members.length, ...news].join()
})
const wires = computed((): Wire[] => [{ from: 'commit', to: 'key', tone: 'accent', travelling: playback.step === 3 }])
</script>

<template>
  <PictureCard
    label="etcd’s log and keys"
    :mark="chosen && (chosen.outcome === 'ok' ? 'completed' : 'failed')"
    :time="chosen?.time"
    :wires="wires"
    :playback="playback"
  >
    <template #caption>
      <template v-if="chosen"
        ><b>{{ origin }}</b> was committed as entry #{{ chosen.index }}. It {{ effectText(chosen) }}.</template
      >
      <template v-else>No change has been committed since it started.</template>
    </template>
    <template #default="{ width, height }">
      <div v-memo="[width, height, playback.step, edition]" class="layout">
        <div class="replicas">
          <RaftLog
            v-if="view"
            :members="members"
            :known="known"
            :entries="
              logEntries(view, kept, Math.min(9, Math.max(3, fitting(width * 0.74 - (height > 230 ? 230 : 310), 80))))
            "
            :chosen="chosen?.index"
            :playback="playback"
            @choose="pick($event.operation)"
          />
          <p :class="instance.leader ? 'second' : 'error'" data-part="quorum">
            {{ quorumText }}
            <span v-if="members.length === 1 && instance.leader" class="third"
              >With three members, it would survive losing one.</span
            >
            <b v-if="view?.alarms.length" class="error">Alarm {{ view.alarms.join(', ') }}: writes are refused.</b>
          </p>
        </div>
        <KeyTreeView
          :rows="keyRows(tree, chosen?.key || '/registry/', fitting(height - 36, 24))"
          :lit-key="playback.reached(3) ? chosen?.key : undefined"
        />
      </div>
    </template>
  </PictureCard>
</template>

<style scoped>
.layout {
  display: grid;
  grid-template-columns: minmax(0, 1fr) max(200px, 26%);
  gap: 20px;
}
.replicas {
  display: flex;
  flex-direction: column;
  justify-content: space-around;
  gap: 4px;
}
</style>

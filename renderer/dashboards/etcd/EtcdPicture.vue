<script setup lang="ts">
import { Database } from '@lucide/vue'
import { computed, provide, ref, shallowRef, watch } from 'vue'
import { counted } from '../../../main/text/number.ts'
import type { KeyList, KeyVersion } from '../../../preload/contract/history.ts'
import type { EtcdView } from '../../../preload/contract/topics/etcd.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useRecords } from '../../shared/stores/part.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useTime } from '../../shared/stores/time.ts'
import type { InstanceChoice } from '../frame/use-instance.ts'
import { lastKnownKey } from '../picture/last-known.ts'
import PictureCard from '../picture/PictureCard.vue'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import { useStoryRecords } from '../picture/use-story-records.ts'
import type { Wire } from '../picture/wire.ts'
import ChangedKeys from './ChangedKeys.vue'
import KeyValue from './KeyValue.vue'
import KeyVersions from './KeyVersions.vue'
import {
  logEntries,
  mainWrite,
  newestEntries,
  proposedEntries,
  type LogEntry,
  type WriteRecord,
} from './log-entries.ts'
import { presentRows, recordedRows, roleOf, type MemberColumn } from './members.ts'
import { areMembersNews, storedText } from './members-news.ts'
import RaftLog from './RaftLog.vue'
import { commitText, leaderText, writeAbsence, writeSteps } from './write-text.ts'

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
const lesson = useLesson()
const player = usePlayer()
const subject = useSubject()
const time = useTime()
const story = useStoryRecords('etcd', 'etcd-write', mainWrite)
const chosen = computed(() => story.shown?.facts)
const playback = usePlayback(
  () => story.shown?.key,
  () => (chosen.value ? writeSteps(chosen.value) : []),
)
const isLive = computed(() => isAvailable('observe.topic'))

/** The user's choice between the keys and the members, until there is news of either. */
const wantsMembers = ref<boolean>()
watch(
  () => [story.part.position, props.quorumText, ...props.members.map(roleOf)].join(),
  () => (wantsMembers.value = undefined),
)
const showsMembers = computed(() => {
  // The last stage applies the entry to its key.
  if (playback.step !== undefined) return !playback.reached(3) || !chosen.value?.key
  if (wantsMembers.value !== undefined) return wantsMembers.value
  if (/\b(log|members|quorum|commit)\b/.test(lesson.state?.page.highlight ?? '') || chosen.value?.key === '')
    return true
  if (player.step?.component === 'etcd') return player.step.type !== 'committed'
  return isLive.value && areMembersNews(props.members, chosen.value)
})

/** A version that the user chose, and whose write the history does not have. */
const unrecorded = shallowRef<{ key: string; revision: number }>()
watch(
  () => story.shown?.key,
  () => (unrecorded.value = undefined),
)
const { value: latestKeys } = useLatest('observe.keys', () => {
  const { key, revision } = unrecorded.value ?? chosen.value ?? { key: '', revision: 0 }
  const query = { subject: subject.current, at: viewedAt.value, opened: key ? { key, revision } : undefined }
  return showsMembers.value ? undefined : query
})
const keys = computed<KeyList>((before) => latestKeys.value ?? before ?? { changed: [], changedCount: 0 })
const keysTitle = computed(() => {
  const { changed, changedCount } = keys.value
  // One entry can delete a range.
  const count = counted(
    changed.reduce((sum, { record }) => sum + record.facts.changedKeys - 1, changedCount),
    'key',
  )
  const { command } = subject
  if (!command) return subject.current ? `${count} changed for ${subject.text}` : 'The keys that changed last'
  return command.origin === 'command' ? `Your ${command.title} changed ${count}` : `${count} changed: ${command.title}`
})

function choose(record: WriteRecord): void {
  unrecorded.value = undefined
  wantsMembers.value = showsMembers.value
  story.pick(record)
}
function chooseVersion({ write, revision }: KeyVersion): void {
  if (write) choose(write.record)
  else unrecorded.value = { key: keys.value.opened!.key, revision }
}

const entriesMax = 7
/** Other writes fill the log where the subject has few. */
const latest = useRecords(() =>
  showsMembers.value && (story.part.total < entriesMax || !story.part.hasSubject)
    ? { kinds: ['etcd-write'], limit: entriesMax }
    : undefined,
)
const own = computed(() => {
  const { shown, ofSteps, part } = story
  return [...(shown ? [shown] : []), ...ofSteps, ...(part.hasSubject ? part.records : [])]
})
/** The entry whose members are drawn, where the present log is not the one that holds it. */
const recorded = computed(() => {
  const write = chosen.value ?? latest.records.at(-1)?.facts
  const present = props.known.get(source.value?.machine ?? '')
  return !isLive.value || (chosen.value && chosen.value.clusterId !== present?.clusterId) ? write : undefined
})
const view = computed(() => (recorded.value ? undefined : props.known.get(source.value?.machine ?? '')))
const hasElected = computed(
  () =>
    props.members.length > 1 && props.instance.leader && (chosen.value?.term ?? Infinity) < (view.value?.raftTerm ?? 0),
)
const rows = computed(() => {
  if (recorded.value) return recordedRows(recorded.value)
  return isLive.value ? presentRows(props.members, props.known) : []
})

function entriesIn(width: number, height: number): LogEntry[] {
  const present = view.value
  // At full speed, a proposal is committed too soon to be seen, and would only shift the log.
  const isSlow = time.paused || time.speed < 1 || !props.instance.leader
  const proposed = present && isSlow ? proposedEntries(present) : []
  const room = fitting(width - (height > 230 ? 280 : 340), 100)
  const count = Math.max(1, Math.min(entriesMax, Math.max(2, room)) - proposed.length)
  const others = latest.records.filter(({ facts }) => !present || facts.clusterId === present.clusterId)
  const entries = logEntries(own.value, others, count)
  const isEmpty = entries.length === 0 && present && !latest.isLoading
  const committed = isEmpty ? newestEntries(present, count) : entries
  return [...committed, ...proposed.filter(({ index }) => index > (committed.at(-1)?.index ?? 0))]
}

const absence = computed(() => {
  if (story.isLoading) return 'Loading…'
  return story.part.absence(writeAbsence(subject.command, viewedAt.value)) ?? 'The history has no entry of etcd’s yet.'
})
const wires = computed((): Wire[] =>
  showsMembers.value ? [] : [{ from: 'key', to: 'value', tone: 'accent', straight: true }],
)
</script>

<template>
  <PictureCard
    label="etcd’s keys and members"
    :mark="chosen && (chosen.outcome === 'ok' ? 'completed' : 'failed')"
    :time="unrecorded ? undefined : chosen?.time"
    :wires="wires"
    :playback="playback"
  >
    <template #caption>
      <template v-if="unrecorded"
        >etcd has revision {{ unrecorded.revision }} of the key {{ unrecorded.key }}. Its writer was not
        recorded.</template
      >
      <template v-else-if="chosen"
        >A write from <b>{{ chosen.client }}</b>{{ commitText(chosen) }}</template
      >
      <template v-else>{{ absence }}</template>
    </template>
    <template #default="{ width, height }">
      <div class="layout">
        <RaftLog
          v-if="showsMembers && rows.length > 0"
          :members="rows"
          :entries="entriesIn(width, height)"
          :chosen="chosen?.index"
          :committed="view?.committedIndex"
          :playback="playback"
          @choose="choose"
        />
        <div v-else-if="!showsMembers" class="store">
          <ChangedKeys
            :list="keys"
            :title="keysTitle"
            :opened="keys.opened?.key"
            :key-count="view?.keys"
            :max="fitting(height - 92, 46)"
            @choose="choose"
          />
          <section v-if="keys.opened" class="tile value" aria-label="Value" data-anchor="value" data-part="value">
            <KeyVersions :opened="keys.opened" :max="fitting(width * 0.57 - 100, 110)" @choose="chooseVersion" />
            <KeyValue :opened="keys.opened" :max="fitting(height - 128, 17)" />
          </section>
          <p v-else class="tile missing none">{{ latestKeys && !story.isLoading ? 'No value was stored.' : '' }}</p>
        </div>
        <div class="members" data-part="quorum">
          <Database :size="14" class="second" />
          <p
            v-if="!showsMembers && chosen && !unrecorded && (instance.leader || !isLive)"
            class="second"
            data-part="explanation"
          >
            {{ storedText(chosen, viewedAt) }}
          </p>
          <p v-else-if="recorded || !isLive" class="second">
            <span data-part="explanation">{{ recorded && leaderText(recorded) }}</span> The history keeps no lease
            renewals.
          </p>
          <p v-else :class="instance.leader ? 'second' : 'error'">
            <b v-if="hasElected">The members have held an election since this write. </b>
            <span data-part="explanation">{{ quorumText }}</span>
            <b v-if="view?.alarms.length" class="error"> Alarm {{ view.alarms.join(', ') }}: writes are refused.</b>
          </p>
          <button v-if="playback.step === undefined" class="link" @click="wantsMembers = !showsMembers">
            {{ showsMembers ? 'Keys and values' : 'Members and log' }}
          </button>
        </div>
      </div>
    </template>
  </PictureCard>
</template>

<style scoped>
.layout {
  display: flex;
  flex-direction: column;
  gap: 4px;
}
.store {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
  gap: 28px;
}
.layout .value {
  display: flex;
  flex-direction: column;
  gap: 4px;
  padding: 6px 8px 2px;
}
.layout :deep(.link) {
  color: var(--accent-text);
}
.layout :deep(.link:hover) {
  text-decoration: underline;
}
.none {
  display: grid;
  place-items: center;
}
.members {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  margin-top: auto;
}
.members p {
  flex: 1;
}
.members svg,
.members button {
  flex: none;
}
</style>

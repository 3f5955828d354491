<script setup lang="ts">
import { RefreshCw } from '@lucide/vue'
import { computed } from 'vue'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { Part } from '../../shared/stores/part.ts'
import { objectOf } from '../../shared/stores/story.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import HoldControls from '../debugger/HoldControls.vue'
import { wakeTexts } from '../debugger/step-text.ts'
import StepPanel from '../debugger/StepPanel.vue'
import { wokenHolds } from '../debugger/woken-holds.ts'
import PictureCard from '../picture/PictureCard.vue'
import { useOutage } from '../picture/use-outage.ts'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import { goalOf } from './goals.ts'
import LoopStages from './LoopStages.vue'
import {
  decisiveCounts,
  mainWrites,
  otherCauseText,
  reconcileCaption,
  reconcileSteps,
  wokenLoops,
  writeText,
} from './reconcile-text.ts'
import { useReconcile } from './use-reconcile.ts'
import WokenLoops from './WokenLoops.vue'

const props = defineProps<{ part: Part<'reconcile'>; processId: string; running: readonly string[] }>()
const debug = useDebugger()
const navigation = useNavigation()
const subject = useSubject()
const shown = useReconcile(props.part)
const name = computed(() => shown.name)
const reconcile = computed(() => shown.reconcile)
const hold = computed(() => shown.hold)
const names = computed(() => [...new Set([name.value, ...props.running])].sort())
const isDisabled = computed(
  () => isAvailable('observe.topic') && props.running.length > 0 && !props.running.includes(name.value),
)
const { value: view } = useTopic(
  () => props.processId,
  () => `controller/${name.value}` as const,
)
/** The item that the step panel shows, so that both name the same cause. */
const item = computed(() => shown.step?.item ?? hold.value?.items[0])
const wake = computed(() => item.value && wakeTexts(item.value)[0])
const changedKind = computed(() => (hold.value ? item.value?.wokenBy[0]?.object?.kind : reconcile.value?.trigger?.kind))
const woken = computed(() => (reconcile.value ? wokenLoops(reconcile.value, shown.pod) : []))
const heldNext = computed(() => {
  const written = reconcile.value?.writes.flatMap(({ objects }) => objects) ?? []
  return wokenHolds(
    debug.state.holds,
    written.map((key) => ({ object: objectOf(key) })),
  )
    .filter(({ target }) => target.id !== name.value)
    .slice(0, 2)
})
const outage = useOutage('api-server')
const playback = usePlayback(
  () => reconcile.value?.spanId,
  () => (reconcile.value ? reconcileSteps(reconcile.value, shown.pod, wake.value) : []),
)
/** Follows the controller's name. */
const caption = computed(() => {
  const { part } = props
  if (reconcile.value) return reconcileCaption(reconcile.value, shown.series, shown.pod)
  if (isDisabled.value) return 'does not run in this controller manager.'
  if (hold.value) return 'is held. It watches and queues changes, and reconciles one each time you press Step.'
  if (!shown.isPinned || part.isLoading) return undefined
  if (!part.hasSubject) return 'has changed nothing lately.'
  const about = subject.command?.title ?? subject.text
  const isComplete = !part.partial && part.total === part.records.length
  return isComplete ? `has changed nothing for ${about}.` : `is not among the last reconciles on record for ${about}.`
})
const absence = computed(() => {
  if (props.part.isLoading) return 'Loading…'
  return props.part.absence('no controller has written anything for it') ?? 'No reconcile is on record.'
})

function choose(event: Event): void {
  navigation.adjust({ path: [(event.target as HTMLSelectElement).value] })
}
const wires = computed(() => {
  const [trigger, writeCount] = [changedKind.value, reconcile.value?.writes.length]
  const wire = (from: string, to: string, step: number, isUsed: unknown): Wire => ({
    from,
    to,
    tone: outage.value && [from, to].includes('api') ? 'failed' : isUsed && playback.reached(step) ? 'accent' : 'quiet',
    travelling: Boolean(isUsed) && playback.step === step,
    straight: true,
  })
  return [
    wire('cause', 'api', 0, trigger),
    wire('api', 'watch', 0, trigger),
    wire('watch', 'queue', 1, trigger),
    wire('queue', 'compare', 2, reconcile.value),
    wire('compare', 'write', 3, writeCount),
    wire('write', 'api', 3, writeCount),
    wire('api', 'next', 4, woken.value.length + heldNext.value.length),
  ]
})
</script>

<template>
  <PictureCard
    label="A controller’s loop"
    :mark="reconcile && (reconcile.error ? 'failed' : 'completed')"
    :time="reconcile?.time"
    :wires="wires"
    :playback="playback"
  >
    <template #caption>
      <template v-if="caption"
        ><b>{{ name }}</b> {{ caption }}</template
      >
      <template v-else>{{ absence }}</template>
    </template>
    <template #default="{ width, height }">
      <div class="layout" :class="{ stepping: hold }">
        <div class="side cause" data-anchor="cause" data-part="cause">
          <h2 class="heading">Woken by</h2>
          <span v-if="wake" class="tile">{{ wake }}</span>
          <button
            v-else-if="reconcile?.trigger"
            class="tile"
            @click="navigation.open({ view: 'api-server', path: [String(reconcile.trigger.spanId)], tab: 'overview' })"
          >
            <b>{{ reconcile.trigger.client }}</b><br /><span class="second">{{ writeText(reconcile.trigger) }}</span>
          </button>
          <span v-else class="tile missing">{{ reconcile ? otherCauseText(reconcile) : 'Nothing' }}</span>
        </div>
        <section class="loop" :aria-label="name">
          <header>
            <RefreshCw :size="14" class="third" />
            <select class="field" aria-label="Controller" :value="name" data-part="controller" @change="choose">
              <option v-for="each in names" :key="each" :value="each">
                {{ each }}{{ each !== name && debug.holdOf(each) ? ' (held)' : '' }}
              </option>
            </select>
            <b v-if="isDisabled" class="error">Not running</b>
            <span
              v-else-if="goalOf(name) && (!reconcile || decisiveCounts(reconcile, mainWrites(reconcile, shown.pod)))"
              class="second"
              >Goal: {{ goalOf(name) }}</span
            >
          </header>
          <LoopStages
            :view="view"
            :hold="hold"
            :reconcile="reconcile"
            :pod="shown.pod"
            :changed-kind="changedKind"
            :playback="playback"
            :rows="Math.min(6, fitting(height - (hold ? 140 : 165) - (width > 960 || hold ? 0 : 42), 27))"
            :slots-max="fitting((width > 960 ? width - 420 : width - 90) * 0.44 - 145, 27)"
          />
        </section>
        <div class="side next" :class="{ later: !playback.reached(4) }" data-anchor="next" data-part="next">
          <h2 class="heading">Wakes next</h2>
          <WokenLoops :woken="woken" :held="heldNext" :max="width > 960 ? 3 : 1" />
        </div>
        <button
          class="tile api"
          :class="{ broken: outage }"
          data-anchor="api"
          data-part="api"
          @click="navigation.go('api-server')"
        >
          <b>API server</b>&ensp;<span v-if="outage">{{ outage.summary }}: no loop can write</span
          ><span v-else class="second">Loops never call each other. They write here, and watch here.</span>
        </button>
      </div>
    </template>
    <template v-if="!isDisabled || hold" #debugger
      ><HoldControls :target="name" @hold="navigation.adjust({ path: [name] })"
    /></template>
    <template #footer><StepPanel :target="name" /></template>
  </PictureCard>
</template>

<style scoped>
.layout {
  display: grid;
  grid-template: 'cause loop next' 1fr 'api api api' auto / 140px minmax(0, 1fr) 130px;
  column-gap: var(--space-4);
}
.side {
  display: flex;
  flex-direction: column;
  align-self: center;
  gap: 3px;
  overflow-wrap: anywhere;
}
.side button {
  min-height: 24px;
}
.cause {
  grid-area: cause;
}
.next {
  grid-area: next;
}
.loop {
  display: flex;
  flex-direction: column;
  grid-area: loop;
  gap: 5px;
  margin-bottom: 16px;
  padding: 5px var(--space-3) 6px;
  border: 1px solid var(--hairline-strong);
  border-radius: 14px;
}
header {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
header svg {
  flex: none;
}
select {
  max-width: 45%;
  min-height: 24px;
  font-weight: 600;
  field-sizing: content;
}
.api {
  grid-area: api;
  align-self: center;
  min-height: 26px;
  text-align: center;
}
@container picture (max-width: 960px) {
  .layout {
    grid-template: 'loop loop' 1fr 'api api' auto 'cause next' auto / 1fr 1fr;
  }
  .side {
    flex-direction: row;
    align-items: center;
    gap: 6px;
    margin-top: 14px;
  }
  .cause {
    justify-self: start;
  }
  .next {
    justify-self: end;
  }
  .stepping .side,
  .side button :is(br, span) {
    display: none;
  }
}
</style>

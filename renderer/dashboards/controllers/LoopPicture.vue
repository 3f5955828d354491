<script setup lang="ts">
import { RefreshCw } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import type { ObservedReconcile, WokenLoop } from '../../../preload/contract/dashboards.ts'
import type { ViewName } from '../../../preload/contract/views.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { openTraceOf } from '../../shared/stores/open-trace.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import HoldControls from '../debugger/HoldControls.vue'
import StepPanel from '../debugger/StepPanel.vue'
import { wokenHolds } from '../debugger/woken-holds.ts'
import PictureCard from '../picture/PictureCard.vue'
import { useOutage } from '../picture/use-outage.ts'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import { lastChain, mainReconcile } from './chain.ts'
import ChainStrip from './ChainStrip.vue'
import { goalOf } from './goals.ts'
import LoopStages from './LoopStages.vue'
import { reconcileCaption, reconcileSteps, wokenLoops, writeText } from './reconcile-text.ts'

const props = defineProps<{ processId: string; running: readonly string[] }>()
const navigation = useNavigation()
const { value: observed } = useLatest('observe.reconciles', () => ({ processId: props.processId }))
const all = computed(() => observed.value ?? [])
const chain = computed(() => lastChain(all.value))
/** Holds until the user's next command. */
const picked = ref<number>()
const debug = useDebugger()
const pinned = computed(() => navigation.place.path[0] ?? debug.targetIn('controllers')?.name)
watch([() => chain.value[0]?.command?.id, pinned, () => debug.state.steps[0]?.id], () => (picked.value = undefined))
const reconcile = computed(() => {
  const newestOf = (name: string): ObservedReconcile | undefined =>
    all.value.findLast(({ controller }) => controller === name)
  const usual = pinned.value
    ? newestOf(pinned.value)
    : (mainReconcile(chain.value) ?? newestOf('replicaset-controller'))
  // A held loop's earlier work would be mistaken for the step to come.
  const isBeforeHold = usual && usual.time < (debug.holdOf(usual.controller)?.since ?? 0)
  return all.value.find(({ spanId }) => spanId === picked.value) ?? (isBeforeHold ? undefined : usual)
})
const name = computed(() => reconcile.value?.controller ?? pinned.value ?? 'replicaset-controller')
const names = computed(() =>
  [...new Set([name.value, ...props.running, ...all.value.map(({ controller }) => controller)])].sort(),
)
const hold = computed(() => debug.holdOf(name.value))
const isDisabled = computed(() => props.running.length > 0 && !props.running.includes(name.value))
const { value: view } = useTopic(
  () => props.processId,
  () => `controller/${name.value}` as const,
)
const wake = computed(() => hold.value?.items[0]?.wokenBy[0])
const woken = computed(() => (reconcile.value ? wokenLoops(reconcile.value) : []))
const heldNext = computed(() =>
  wokenHolds(debug.state.holds, reconcile.value?.writes ?? [])
    .filter((each) => each !== hold.value)
    .slice(0, 2),
)
const outage = useOutage('api-server')
const playback = usePlayback(
  () => reconcile.value?.spanId,
  () => (reconcile.value ? reconcileSteps(reconcile.value) : []),
)

const dashboards: Readonly<Record<string, ViewName>> = {
  'kube-scheduler': 'scheduler',
  kubelet: 'nodes',
  'kube-proxy': 'kube-proxy',
}
function follow({ name: loop, spanId }: WokenLoop): void {
  if (all.value.some((each) => each.spanId === spanId)) picked.value = spanId
  else if (dashboards[loop]) navigation.go(dashboards[loop])
  else openTraceOf(spanId)
}
function choose(event: Event): void {
  picked.value = undefined
  navigation.adjust({ path: [(event.target as HTMLSelectElement).value] })
}
const wires = computed(() => {
  const { trigger, writeCount } = reconcile.value ?? { trigger: wake.value?.object, writeCount: 0 }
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
      <span v-if="reconcile && !reconcile.command">Without a command from you, </span><b>{{ name }}</b>
      {{
        reconcile
          ? reconcileCaption(reconcile)
          : isDisabled
            ? 'does not run in this controller manager.'
            : hold
              ? 'is held. It watches and queues changes, and reconciles one each time you press Step.'
              : 'has had nothing to reconcile since it started.'
      }}
    </template>
    <template #default="{ width, height }">
      <div class="layout" :class="{ stepping: hold }">
        <ChainStrip
          v-if="!hold"
          class="strip"
          :chain="chain"
          :chosen="reconcile?.spanId"
          :max="fitting(width - 240, 200)"
          @choose="picked = $event.spanId"
        />
        <div class="side cause" data-anchor="cause" data-part="cause">
          <h2 class="heading">Woken by</h2>
          <button
            v-if="reconcile?.trigger"
            class="tile"
            @click="navigation.open({ view: 'api-server', path: [String(reconcile.trigger.spanId)], tab: 'overview' })"
          >
            <b>{{ reconcile.trigger.client }}</b><br /><span class="small second">{{
              writeText(reconcile.trigger)
            }}</span>
          </button>
          <span v-else-if="!reconcile && wake?.writer" class="tile"
            ><b>{{ wake.writer }}</b></span
          >
          <span v-else class="tile missing small">{{
            reconcile ? 'Its start, a timer or a retry' : 'Nothing yet'
          }}</span>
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
            <span v-else-if="goalOf(name) && (!reconcile || reconcile.comparison)" class="second"
              >Goal: {{ goalOf(name) }}</span
            >
          </header>
          <LoopStages
            :view="view"
            :hold="hold"
            :reconcile="reconcile"
            :playback="playback"
            :rows="
              Math.min(6, fitting(height - (height > 230 && !hold ? 185 : 140) - (width > 900 || hold ? 0 : 42), 27))
            "
            :slots-max="fitting((width > 900 ? width - 420 : width - 90) * 0.385 - 100, 27)"
          />
        </section>
        <div class="side next" :class="{ later: !playback.reached(4) }" data-anchor="next" data-part="next">
          <h2 class="heading">
            Wakes next
            <small v-if="woken.length + heldNext.length > 3">3 of {{ woken.length + heldNext.length }}</small>
          </h2>
          <button v-for="{ target } in heldNext" :key="target.id" class="tile held" @click="debug.show(target)">
            <b>{{ target.id }}</b> <span class="small">held</span>
          </button>
          <button
            v-for="loop in woken.slice(0, 3 - heldNext.length)"
            :key="loop.name"
            class="tile"
            @click="follow(loop)"
          >
            <b>{{ loop.name }}</b>
          </button>
          <span v-if="woken.length + heldNext.length === 0" class="tile missing small">No other loop</span>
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
  grid-template: 'strip strip strip' auto 'cause loop next' 1fr 'api api api' auto / 140px minmax(0, 1fr) 130px;
  column-gap: var(--space-4);
}
.strip {
  grid-area: strip;
  margin-bottom: var(--space-2);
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
.side .tile.held {
  border-color: var(--held);
}
.held span {
  color: var(--held);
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
@container picture (max-width: 900px) {
  .layout {
    grid-template: 'strip strip' auto 'loop loop' 1fr 'api api' auto 'cause next' auto / 1fr 1fr;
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
  .side button :is(br, span),
  .side button + button,
  .side small {
    display: none;
  }
}
</style>

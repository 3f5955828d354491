<script setup lang="ts">
import { Database, Radio } from '@lucide/vue'
import { computed, ref, shallowRef, watch } from 'vue'
import type { RequestDetail, RequestFlow, StageName } from '../../../preload/contract/dashboards.ts'
import { useEvents } from '../../shared/bridge/stream.ts'
import type { ComponentInstance } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import PictureCard from '../picture/PictureCard.vue'
import { useOutage } from '../picture/use-outage.ts'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import ClientColumn from './ClientColumn.vue'
import GateColumn from './GateColumn.vue'
import {
  failedStage,
  requestLabel,
  requestOutcome,
  requestPurpose,
  requestSteps,
  visitedStages,
} from './request-text.ts'
import StageNote from './StageNote.vue'
import { idleStages } from './stages.ts'

const props = defineProps<{ flow: RequestFlow; instance: ComponentInstance; opened: number | undefined }>()
const lab = useLab()
const navigation = useNavigation()
const commands = computed(() => props.flow.commands.filter(({ server }) => server === props.instance.processId))
const clients = computed(() => props.flow.clients.filter(({ server }) => server === props.instance.processId))

/** The user's choice holds until their next command. The cluster's own requests never replace what is shown. */
const picked = ref(props.opened)
watch([() => commands.value[0]?.spanId, () => props.instance.processId], () => (picked.value = undefined))
const spanId = computed(() => picked.value ?? commands.value[0]?.spanId)
watch([spanId, clients], () => spanId.value ?? (picked.value = clients.value[0]?.spanId), { immediate: true })
const detail = shallowRef<RequestDetail>()
useEvents(
  'observe.request',
  () => (spanId.value ? { spanId: spanId.value } : undefined),
  (next) => (detail.value = next),
)

const playback = usePlayback(
  () => spanId.value,
  () => (detail.value ? requestSteps(detail.value) : []),
)
const stages = computed(() => detail.value?.stages ?? idleStages)
const failed = computed(() => detail.value && failedStage(detail.value))
const current = computed(() =>
  detail.value && playback.step ? visitedStages(detail.value)[playback.step - 1] : undefined,
)
const [etcdIndex, watchersIndex] = [6, 7]
/** The index of the last stage on the lit track. */
const reach = computed(() => {
  if (!detail.value) return -1
  if (playback.step !== undefined) return stages.value.indexOf(current.value!)
  return stages.value.indexOf(visitedStages(detail.value).at(-1)!)
})
const asked = ref<StageName>()
watch(spanId, () => (asked.value = undefined))
const noted = computed(
  () =>
    current.value ?? stages.value.find(({ name }) => name === (asked.value ?? failed.value?.name ?? 'Authorization'))!,
)
const notedError = computed(
  () => ((failed.value ? noted.value === failed.value : !asked.value) && detail.value?.error) || '',
)

const outage = useOutage('etcd')
const etcdFault = computed(() => {
  const isFailing = lab.process(props.instance.processId)?.failingChecks?.some((name) => name.startsWith('etcd'))
  return outage.value?.summary ?? (isFailing || props.instance.summary.includes('etcd') ? 'unreachable' : '')
})
const watchers = computed(() => (reach.value === watchersIndex ? detail.value!.watchers : []))
const watcherRows = (height: number): number => fitting(height - (height > 230 ? 190 : 120), 27)
const wires = computed((): Wire[] => {
  const stage = (index: number): Partial<Wire> => ({
    tone: reach.value >= index ? 'accent' : 'quiet',
    travelling: current.value === stages.value[index],
  })
  const shown = detail.value?.summary.spanId
  return [
    ...[...commands.value, ...clients.value]
      .filter((each) => each.spanId !== shown)
      .map((each) => ({ from: `client ${each.spanId}`, to: 'entry', plain: true })),
    { from: `client ${shown}`, to: 'entry', tone: 'accent', travelling: playback.step === 0 },
    { from: 'exit', to: 'etcd', ...stage(etcdIndex), ...(etcdFault.value && { tone: 'failed' }) },
    { from: 'stored', to: 'cache', ...stage(watchersIndex) },
    ...watchers.value.map(({ name }) => ({ from: 'watches', to: `watcher ${name}`, ...stage(watchersIndex) })),
  ]
})
const mark = computed(
  () => detail.value && (detail.value.error ? 'failed' : detail.value.code ? 'completed' : 'pending'),
)
</script>

<template>
  <PictureCard
    label="A request’s way through the API server"
    :mark="mark"
    :time="detail?.summary.time"
    :wires="wires"
    :playback="playback"
  >
    <template #caption>
      <template v-if="detail"
        ><b>{{ detail.summary.client }}</b> asked to <b class="fact">{{ requestLabel(detail.summary) }}</b>{{
          requestPurpose(detail.summary)
        }}. {{ requestOutcome(detail) }}</template
      >
      <template v-else>This API server has no request to show.</template>
    </template>
    <template #tools>
      <button
        v-if="detail"
        class="button"
        @click="navigation.adjust({ path: [String(detail.summary.spanId)], tab: 'requests' })"
      >
        Details
      </button>
    </template>
    <template #default="{ width, height }">
      <div class="layout">
        <ClientColumn
          :commands="commands"
          :clients="clients"
          :client-count="flow.clientCount"
          :chosen="detail?.summary"
          :rows="width > 900 ? Math.min(9, fitting(height - 31, 40)) : 4"
          @choose="picked = $event"
        />
        <div class="server">
          <i class="port entry" data-anchor="entry" /><i class="port exit" data-anchor="exit" />
          <div class="gates" role="group" aria-label="Gates" data-part="gates">
            <GateColumn
              v-for="(stage, index) in stages.slice(0, etcdIndex)"
              :key="stage.name"
              :stage="stage"
              :code="detail?.code ?? 0"
              :arrived="index <= reach"
              :left="index < reach"
              :chosen="stage === noted && (!notedError || stage === failed)"
              @click="asked = stage.name"
            />
          </div>
          <StageNote :stage="noted" :error="notedError" />
          <button
            class="tile cache small"
            :class="reach === watchersIndex ? 'lit' : 'muted'"
            data-anchor="watches"
            @click="asked = 'Watchers'"
          >
            <i data-anchor="cache" /><Radio :size="16" /> Watch cache
          </button>
        </div>
        <div class="behind">
          <button
            class="tile etcd"
            :class="{ broken: etcdFault || failed?.name === 'etcd', lit: reach >= etcdIndex }"
            data-part="etcd"
            title="Open etcd’s dashboard"
            @click="navigation.go('etcd')"
          >
            <i class="port" data-anchor="etcd" /><i class="stored" data-anchor="stored" />
            <b><Database :size="18" /> etcd</b>
            <b v-if="etcdFault" class="error">{{ etcdFault }}</b>
            <span v-if="etcdFault" class="small">Nothing can be stored</span>
            <span v-else-if="detail?.key && reach >= etcdIndex" class="fact small key"
              ><template v-for="(part, at) in detail.key.split(/(?<=.\/)/)" :key="at">{{ part }}<wbr /></template
            ></span>
            <span v-else class="small second">{{ failed?.name === 'etcd' ? failed.summary : 'Nothing written' }}</span>
          </button>
          <div class="watchers" role="group" aria-label="Watching clients" data-part="watchers">
            <h2 class="heading">
              Watchers
              <small v-if="watchers.length > watcherRows(height)"
                >and {{ watchers.length - watcherRows(height) }} more</small
              >
            </h2>
            <button
              v-for="{ name, count } in watchers.slice(0, watcherRows(height))"
              :key="name"
              class="tile clip"
              :data-anchor="`watcher ${name}`"
              :title="name"
              @click="asked = 'Watchers'"
            >
              {{ name }}{{ count > 1 ? ` ×${count}` : '' }}
            </button>
            <span v-if="watchers.length === 0" class="tile missing small">No event sent</span>
          </div>
        </div>
      </div>
    </template>
  </PictureCard>
</template>

<style scoped>
.layout {
  --above: 32px;
  --question: 16px;
  --track: clamp(56px, 100cqh - 214px, 130px);
  --axis: calc(var(--above) + var(--question) + var(--track) / 2);
  display: grid;
  grid-template-columns: 190px minmax(0, 1fr) 180px;
  gap: 6px 38px;
}
.server {
  position: relative;
  display: grid;
  grid-template: auto minmax(44px, 1fr) / minmax(0, 1fr) 74px;
  column-gap: var(--space-3);
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius-large);
  background: var(--depth-2);
}
.gates {
  display: grid;
  grid-column: span 2;
  grid-template-columns: repeat(6, minmax(0, 1fr));
}
.note {
  margin: 0 0 var(--space-2) var(--space-2);
}
i {
  position: absolute;
  left: 0;
  width: 1px;
  height: 2px;
}
.port {
  top: calc(var(--axis) - 1px);
}
.exit {
  left: 100%;
}
.layout .cache {
  position: relative;
  display: grid;
  place-items: center;
  align-self: center;
  gap: 2px;
  margin-right: -1px;
  padding: 10px 2px;
  border-radius: var(--radius) 0 0 var(--radius);
  text-align: center;
}
.cache i {
  top: 7px;
  left: 100%;
}
.behind {
  display: flex;
  flex-direction: column;
  gap: 6px;
  min-width: 0;
}
.layout .etcd {
  position: relative;
  display: flex;
  flex-direction: column;
  justify-content: center;
  gap: 2px;
  height: 86px;
  margin-top: calc(var(--axis) - 43px);
  border-radius: 50% / 12px;
  text-align: center;
}
.etcd .port {
  top: 42px;
}
.stored {
  top: 68px;
}
.etcd b {
  display: flex;
  align-items: center;
  justify-content: center;
  gap: 5px;
}
.key {
  max-height: 43px;
  overflow: hidden;
  overflow-wrap: anywhere;
}
.watchers {
  display: flex;
  flex: 1;
  flex-direction: column;
  justify-content: center;
  gap: 3px;
}
.watchers button {
  min-height: 24px;
}
@container picture (min-height: 380px) {
  .layout {
    --above: 48px;
  }
}
@container picture (max-height: 230px) {
  .layout {
    --above: 26px;
    --question: 0px;
    --track: 40px;
  }
}
@container picture (max-width: 900px) {
  .layout {
    --above: 28px;
    --question: 0px;
    --track: clamp(40px, 100cqh - 220px, 100px);
    grid-template: auto 1fr / minmax(480px, 1fr) minmax(90px, 20%);
    column-gap: 20px;
  }
  .entry {
    display: none;
  }
}
</style>

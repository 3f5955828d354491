<script setup lang="ts">
import { Database, Radio } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import type { StageName } from '../../../preload/contract/dashboards.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import type { ComponentInstance } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { machineOf } from '../../../preload/contract/process-id.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import PictureCard from '../picture/PictureCard.vue'
import { useOutage } from '../picture/use-outage.ts'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import type { StoryRecords } from '../picture/use-story-records.ts'
import type { Wire } from '../picture/wire.ts'
import ClientColumn from './ClientColumn.vue'
import GateColumn from './GateColumn.vue'
import {
  endedSender,
  failedStage,
  gatesText,
  requestAbsence,
  requestLabel,
  requestOutcome,
  requestPurpose,
  requestSteps,
  visitedStages,
} from './request-text.ts'
import { hasFailed, listedRequests } from './shown-requests.ts'
import StageNote from './StageNote.vue'
import { idleStages } from './stages.ts'
import WatcherList from './WatcherList.vue'

const props = defineProps<{ story: StoryRecords<'request'>; instance: ComponentInstance }>()
const lab = useLab()
const navigation = useNavigation()
const subject = useSubject()
const requests = computed(() => {
  if (subject.awaitsCommand) return []
  const { ofSteps, part, shown } = props.story
  return listedRequests(ofSteps, part.records, shown).filter(({ process }) => process === props.instance.processId)
})
const record = computed(() => requests.value.find(({ key }) => key === props.story.shown?.key) ?? requests.value[0])
const detail = computed(() => record.value?.facts)
const spanId = computed(() => record.value?.spanId)
const sender = computed(() => {
  const { command } = props.story
  return detail.value && command?.id === record.value?.commandId
    ? endedSender(detail.value, command, viewedAt.value)
    : undefined
})
const absence = computed(() => {
  const { isLoading, part, shown } = props.story
  if (subject.awaitsCommand) return 'Run a kubectl command, and its request appears here.'
  if (isLoading) return 'Loading…'
  if (shown) return `The request went to the API server on ${machineOf(shown.process)}, and not to this one.`
  return part.absence(requestAbsence(subject.command, viewedAt.value)) ?? 'This API server has no request to show.'
})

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
  if (playback.step === 0) return -1
  const last = current.value ?? visitedStages(detail.value).at(-1)
  return last ? stages.value.indexOf(last) : -1
})
const isRelayed = computed(() => detail.value?.relay !== undefined && playback.reached(playback.steps.length - 1))
const isStored = computed(() => Boolean(detail.value?.key) && reach.value >= etcdIndex)
const asked = ref<StageName>()
watch(spanId, () => (asked.value = undefined))
const noted = computed(() => {
  const wanted = asked.value ?? failed.value?.name ?? (detail.value?.error ? 'Authorization' : undefined)
  return current.value ?? stages.value.find(({ name }) => name === wanted)
})
const notedError = computed(
  () => ((failed.value ? noted.value === failed.value : !asked.value && !current.value) && detail.value?.error) || '',
)

const outage = useOutage('etcd')
const etcdFault = computed(() => {
  const isFailing = lab.process(props.instance.processId)?.failingChecks?.some((name) => name.startsWith('etcd'))
  return outage.value?.summary ?? (isFailing || props.instance.summary.includes('etcd') ? 'unreachable' : '')
})
const watcherRows = (height: number): number => fitting(height - (height > 230 ? 204 : 130), 27)
const wires = computed((): Wire[] => {
  const stage = (index: number, isLit: boolean): Partial<Wire> => ({
    tone: isLit ? 'accent' : 'quiet',
    travelling: current.value === stages.value[index],
  })
  const isSent = reach.value === watchersIndex
  const receivers = detail.value?.events?.last ?? detail.value?.watchers ?? []
  const reachesEtcd = isStored.value || (reach.value === etcdIndex && failed.value !== undefined)
  return [
    ...requests.value
      .filter((each) => each !== record.value)
      .map(({ key }) => ({ from: `client ${key}`, to: 'entry', plain: true })),
    { from: `client ${record.value?.key}`, to: 'entry', tone: 'accent', travelling: playback.step === 0 },
    {
      from: 'exit',
      to: 'etcd',
      ...stage(etcdIndex, reachesEtcd),
      ...(etcdFault.value && !isStored.value && { tone: 'failed' }),
    },
    { from: 'exit', to: 'relay', tone: detail.value?.error ? 'failed' : 'accent' },
    ...(isRelayed.value ? [] : [{ from: 'stored', to: 'cache', ...stage(watchersIndex, isSent) }]),
    ...receivers.map((_, index) => ({ from: 'watches', to: `watcher ${index}`, ...stage(watchersIndex, isSent) })),
  ]
})
const mark = computed(() => {
  if (!detail.value) return undefined
  if (hasFailed(detail.value) || sender.value?.failed) return 'failed'
  return detail.value.durationMs === undefined ? 'pending' : 'completed'
})
</script>

<template>
  <PictureCard
    label="A request’s way through the API server"
    :mark="mark"
    :record="record"
    :wires="wires"
    :playback="playback"
  >
    <template #caption>
      <template v-if="detail"
        ><b>{{ detail.summary.client }}</b> asked to <b class="fact">{{ requestLabel(detail.summary) }}</b>{{
          requestPurpose(detail.summary)
        }}. {{ requestOutcome(detail, sender) }}</template
      >
      <template v-else>{{ absence }}</template>
    </template>
    <template #tools>
      <button
        v-if="detail && isAvailable('observe.request')"
        class="button"
        @click="navigation.adjust({ path: [String(detail.summary.spanId)], tab: 'requests' })"
      >
        Details
      </button>
    </template>
    <template #default="{ width, height }">
      <div class="layout">
        <ClientColumn
          :requests="requests"
          :chosen="record"
          :rows="width > 1060 ? Math.min(8, fitting(height - 56, 45)) : 3"
          @choose="story.pick"
        />
        <div class="server">
          <i class="port entry" data-anchor="entry" /><i class="port exit" data-anchor="exit" />
          <div class="gates" role="group" aria-label="Gates" data-part="gates">
            <GateColumn
              v-for="(stage, index) in stages.slice(0, etcdIndex)"
              :key="stage.name"
              :stage="stage"
              :code="detail?.code ?? 0"
              :arrived="index <= reach || isRelayed"
              :left="index < reach || isRelayed"
              :chosen="stage === noted && (!notedError || stage === failed)"
              @click="asked = stage.name"
            />
          </div>
          <StageNote v-if="noted" :stage="noted" :error="notedError" />
          <p v-else class="note idle" data-part="reason">
            {{ detail && gatesText(detail) }}
            <span class="second hint">Click a gate to see {{ detail ? 'its reasons' : 'what it does' }}.</span>
          </p>
          <button
            class="tile cache"
            :class="reach === watchersIndex ? 'lit' : 'muted'"
            data-anchor="watches"
            data-part="watch-cache"
            @click="asked = 'Watchers'"
          >
            <i data-anchor="cache" /><Radio :size="16" /> Watch cache
          </button>
        </div>
        <div class="behind">
          <button
            class="tile etcd"
            :class="{ broken: etcdFault || failed?.name === 'etcd', lit: isStored }"
            data-part="etcd"
            title="Open etcd’s dashboard"
            @click="navigation.go('etcd')"
          >
            <i class="port" data-anchor="etcd" /><i class="stored" data-anchor="stored" />
            <b><Database :size="18" /> etcd</b>
            <b v-if="etcdFault" class="error">{{ etcdFault }}</b>
            <span v-if="etcdFault">Nothing can be stored now</span>
            <span v-else-if="detail && isStored" class="fact key"
              ><template v-for="(part, at) in detail.key.split(/(?<=.\/)/)" :key="at">{{ part }}<wbr /></template
            ></span>
            <span v-else class="second">{{ failed?.name === 'etcd' ? failed.summary : 'Nothing written' }}</span>
          </button>
          <div v-if="detail && isRelayed" class="relay" role="group" aria-label="Relay">
            <h2 class="heading">Relayed to</h2>
            <p class="tile" :class="hasFailed(detail) ? 'broken' : 'lit'" data-anchor="relay">
              {{ detail.relay }}
              <b v-if="hasFailed(detail)" class="error">{{
                detail.error ? 'failed' : `exit code ${detail.exitCode}`
              }}</b>
            </p>
          </div>
          <WatcherList v-else :detail="detail" :is-reached="reach === watchersIndex" :rows="watcherRows(height)" />
        </div>
      </div>
    </template>
  </PictureCard>
</template>

<style scoped>
.layout {
  --above: 35px;
  --question: 16px;
  --track: clamp(56px, 100cqh - 208px, 130px);
  --axis: calc(var(--above) + var(--question) + var(--track) / 2);
  display: grid;
  grid-template-columns: 224px minmax(0, 1fr) 204px;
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
  /* A lesson's outline lies over the note below. */
  z-index: 1;
  display: grid;
  grid-column: span 2;
  grid-template-columns: repeat(6, minmax(min-content, 1fr));
}
.note {
  margin: 0 0 var(--space-2) var(--space-2);
}
.hint {
  display: block;
}
.idle {
  place-self: center;
  text-align: center;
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
  height: 96px;
  margin-top: calc(var(--axis) - 48px);
  border-radius: 50% / 12px;
  text-align: center;
}
.etcd .port {
  top: 47px;
}
.stored {
  top: 76px;
}
.etcd b {
  display: flex;
  align-items: center;
  justify-content: center;
  gap: 5px;
}
.key {
  max-height: 3lh;
  overflow: hidden;
  overflow-wrap: anywhere;
}
.relay {
  display: flex;
  flex: 1;
  flex-direction: column;
  justify-content: center;
  gap: 3px;
}
.relay p {
  display: grid;
  overflow-wrap: anywhere;
}
@container picture (min-height: 380px) {
  .layout {
    --above: 48px;
  }
}
@container picture (max-height: 230px) {
  .layout {
    --above: 33px;
    --question: 12px;
    --track: 34px;
  }
}
@container picture (max-width: 1060px) {
  .layout {
    --above: 35px;
    --question: 12px;
    --track: clamp(34px, 100cqh - 244px, 100px);
    grid-template: auto 1fr / minmax(480px, 1fr) minmax(90px, 20%);
    column-gap: 20px;
  }
  .entry {
    display: none;
  }
}
/* A gate is narrower than its question. */
@container picture (max-width: 860px) {
  .layout {
    --question: 0px;
    --question-display: none;
  }
}
</style>

<script setup lang="ts">
import { Database, Radio } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import type { StageName } from '../../../preload/contract/dashboards.ts'
import { requestTally, type GateName } from '../../../preload/contract/topics/api-server.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import type { ComponentInstance } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { machineOf } from '../../../preload/contract/process-id.ts'
import { code, prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import CountButton from '../now/CountButton.vue'
import { flowWidth, periodText } from '../now/counts.ts'
import { useSteadyOrder } from '../now/steady-order.ts'
import { useTally } from '../now/use-tally.ts'
import MarkedText from '../picture/MarkedText.vue'
import { useMenuSection } from '../picture/menu-sections.ts'
import PictureCard from '../picture/PictureCard.vue'
import { tense } from '../picture/tense.ts'
import { useOutage } from '../picture/use-outage.ts'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import BusyClients from './BusyClients.vue'
import ClientColumn from './ClientColumn.vue'
import { clientLines } from './connected-clients.ts'
import { countsSentence, describeRequest } from './count-text.ts'
import GateColumn from './GateColumn.vue'
import LastMinute from './LastMinute.vue'
import { isHeartbeatRow, requestCounts, type RequestGroup } from './request-counts.ts'
import RequestFlow from './RequestFlow.vue'
import { endedSender, failedStage, gatesText, requestSentence, requestSteps, visitedStages } from './request-text.ts'
import { hasFailed, wasDeletedLater } from './shown-requests.ts'
import StageNote from './StageNote.vue'
import { idleStages } from './stages.ts'
import type { SubjectRequests } from './use-requests.ts'
import WatcherList from './WatcherList.vue'

const props = defineProps<{ requests: SubjectRequests; instance: ComponentInstance }>()
const commands = useCommands()
const lab = useLab()
const navigation = useNavigation()
const subject = useSubject()
const record = computed(() => {
  const { shown, listed } = props.requests
  return [shown, ...listed].find((each) => each?.process === props.instance.processId)
})
const detail = computed(() => record.value?.facts)
const spanId = computed(() => record.value?.spanId)
const sender = computed(
  () => detail.value && endedSender(detail.value, commands.byId(record.value?.commandId ?? ''), viewedAt.value),
)
useMenuSection('This request', () =>
  spanId.value && isAvailable('observe.request')
    ? [
        {
          title: 'Look closer in Requests',
          run: () => navigation.adjust({ path: [String(spanId.value)], tab: 'requests' }),
        },
      ]
    : [],
)

const isAtRest = computed(() => !record.value && !props.requests.isLoading)
const watchers = useTopic(() => (isAtRest.value ? props.instance.processId : undefined), 'watchers')
const watching = computed(() => {
  const isKnown = watchers.state.value === 'live' && isAvailable('observe.topic') && !subject.awaitsCommand
  return (isKnown && watchers.value.value) || []
})
const connected = computed(() => clientLines(watching.value))
const podWatchers = computed(() => clientLines(watching.value.filter(({ watchesPods }) => watchesPods)))
const isNow = computed(() => isAtRest.value && !subject.awaitsCommand)
const minute = useTally(requestTally, () => (isNow.value ? { place: props.instance.processId } : undefined))
const counts = computed(() => minute.value && requestCounts(minute.value))
const clients = useSteadyOrder(() => counts.value?.clients ?? [])
const widthOf = ({ count }: RequestGroup): number => flowWidth(count, counts.value?.all.count ?? 0)
const bands = computed(
  () =>
    counts.value && {
      '--flow-colour': 'color-mix(in srgb, var(--traffic-user) 50%, var(--depth-2))',
      '--all-width': `${1.5 * widthOf(counts.value.all)}px`,
      '--read-width': `${widthOf(counts.value.reads)}px`,
      '--write-width': `${widthOf(counts.value.writes)}px`,
    },
)
/** A story's step stays at its own moment. */
const ending = computed(() =>
  record.value && !subject.isOpen && wasDeletedLater(record.value, props.requests.listed)
    ? ' It was deleted later.'
    : '',
)
const sentence = computed(() => {
  const { isLoading, shown } = props.requests
  if (detail.value) return prose`${requestSentence(detail.value, sender.value)}${ending.value}`
  if (isLoading) return 'Loading…'
  if (subject.awaitsCommand) return 'The gates wait for a request. Run a `kubectl` command to send one.'
  if (props.instance.state === 'down') return `This API server ${tense('is', 'was')} not running.`
  if (shown) return prose`The request went to the API server on ${code(machineOf(shown.process))}, and not to this one.`
  if (etcdFault.value) return `The API server ${tense('cannot', 'could not')} use etcd to store changes.`
  if (!minute.value) return 'Loading…'
  return counts.value ? countsSentence(counts.value, periodText(minute.value)) : 'No count is kept for this minute.'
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
const gateNames = idleStages.slice(0, etcdIndex).map(({ name }) => name as GateName)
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
  const { summary } = props.instance
  const lacksEtcd = summary === 'cannot reach etcd' || summary === 'cannot write to etcd'
  return outage.value?.summary ?? (isFailing || lacksEtcd ? 'unreachable' : '')
})
const wires = computed((): Wire[] => {
  const stage = (index: number, isLit: boolean): Partial<Wire> => ({
    tone: isLit ? 'accent' : 'quiet',
    travelling: current.value === stages.value[index],
  })
  const isSent = reach.value === watchersIndex
  const receivers = detail.value?.events?.last ?? detail.value?.watchers ?? podWatchers.value
  const reachesEtcd = isStored.value || (reach.value === etcdIndex && failed.value !== undefined)
  return [
    ...clients.value.map((client): Wire => ({
      from: `client ${client.key}`,
      to: 'entry',
      plain: true,
      tone: client.rows.every(isHeartbeatRow) ? 'quiet' : 'flow',
      width: widthOf(client),
    })),
    ...props.requests.listed
      .filter(({ key }) => key !== record.value?.key)
      .map(({ key }) => ({ from: `client ${key}`, to: 'entry', plain: true })),
    { from: `client ${record.value?.key}`, to: 'entry', tone: 'accent', travelling: playback.step === 0 },
    {
      from: 'exit',
      to: 'etcd',
      ...stage(etcdIndex, reachesEtcd),
      ...(counts.value && !etcdFault.value && { tone: 'flow', width: widthOf(counts.value.writes), plain: true }),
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
    :is-loading="requests.isLoading && !record"
    :wires="wires"
    :playback="playback"
  >
    <template #caption><MarkedText :text="sentence" /></template>
    <template #default="{ width, height }">
      <div class="layout" :class="{ now: isNow }" :style="bands">
        <ClientColumn
          v-if="record"
          :requests="requests.listed"
          :chosen="record"
          :rows="width > 1060 ? fitting(height - 62, 45) : 3"
          @choose="requests.pick"
        />
        <BusyClients
          v-else
          :clients="minute && !counts ? undefined : clients"
          :watching="connected"
          :rows="width > 900 ? fitting(height - 88, 48) : Math.min(3, fitting(width - 200, 160))"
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
              :is-at-rest="!detail"
              :is-refusing="counts?.gates.some(({ key }) => key === stage.name) === true"
              @click="asked = stage.name"
            />
          </div>
          <RequestFlow v-if="counts" :counts="counts" :gates="gateNames" />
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
            <span v-if="etcdFault">{{ tense('Nothing can be stored now', 'Nothing could be stored') }}</span>
            <span v-else-if="!detail" class="second" :class="{ stores: counts }">Stores each change</span>
            <span v-else-if="detail && isStored" class="fact key"
              ><template v-for="(part, at) in detail.key.split(/(?<=.\/)/)" :key="at">{{ part }}<wbr /></template
            ></span>
            <span v-else class="second">{{ failed?.name === 'etcd' ? failed.summary : 'Nothing written' }}</span>
          </button>
          <CountButton
            v-if="counts && !etcdFault"
            class="writes"
            data-part="counts"
            :group="counts.writes"
            label="Writes"
            :text="counted(counts.writes.count, 'write')"
            :describe="describeRequest"
          />
          <div v-if="detail && isRelayed" class="relay" role="group" aria-label="Relay">
            <h2 class="heading">Relayed to</h2>
            <p class="tile" :class="hasFailed(detail) ? 'broken' : 'lit'" data-anchor="relay">
              {{ detail.relay }}
              <b v-if="hasFailed(detail)" class="error">{{
                detail.error ? 'failed' : `exit code ${detail.exitCode}`
              }}</b>
            </p>
          </div>
          <WatcherList v-else :detail="detail" :is-reached="reach === watchersIndex" :of-pods="podWatchers" />
        </div>
        <LastMinute v-if="minute" :view="minute" :counts="counts" />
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
/* The gates need the width for their questions. */
@container picture (max-width: 1160px) {
  .layout {
    grid-template-columns: 214px minmax(0, 1fr) 190px;
    column-gap: 24px;
  }
}
@container picture (max-width: 1060px) {
  .layout:not(.now) {
    --above: 35px;
    --question: 12px;
    --track: clamp(34px, 100cqh - 244px, 100px);
    grid-template: auto 1fr / minmax(480px, 1fr) minmax(90px, 20%);
    column-gap: 20px;
  }
  .layout:not(.now) .entry {
    display: none;
  }
}
/* Without a request, the gates leave room for the last minute's counts. */
.layout.now {
  --track: clamp(44px, 100cqh - 330px, 100px);
  --foot: 52px;
  --result: 24px;
  --result-display: none;
  grid-template-rows: auto minmax(0, 1fr);
  row-gap: 10px;
}
.now .server {
  grid-template-rows: auto var(--foot);
}
.now .note {
  justify-self: start;
  width: calc(50% + 20px);
  margin-bottom: 4px;
}
.now .gate:nth-child(-n + 3) {
  --band: var(--all-width);
}
.now .gate:nth-child(n + 4) {
  --band: var(--write-width);
}
.now .behind {
  position: relative;
  grid-area: 1 / 3 / -1;
}
/* A button cannot stand inside etcd's, so it lies over the room that is left there. */
.writes {
  position: absolute;
  top: calc(var(--axis) + 14px);
  align-self: center;
}
.stores {
  margin-bottom: 20px;
}
.now .cache {
  gap: 0;
  padding-block: 4px;
}
.now .cache svg {
  display: none;
}
@container picture (max-width: 1160px) {
  .layout.now {
    grid-template-columns: 200px minmax(0, 1fr) 176px;
  }
}
@container picture (max-width: 1060px) {
  .layout.now {
    --above: 35px;
    --question: 0px;
    --question-display: none;
    column-gap: 20px;
  }
}
@container picture (max-width: 900px) {
  .layout.now {
    grid-template: auto auto minmax(0, 1fr) / minmax(460px, 1fr) minmax(130px, 24%);
  }
  .now .entry {
    display: none;
  }
  .now .behind {
    grid-area: 2 / 2 / -1;
  }
}
/* A gate is narrower than its question. */
@container picture (max-width: 860px) {
  .layout:not(.now) {
    --question: 0px;
    --question-display: none;
  }
}
</style>

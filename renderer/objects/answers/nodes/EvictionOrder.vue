<script setup lang="ts">
import { computed } from 'vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import { evictionMessage, hasCriticalPriority, isMirrorPod, isPodTerminal } from '../../../../main/api/machinery/pod.ts'
import type { RankedPod } from '../../../../preload/contract/topics/eviction.ts'
import { memoryText } from '../../../shared/format/resources.ts'
import MeterBar from '../../../dashboards/picture/MeterBar.vue'
import PodChip from '../../../dashboards/picture/PodChip.vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { ageText, clockText } from '../../../../main/text/time.ts'
import { useTopic } from '../../../shared/stores/topic.ts'
import { useLists } from '../../parts/use-lists.ts'
import AnswerFrame from '../frame/AnswerFrame.vue'
import FirstFew from '../frame/FirstFew.vue'
import { outdated, unpublished } from '../frame/sources.ts'
import { requestsOf } from '../../../shared/api/node-fill.ts'
import { rankReason } from './verdicts.ts'

type Row = Pick<RankedPod, 'namespace' | 'name' | 'qosClass' | 'priority' | 'requested'> & Partial<RankedPod>

/** The kubelet's ranking for node-pressure eviction, on a node or on a pod's node. */
const props = defineProps<{ object: ApiObject }>()
const { reader, loading, gaps: listGaps } = useLists()
const pod = computed(() => (props.object.kind === 'Pod' ? (props.object as Pod) : undefined))
const node = computed(() => pod.value?.spec?.nodeName ?? props.object.metadata.name)
const { value: view, state, time } = useTopic(() => `kubelet@${node.value}`, 'eviction')
const resource = computed(
  () =>
    ({
      'memory.available': 'memory',
      'nodefs.available': 'disk space',
      'imagefs.available': 'disk space',
      'pid.available': 'PIDs',
    })[view.value?.rankedBy ?? 'memory.available'],
)
const format = (amount: number): string =>
  resource.value === 'PIDs' ? String(amount) : amount > 0 && amount < 2 ** 20 ? '<1Mi' : memoryText(amount)
const signal = computed(() => view.value?.signals[view.value.rankedBy])
const thresholds = computed(() =>
  (view.value?.thresholds ?? [])
    .filter((each) => each.signal === view.value?.rankedBy)
    .sort((a, b) => b.amount - a.amount),
)
const isLow = computed(() => thresholds.value.some(({ metSince }) => metSince !== undefined))
const thresholdText = computed(() => {
  const texts = thresholds.value.map(
    ({ amount, graceMs }) => `${format(amount)}${graceMs ? ` for ${ageText(graceMs)}` : ''}`,
  )
  return texts.length > 0 ? `evicts below ${texts.join(', or ')}` : 'no eviction threshold'
})

const ranked = computed(() => view.value?.ranking.filter(({ critical }) => !critical) ?? [])
const groups = computed((): { title: string; rows: readonly Row[] }[] => {
  if (view.value)
    return [
      { title: 'First: above their requests', rows: ranked.value.filter(({ exceeds }) => exceeds) },
      {
        title: resource.value === 'PIDs' ? 'By priority' : 'Then: within their requests',
        rows: ranked.value.filter(({ exceeds }) => !exceeds),
      },
      { title: 'Never: static and critical pods', rows: view.value.ranking.filter(({ critical }) => critical) },
    ]
  const rows = ((reader.listOf('Pod') ?? []) as readonly Pod[])
    .filter((each) => each.spec?.nodeName === node.value && !isPodTerminal(each))
    .map((each) => ({
      namespace: each.metadata.namespace ?? '',
      name: each.metadata.name,
      qosClass: each.status?.qosClass ?? '',
      priority: each.spec?.priority ?? 0,
      critical: hasCriticalPriority(each) || isMirrorPod(each),
      requested: requestsOf(each).memory,
    }))
    .sort((a, b) => a.priority - b.priority)
  return [
    { title: 'No memory request', rows: rows.filter(({ requested, critical }) => !critical && requested === 0) },
    { title: 'With a memory request', rows: rows.filter(({ requested, critical }) => !critical && requested > 0) },
    { title: 'Never: static and critical pods', rows: rows.filter(({ critical }) => critical) },
  ]
})
const largest = computed(() =>
  Math.max(1, ...(view.value?.ranking ?? []).flatMap(({ used, requested }) => [used, requested])),
)
const isOwn = ({ namespace, name }: Row): boolean =>
  name === pod.value?.metadata.name && namespace === pod.value.metadata.namespace

const verdict = computed(() => {
  const eviction = pod.value ? evictionMessage(pod.value) : undefined
  if (eviction !== undefined) return `This pod was evicted. ${eviction}`
  if (!view.value)
    return 'Pods that use more memory than they request are evicted first, unless they are static or critical.'
  const [first] = ranked.value
  if (!first) return `${node.value} has no pod that the kubelet would evict.`
  if (thresholds.value.length === 0)
    return `${node.value} has no memory threshold, so its kubelet evicts no pod for memory.`
  const when = isLow.value
    ? `${node.value} is low on ${resource.value}, and`
    : `If ${node.value} runs low on ${resource.value},`
  const place = ranked.value.findIndex(isOwn)
  const own = view.value.ranking.find(isOwn)
  const subject = place === 0 ? 'this pod' : first.name
  const reason =
    resource.value === 'PIDs' ? 'PIDs have no requests, so priority decides' : rankReason(ranked.value, format)
  const verdict = `${when} ${subject} is evicted first: ${reason}.`
  if (!own || place === 0) return verdict
  return `${verdict} This pod is ${own.critical ? 'never evicted' : `number ${place + 1} of ${ranked.value.length}`}.`
})
const gaps = computed(() =>
  view.value ? [] : [`${unpublished('kubelet', 'ranking')}, so the pods are in order of priority.`, ...listGaps.value],
)
</script>

<template>
  <AnswerFrame
    :verdict="verdict"
    :mark="isLow ? 'failed' : undefined"
    :loading="state === 'loading' || loading"
    :gaps="[...outdated('kubelet', state), ...gaps]"
  >
    <div v-if="signal" class="stack">
      <MeterBar
        :label="`${resource} in use`"
        :used="signal.capacity - signal.available"
        :total="signal.capacity"
        v-bind="thresholds[0] && { threshold: signal.capacity - thresholds[0].amount }"
        :failed="isLow"
      />
      <p class="spread second">
        <span>{{ format(signal.available) }} of {{ format(signal.capacity) }} available</span
        ><span>{{ thresholdText }}</span>
      </p>
    </div>
    <div v-for="{ title, rows } in groups.filter((each) => each.rows.length)" :key="title" class="stack">
      <p class="heading">{{ title }}</p>
      <FirstFew v-slot="{ shown }" :items="rows" :count="12">
        <ul :aria-label="title">
          <li v-for="row in shown" :key="`${row.namespace}/${row.name}`" :class="{ own: isOwn(row) }">
            <b>{{ ranked.indexOf(row as RankedPod) + 1 || '' }}</b>
            <PodChip class="name" :pod="`${row.namespace}/${row.name}`" />
            <span class="second end">{{ row.qosClass }}, priority {{ row.priority }}</span>
            <MeterBar
              v-if="row.used !== undefined"
              class="usage"
              :label="row.exceeds ? 'Above its request' : 'Within its request'"
              :used="Math.min(row.used, row.requested)"
              :added="Math.max(0, row.used - row.requested)"
              :total="largest"
              :threshold="row.requested"
            />
            <span class="second end amounts"
              >{{ row.used === undefined ? '' : `uses ${format(row.used)}, ` }}requests
              {{ format(row.requested) }}</span
            >
          </li>
        </ul>
      </FirstFew>
    </div>
    <p class="third">
      <template v-if="time !== undefined">
        Usage is as of {{ clockText(time) }}, and the line on a pod’s bar is its request. The kubelet’s evictionHard and
        evictionSoft set the thresholds.
      </template>
      Within a group, the lowest priority goes first, and then the most usage above the request. The QoS class itself is
      not compared.
    </p>
  </AnswerFrame>
</template>

<style scoped>
li {
  display: grid;
  grid-template-columns: 20px minmax(0, 1fr) 158px;
  align-items: center;
  gap: 0 6px;
  padding: 3px 4px;
  border-top: 1px solid var(--hairline);
}
.own {
  background: var(--depth-chosen);
}
.name {
  justify-self: start;
  max-width: 100%;
}
.usage {
  /* The line marks the request, which is no failure. */
  --danger: var(--text);
  grid-column: -3;
}
.amounts {
  grid-column: -2;
}
.end {
  text-align: right;
}
@container answer (min-width: 640px) {
  li {
    grid-template-columns: 20px minmax(0, 2fr) 170px 3fr 170px;
  }
  .end {
    text-align: left;
  }
}
</style>

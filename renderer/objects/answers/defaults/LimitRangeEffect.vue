<script setup lang="ts">
import { computed, ref, toRaw } from 'vue'
import { containersOf } from '../../../../main/api/machinery/pod.ts'
import { parseQuantity } from '../../../../main/api/machinery/quantity.ts'
import { groupBy } from '../../../../main/explain/objects/group-by.ts'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import { amountOf } from '../../parts/sections/amounts.ts'
import { useLists } from '../../parts/use-lists.ts'
import AnswerFrame from '../frame/AnswerFrame.vue'
import { blockedText, nextPods } from '../quota/next-pod.ts'
import { rangeVerdict } from './defaults-verdict.ts'
import { limitRefusal, rangesIn, resourcesText, withLimitDefaults, type Range } from './new-pod.ts'

const props = defineProps<{ object: ApiObject }>()
const { reader, loading, gaps } = useLists()
const range = computed(() => toRaw(props.object) as Range)
const namespace = props.object.metadata.namespace ?? ''
const ranges = computed(() => (reader.listOf('LimitRange', namespace) ? rangesIn(namespace, reader) : [range.value]))
const markTexts = { min: 'min', defaultRequest: 'default request', default: 'default limit', max: 'max' }

/** For each type and resource, its marks in ascending order. Equal ones share a place. */
const scales = computed(() =>
  (range.value.spec?.limits ?? []).flatMap((item) => {
    const marks = Object.entries(markTexts).flatMap(([key, text]) =>
      Object.entries(item[key as keyof typeof markTexts] ?? {}).map(([resource, amount]) => ({
        resource,
        amount,
        text,
      })),
    )
    const ratios = item.maxLimitRequestRatio ?? {}
    return [...new Set([...marks.map(({ resource }) => resource), ...Object.keys(ratios)])].map((resource) => {
      const own = marks
        .filter((mark) => mark.resource === resource)
        .sort((a, b) => amountOf(a.amount) - amountOf(b.amount))
      return {
        type: item.type,
        resource,
        ratio: ratios[resource],
        stops: [...groupBy(own, ({ amount }) => [amount])].map(([amount, all]) => ({
          amount,
          text: all.map(({ text }) => text).join(', '),
        })),
        hasMin: item.min?.[resource] !== undefined,
        hasMax: item.max?.[resource] !== undefined,
      }
    })
  }),
)
const resources = computed(() => [
  ...new Set(scales.value.filter(({ type }) => type !== 'PersistentVolumeClaim').map(({ resource }) => resource)),
])
const chosen = ref('')
const resource = computed(() => (resources.value.includes(chosen.value) ? chosen.value : resources.value[0]))
const tried = ref({ requests: '', limits: '' })
const trial = computed(() => {
  const given = Object.entries(tried.value).filter(([, text]) => text.trim())
  const wrong = given.find(([, text]) => (parseQuantity(text.trim())?.nano ?? -1n) < 0n)
  if (wrong) return { failed: true, text: `${wrong[1]} is not a quantity such as 250m or 128Mi.` }
  const asked = Object.fromEntries(given.map(([side, text]) => [side, { [resource.value ?? '']: text.trim() }]))
  const pod = withLimitDefaults({ containers: [{ name: 'new', resources: asked }] }, ranges.value)
  const refusal = limitRefusal(pod, ranges.value)
  if (refusal) return { failed: true, text: `Refused: ${refusal.text}.` }
  const { requests = {}, limits = {} } = containersOf(pod)[0]?.resources ?? {}
  return {
    failed: false,
    text: `Admitted. Requests: ${resourcesText(requests) || 'none'}. Limits: ${resourcesText(limits) || 'none'}.`,
  }
})
const refused = computed(() =>
  nextPods(namespace, reader).filter(({ refusal }) => refusal?.by?.metadata.uid === props.object.metadata.uid),
)
</script>

<template>
  <AnswerFrame :verdict="rangeVerdict(range, ranges)" :loading="loading" :gaps="gaps">
    <p v-for="each in refused.slice(0, 5)" :key="each.workload.metadata.uid" class="tile broken">
      {{ blockedText(each) }} <ObjectLink :reference="referenceTo(each.workload)" text="Look closer" />
    </p>
    <ul class="cards scales" data-part="defaults">
      <li v-for="(scale, index) in scales" :key="index" class="tile stack">
        <p>
          <b class="fact">{{ scale.resource }}</b> <span class="second">of each {{ scale.type }}</span>
          <span v-if="scale.ratio" class="second">, with a limit of at most {{ scale.ratio }} times the request</span>
        </p>
        <ul v-if="scale.stops.length" class="scale">
          <li class="beyond" :class="{ refused: scale.hasMin }">{{ scale.hasMin ? 'refused' : '' }}</li>
          <li v-for="{ amount, text } in scale.stops" :key="amount" class="stop">
            <b class="fact">{{ amount }}</b><span class="second">{{ text }}</span>
          </li>
          <li class="beyond" :class="{ refused: scale.hasMax }">{{ scale.hasMax ? 'refused' : '' }}</li>
        </ul>
      </li>
    </ul>
    <div v-if="resource" class="stack">
      <div class="flow">
        <span>Try a container with</span>
        <select
          :value="resource"
          class="field"
          aria-label="Resource"
          @change="chosen = ($event.target as HTMLSelectElement).value"
        >
          <option v-for="each in resources" :key="each">{{ each }}</option>
        </select>
        <input v-model="tried.requests" class="field" size="9" aria-label="Request" placeholder="no request" />
        <input v-model="tried.limits" class="field" size="9" aria-label="Limit" placeholder="no limit" />
      </div>
      <p role="status" :class="{ error: trial.failed }">{{ trial.text }}</p>
    </div>
  </AnswerFrame>
</template>

<style scoped>
.scales {
  --card-width: 360px;
}
.scale {
  display: flex;
  margin-top: 3px;
  line-height: 1.2;
  overflow-wrap: normal;
  text-align: center;
}
.scale li {
  padding-top: 6px;
  border-top: 3px solid var(--state-running);
}
.stop {
  position: relative;
  display: grid;
  flex: 1;
  align-content: start;
}
.stop::before {
  content: '';
  position: absolute;
  top: -7px;
  left: calc(50% - 1px);
  height: 11px;
  border-left: 2px solid var(--text);
}
.beyond {
  min-width: 12px;
}
.scale .refused {
  border-top: 3px dotted var(--danger);
  color: var(--danger);
}
/* The refused stretch runs up to the bound's own mark. */
.refused + .stop {
  justify-items: start;
  flex: 0.6;
  text-align: left;
}
.refused + .stop::before {
  left: 0;
}
.refused + .stop > * {
  padding-left: 4px;
}
.stop:has(+ .refused) {
  justify-items: end;
  padding-right: 4px;
  text-align: right;
}
.stop:has(+ .refused)::before {
  right: 0;
  left: auto;
}
</style>

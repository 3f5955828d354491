<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import StateMark from '../../../shared/design/StateMark.vue'
import { enforcementGaps } from '../../answers/reachability/enforcement.ts'
import { slicesOf } from '../../candidates/service-pods.ts'
import ObjectPicture from '../frame/ObjectPicture.vue'
import { sampleRows } from './endpoint-rows.ts'
import EndpointList from './EndpointList.vue'
import FullPath from './FullPath.vue'
import { directAnswer, hopsOf } from './hops.ts'
import { portModels } from './service-model.ts'
import { useServiceFacts } from './use-service-facts.ts'
import { verdictOf } from './verdict.ts'
import { wiresOf } from './wires.ts'

/** The ways into one port of a Service, from the outside to the container. */
const props = defineProps<{ object: ApiObject }>()
const { facts, loading, gaps: ownGaps } = useServiceFacts(() => props.object)
const ports = computed(() =>
  portModels(facts.value).map((model) => {
    const { name, port, protocol = 'TCP' } = model.port ?? {}
    return { model, verdict: verdictOf(facts.value, model), title: `${name ?? ''} ${port}/${protocol}`.trim() }
  }),
)
const chosen = ref<string>()
const shown = computed(() => {
  const all = ports.value
  const marked = (mark: string) => all.find(({ verdict }) => verdict.mark === mark)
  return all.find(({ title }) => title === chosen.value) ?? marked('failed') ?? marked('pending') ?? all[0]!
})
const model = computed(() => shown.value.model)
const hops = computed(() => hopsOf(facts.value, model.value))
const direct = computed(() => directAnswer(facts.value.service, model.value))
const rows = computed(() => sampleRows(model.value.rows, 4))
const slices = computed(() => (slicesOf(facts.value.service, facts.value.reader) ?? []) as readonly ApiObject[])
const wires = computed(() => wiresOf(model.value, hops.value, rows.value, direct.value !== undefined))
const sources = computed(() => [
  ...rows.value.flatMap(({ pod }) => pod ?? []),
  ...model.value.routes.map(({ object }) => object),
  ...slices.value,
])
const gaps = computed(() => {
  const { traffic } = model.value
  const isolated = [...traffic.used].filter((backend) => traffic.targetOf(backend)?.isolating.length)
  return [...ownGaps.value, ...(isolated.length > 0 ? enforcementGaps(isolated.map(({ node }) => node)) : [])]
})
</script>

<template>
  <ObjectPicture
    :object="object"
    label="The way into the Service"
    :verdict="shown.verdict.text"
    :mark="shown.verdict.mark"
    :finding="shown.verdict.finding"
    :loading="loading"
    :gaps="gaps"
    :wires="wires"
    :sources="sources"
  >
    <div v-if="ports.length > 1" class="ports" role="group" aria-label="Ports" data-part="ports">
      <button
        v-for="{ title, verdict } in ports"
        :key="title"
        class="tile fact"
        :class="{ lit: title === shown.title }"
        :aria-pressed="title === shown.title"
        @click="chosen = title"
      >
        <StateMark :mark="verdict.mark" :size="10" :label="verdict.mark" />{{ title }}
      </button>
    </div>
    <FullPath :service="facts.service" :model="model" :hops="hops" :direct="direct">
      <EndpointList :service="facts.service" :model="model" :rows="rows" :slices="slices" />
    </FullPath>
  </ObjectPicture>
</template>

<style scoped>
.ports {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1);
  max-height: 80px;
  overflow-y: auto;
}
.ports button {
  display: flex;
  align-items: center;
  gap: 5px;
  min-height: 24px;
}
</style>

<script setup lang="ts">
import { computed } from 'vue'
import { conditionsOf } from '../../shared/api/health.ts'
import { relationsOf } from '../../shared/api/kinds.ts'
import type { Resource } from '../../shared/api/discovery.ts'
import { referenceTo, type ApiObject } from '../../shared/api/object.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useTime } from '../../shared/stores/time.ts'
import StateMark from '../../shared/design/StateMark.vue'
import ObjectDiagnosis from '../diagnosis/ObjectDiagnosis.vue'
import { counted } from '../../shared/format/number.ts'
import { ageSince } from '../../shared/format/time.ts'
import { isPast } from '../../shared/bridge/past.ts'
import TestRoute from '../../dashboards/network/TestRoute.vue'
import SendTraffic from '../../experiments/traffic/SendTraffic.vue'
import RehearseButton from '../../shared/components/RehearseButton.vue'
import { rehearsalTargetOf } from '../../shared/stores/rehearsal.ts'
import ActionList from './ActionList.vue'
import { containerStatesOf, selectedBy } from './facts.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import PodPlaceholders from './PodPlaceholders.vue'
import PodSettingWarnings from './PodSettingWarnings.vue'
import PortForwarding from './ports/PortForwarding.vue'
import { useLab } from '../../shared/stores/lab.ts'

const props = defineProps<{ object: ApiObject; resource: Resource; gone: boolean }>()
const lab = useLab()
const cluster = useCluster()
const time = useTime()

const shownPodsMax = 60
const nowSecond = computed(() => Math.floor(time.now / 1_000) * 1_000)
const conditions = computed(() => conditionsOf(props.object))
const containers = computed(() => containerStatesOf(props.object))
const relations = computed(() =>
  relationsOf(props.object).map((relation) => ({
    role: relation.role,
    reference: { group: relation.group, kind: relation.kind, namespace: relation.namespace ?? '', name: relation.name },
  })),
)
const pods = computed(() => {
  if (props.object.kind === 'Node' && props.resource.group === '')
    return cluster.podsByNode.get(props.object.metadata.name) ?? []
  const selects = selectedBy(props.object)
  return selects ? cluster.pods.filter(selects) : []
})
const labels = computed(() => Object.entries(props.object.metadata.labels ?? {}))
/** A pod or ReplicaSet is rehearsed as a part of its workload. */
const isManager = ({ apiVersion }: { apiVersion: string }): boolean => /^(apps\/|batch\/|v1$)/.test(apiVersion)
/** Negative conditions, such as MemoryPressure, are healthy when False. */
const isGood = (type: string | undefined, status: string | undefined): boolean =>
  /Pressure|Unavailable|Failure|Failed/.test(type ?? '') ? status === 'False' : status === 'True'
</script>

<template>
  <div class="overview">
    <ObjectDiagnosis v-if="!gone" :object="object" />
    <div v-if="!gone" class="requests">
      <SendTraffic :reference="referenceTo(object)" />
      <TestRoute :reference="referenceTo(object)" />
      <RehearseButton
        v-if="!object.metadata.ownerReferences?.some(isManager)"
        :target="rehearsalTargetOf(referenceTo(object))"
      />
    </div>
    <PodPlaceholders v-if="object.kind === 'Pod' && resource.group === ''" :pod="object" />
    <PodSettingWarnings v-if="lab.can('simulation') && object.kind === 'Pod' && resource.group === ''" :pod="object" />
    <section v-if="containers.length" aria-label="Containers">
      <h2>Containers</h2>
      <ul class="lines">
        <li v-for="container in containers" :key="container.name">
          <StateMark :mark="container.mark" :size="11" />
          <div>
            <p>
              <span class="fact name">{{ container.name }}</span> <span class="third fact">{{ container.image }}</span>
            </p>
            <p class="second small">
              {{ container.sentence
              }}<template v-if="container.restarts"> · {{ counted(container.restarts, 'restart') }}</template>
            </p>
          </div>
        </li>
      </ul>
    </section>
    <section v-if="conditions.length" aria-label="Conditions">
      <h2>Conditions</h2>
      <ul class="lines">
        <li v-for="condition in conditions" :key="condition.type">
          <StateMark
            :mark="
              condition.status === 'Unknown'
                ? 'unknown'
                : isGood(condition.type, condition.status)
                  ? 'completed'
                  : 'pending'
            "
            :size="11"
          />
          <div>
            <p>
              {{ condition.type }}
              <span class="third"
                >{{ condition.status
                }}<template v-if="condition.lastTransitionTime">
                  · {{ ageSince(condition.lastTransitionTime, nowSecond) }}</template
                ></span
              >
            </p>
            <p v-if="condition.message || condition.reason" class="second small selectable">
              {{ condition.message || condition.reason }}
            </p>
          </div>
        </li>
      </ul>
    </section>
    <section v-if="relations.length" aria-label="Relations">
      <h2>Related objects</h2>
      <dl class="pairs">
        <div
          v-for="relation in relations"
          :key="`${relation.role} ${relation.reference.kind} ${relation.reference.name}`"
        >
          <dt class="third">{{ relation.role }}</dt>
          <dd>
            <span class="third kind">{{ relation.reference.kind }}</span>
            <ObjectLink :reference="relation.reference" class="whole" />
          </dd>
        </div>
      </dl>
    </section>
    <section v-if="pods.length" aria-label="Pods">
      <h2>{{ counted(pods.length, 'pod') }}</h2>
      <ul class="pods">
        <li v-for="pod in pods.slice(0, shownPodsMax)" :key="pod.metadata.uid">
          <StateMark :mark="cluster.health(pod).mark" :size="11" /><ObjectLink :reference="referenceTo(pod)" />
        </li>
        <li v-if="pods.length > shownPodsMax" class="third">and {{ pods.length - shownPodsMax }} more</li>
      </ul>
    </section>
    <PortForwarding v-if="lab.can('simulation') && !gone && !isPast" :object="object" />
    <ActionList v-if="!gone && !isPast" :object="object" :resource="resource" />
    <section v-if="labels.length" aria-label="Labels">
      <h2>Labels</h2>
      <ul class="labels selectable">
        <li v-for="[key, value] in labels" :key="key" class="fact">
          <span class="third">{{ key }}</span>{{ value ? `=${value}` : '' }}
        </li>
      </ul>
    </section>
  </div>
</template>

<style scoped>
.overview {
  display: grid;
  align-content: start;
  gap: var(--space-4);
}
h2 {
  margin-bottom: 5px;
  color: var(--text-third);
  font-size: var(--size-1);
  font-weight: 500;
}
.lines {
  display: grid;
  gap: 7px;
}
.lines li {
  display: grid;
  grid-template-columns: 12px minmax(0, 1fr);
  gap: 9px;
}
.lines :deep(.mark) {
  margin-top: 4px;
}
.small {
  font-size: var(--size-2);
  overflow-wrap: anywhere;
}
.name {
  font-weight: 600;
}
.pairs {
  display: grid;
  gap: 4px;
}
.pairs > div {
  display: grid;
  grid-template-columns: 108px minmax(0, 1fr);
  gap: 8px;
}
.kind {
  margin-right: 6px;
}
.pairs .whole {
  display: inline;
  white-space: normal;
  overflow-wrap: anywhere;
}
.pods li {
  display: flex;
  align-items: center;
  gap: 9px;
  height: 23px;
}
.labels {
  display: flex;
  flex-wrap: wrap;
  gap: 4px;
}
.labels li {
  max-width: 100%;
  padding: 1px 7px;
  border: 1px solid var(--hairline);
  border-radius: 4px;
  background: var(--depth-2);
  font-size: var(--size-1);
  overflow-wrap: anywhere;
}
.requests {
  display: flex;
  gap: var(--space-2);
}
.requests:empty {
  display: none;
}
</style>

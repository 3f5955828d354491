<script setup lang="ts">
import {
  Box,
  Clock,
  Copy,
  FileText,
  Globe,
  HardDrive,
  KeyRound,
  Layers,
  Network,
  Scaling,
  Shield,
  UserRound,
} from '@lucide/vue'
import { computed, type Component } from 'vue'
import type { FindingSummary } from '../../../main/explain/diagnosis/marks.ts'
import { withFinding } from '../../shared/api/finding-health.ts'
import { referenceTo, type ApiObject, type ObjectReference, keyOf } from '../../../main/explain/objects/object.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useImages } from '../../shared/stores/images.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { showRehearseMenu } from '../../shared/stores/rehearsal.ts'
import ShortName from '../../dashboards/picture/ShortName.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { condition } from '../../../main/explain/diagnosis/diagnosis.ts'
import { isKind } from '../../../main/explain/diagnosis/snapshot.ts'
import { counted } from '../../../main/text/number.ts'
import { placeholdersSuffix } from '../../../main/text/placeholders.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import MoreItems from '../../shared/design/MoreItems.vue'
import PodChip from '../../dashboards/picture/PodChip.vue'
import CardLoad from './CardLoad.vue'
import { podRowsMax } from './layout.ts'
import type { Load } from './load.ts'
import type { GraphNode } from './model.ts'
import { summaryOf } from './summary.ts'
import { vDraws } from '../../shared/design/v-draws.ts'

const props = defineProps<{
  node: GraphNode
  diagnoses: ReadonlyMap<ApiObject, FindingSummary>
  /** The object that a click opens. For a missing object, it is the object that references it. */
  target: ObjectReference
  /** The card's links in words, for screen readers. */
  links: string
  load: Load
  /** It is the object that the picture is about. */
  isCentre: boolean
}>()
const navigation = useNavigation()
const images = useImages()
const cluster = useCluster()

const icons: Readonly<Record<string, Component>> = {
  Ingress: Globe,
  HTTPRoute: Globe,
  Service: Network,
  Gateway: Globe,
  NetworkPolicy: Shield,
  PodDisruptionBudget: Shield,
  HorizontalPodAutoscaler: Scaling,
  ServiceAccount: UserRound,
  Pod: Box,
  ReplicaSet: Copy,
  CronJob: Clock,
  ConfigMap: FileText,
  Secret: KeyRound,
  PersistentVolumeClaim: HardDrive,
  PersistentVolume: HardDrive,
  StorageClass: HardDrive,
}
const shortKinds: Readonly<Record<string, string>> = {
  PersistentVolumeClaim: 'PVC',
  PersistentVolume: 'PV',
  HorizontalPodAutoscaler: 'HPA',
  PodDisruptionBudget: 'PDB',
}
const kind = computed(() => props.node.reference.kind)
const object = computed(() => props.node.objects[0])
/** A problem's victims are not highlighted. */
const fault = computed(() =>
  props.node.objects
    .map((each) => props.diagnoses.get(each))
    .find((found) => found && !found.effect && !found.isVictim),
)
const readiness = computed(() => {
  const { objects } = props.node
  if (objects.every((pod) => isKind(pod, 'Pod') && pod.status?.phase === 'Succeeded')) return 'completed'
  const placeholders = objects.filter((pod) => images.placeholdersOf(pod).length > 0).length
  return `${objects.filter((pod) => condition(pod, 'Ready', 'True')).length} ready${placeholdersSuffix(placeholders)}`
})
const pods = computed(() => {
  const { objects } = props.node
  if (objects.length <= podRowsMax + 1) return objects
  return objects
    .toSorted((a, b) => Number(!props.diagnoses.get(a)) - Number(!props.diagnoses.get(b)))
    .slice(0, podRowsMax)
})
const summary = computed(() => {
  if (props.node.missing) return kind.value === 'Pod' ? 'None has these labels' : 'Not found'
  return fault.value?.reason ?? (object.value ? (summaryOf(object.value) ?? cluster.health(object.value).sentence) : '')
})
/** The picture has its own diagnoses, also where problems are not counted in the background. */
const healthOf = (each: ApiObject) => withFinding(cluster.health(each), props.diagnoses.get(each))
const mark = computed(() => object.value && healthOf(object.value).mark)
</script>

<template>
  <div class="card" :class="{ centre: isCentre, missing: node.missing, fault, warning: fault?.warning }">
    <template v-if="kind === 'Pod' && object">
      <p class="kind heading">
        <span class="kind count"><Box :size="12" aria-hidden="true" />{{ counted(node.objects.length, 'Pod') }}</span>
        <span class="summary end clip" :title="fault?.reason">{{ fault?.reason ?? readiness }}</span>
      </p>
      <button
        v-for="pod in pods"
        :key="pod.metadata.name"
        v-draws="pod"
        class="pod"
        data-map-item
        :aria-current="navigation.isSelected(referenceTo(pod))"
        :aria-label="`Pod ${pod.metadata.name}, ${healthOf(pod).mark}`"
        :aria-description="links"
        :title="`${pod.metadata.name}\n${healthOf(pod).sentence}`"
        @click="navigation.selectObject(referenceTo(pod))"
      >
        <StateMark :mark="healthOf(pod).mark" :size="11" /><ShortName class="name" :name="pod.metadata.name" />
        <CardLoad :load="load.get(keyOf(referenceTo(pod)))" />
      </button>
      <MoreItems class="pod kind" :count="node.objects.length - pods.length" label="Other pods">
        <PodChip
          v-for="pod in node.objects.filter((each) => !pods.includes(each))"
          :key="pod.metadata.name"
          :pod="`${pod.metadata.namespace}/${pod.metadata.name}`"
          :mark="healthOf(pod).mark"
        />
      </MoreItems>
    </template>
    <div v-else-if="node.objects.length > 1" class="object" role="group" :aria-label="`NetworkPolicies. ${links}`">
      <span class="kind"
        ><Shield :size="12" aria-hidden="true" /><span class="clip">{{ kind }}</span></span
      >
      <MoreItems :count="node.objects.length" :text="`${node.objects.length} policies`" label="NetworkPolicies">
        <ObjectLink v-for="each in node.objects" :key="each.metadata.name" :reference="referenceTo(each)" />
      </MoreItems>
      <span v-if="fault" class="summary clip">{{ fault.reason }}</span>
    </div>
    <button
      v-else
      v-draws="node.reference"
      class="object"
      data-map-item
      :aria-current="navigation.isSelected(node.reference)"
      :aria-label="`${kind} ${node.reference.name}, ${summary}`"
      :aria-description="links"
      :title="`${kind} ${node.reference.name}\n${summary}`"
      @click="navigation.selectObject(target)"
      @contextmenu="showRehearseMenu($event, target)"
    >
      <span class="kind">
        <component :is="icons[kind] ?? Layers" :size="12" aria-hidden="true" />
        <span class="clip">{{ shortKinds[kind] ?? kind }}</span>
        <StateMark v-if="mark" :mark="mark" :size="11" class="end" />
      </span>
      <ShortName :name="node.reference.name" class="name strong" />
      <span class="kind"
        ><span class="summary clip">{{ summary }}</span
        ><CardLoad :load="load.get(node.id)"
      /></span>
    </button>
  </div>
</template>

<style scoped>
.card {
  --tone: var(--text-second);
  container-type: inline-size;
  border: 1px solid var(--hairline-strong);
  border-radius: 8px;
  background: var(--depth-2);
  overflow: hidden;
}
.centre {
  border-color: var(--text-second);
  box-shadow: 0 0 0 3px var(--hairline);
}
.fault,
.missing {
  --tone: var(--danger);
  border-color: var(--tone);
}
.warning {
  --tone: var(--warning);
}
.missing {
  border-style: dashed;
  background: var(--depth-1);
}
.kind {
  display: flex;
  align-items: center;
  gap: 5px;
  color: var(--text-third);
  white-space: nowrap;
}
.kind svg {
  flex: none;
}
.heading {
  height: 24px;
  padding: 2px 8px 0;
}
.end {
  margin-left: auto;
}
.summary {
  color: var(--tone);
}
.strong {
  font-weight: 600;
}
.object {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-content: center;
  gap: 1px;
  height: 100%;
}
.pod {
  display: flex;
  align-items: center;
  gap: 6px;
  height: 22px;
}
.object,
.pod {
  width: 100%;
  padding: 0 8px;
  outline-offset: -2px;
}
button:hover {
  background: var(--depth-hover);
}
button[aria-current='true'] {
  background: var(--depth-chosen);
  color: var(--accent-text);
}
@container (width < 170px) {
  .fault .count {
    display: none;
  }
  .fault .heading .end {
    margin-left: 0;
  }
}
.short-name.name {
  display: flex;
}
</style>

<script setup lang="ts">
import { computed, onScopeDispose, watchEffect } from 'vue'
import type { PodSpec } from '../../../../main/api/generated/types.ts'
import { referenceTo, sameReference, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { selects } from '../../../../main/explain/objects/workloads.ts'
import { code, joined, prose } from '../../../../main/text/marked-text.ts'
import { asSentence } from '../../../../preload/contract/letter-case.ts'
import type { MarkedObject } from '../../../../preload/contract/terminal-marks.ts'
import { tense } from '../../../dashboards/picture/tense.ts'
import { isPodOf } from '../../../map/canvas/selected-pods.ts'
import CauseText from '../../../shared/design/CauseText.vue'
import { useChangeSearches } from '../../../objects/diagnosis/change-searches.ts'
import DiagnosisGate from '../../../objects/diagnosis/DiagnosisGate.vue'
import { useObjectFinding } from '../../../objects/diagnosis/use-object-finding.ts'
import { usePath } from '../../../shared/api/collection.ts'
import { resourcePath, useDiscovery } from '../../../shared/api/discovery.ts'
import { withFieldSelector } from '../../../shared/api/field-selector.ts'
import StateMark from '../../../shared/design/StateMark.vue'
import { lightObjects } from '../../../shared/design/v-draws.ts'
import { useCluster } from '../../../shared/stores/cluster.ts'
import { goneText, isReplaced, referenceOf, replacedText } from './open-object.ts'
import { glossaryMeaning } from './state-meanings.ts'

/** Says what a printed object is and how it is doing now, and lights it in the open view. */
const props = defineProps<{ printed: MarkedObject; opensWith: string }>()
const cluster = useCluster()
const discovery = useDiscovery()
const searches = useChangeSearches()
const reference = computed(() => referenceOf(props.printed))
const resource = computed(() => discovery.forKind(reference.value))
if (!resource.value) void discovery.refresh()

/** The window always watches all pods and nodes. */
const found = usePath(() => {
  const { group, kind, namespace, name } = reference.value
  if (!resource.value) return undefined
  if (group === '' && ['Pod', 'Node'].includes(kind)) return resourcePath(resource.value)
  return withFieldSelector(resourcePath(resource.value, namespace), { 'metadata.name': name })
})
const object = computed(() => found.items.value.find((each) => sameReference(referenceTo(each), reference.value)))
const isGone = computed(() => !object.value && found.state.value === 'live')
const finding = useObjectFinding(() => object.value)
const health = computed(() => object.value && cluster.health(object.value))

/** A story or the timeline can show a moment before the output was printed. */
const pastMoment = 'at the moment that the picture shows'
const title = computed(() => {
  const { kind, namespace } = props.printed
  const node = kind === 'Pod' && (object.value?.spec as PodSpec | undefined)?.nodeName
  return node ? prose`${kind} on ${code(node)}` : namespace ? prose`${kind} in namespace ${code(namespace)}` : kind
})
const state = computed(() => {
  if (isGone.value) return tense(`It ${goneText(props.printed)}.`, `It did not exist ${pastMoment}.`)
  if (finding.value)
    return joined([searches.proven(finding.value.diagnosis).cause, finding.value.effect ?? []].flat(), ' ')
  if (found.error.value) return 'The API server does not say how it is doing.'
  return health.value?.sentence ? asSentence(health.value.sentence) : ''
})
const remark = computed(
  () =>
    object.value &&
    tense(isReplaced(props.printed, object.value) && replacedText(props.printed), `This is its state ${pastMoment}.`),
)
const definition = computed(() =>
  object.value && !finding.value && props.printed.kind !== 'Pod' ? glossaryMeaning(props.printed.kind) : undefined,
)

function hasPod(owner: ApiObject, pod: ApiObject): boolean {
  if (owner.kind === 'Namespace') return pod.metadata.namespace === owner.metadata.name
  return owner.kind === 'Service' ? selects(owner, pod) : isPodOf(reference.value, pod)
}
// Few views draw a workload or a ConfigMap itself, so its pods are lit with it.
watchEffect(() => {
  const owner = object.value
  const pods = owner && owner.kind !== 'Pod' ? cluster.pods.filter((pod) => hasPod(owner, pod)) : []
  lightObjects([reference.value, ...pods.map(referenceTo)])
})
onScopeDispose(() => lightObjects([]))
</script>

<template>
  <p>
    <StateMark v-if="health" class="state" :mark="health.mark" :size="11" /><b><CauseText :text="prose`${title}.`" /></b
    >{{ ' ' }}<CauseText v-if="!object" :text="state" />
    <!-- An object's own status can name the cause too, such as a paused rollout. -->
    <DiagnosisGate v-else>
      <CauseText :text="state" />
      <template #hidden>Diagnosis is hidden for this task.</template>
    </DiagnosisGate>
  </p>
  <p v-if="remark">{{ remark }}</p>
  <p v-if="definition" class="second">{{ definition }}</p>
  <p v-if="tense(!isGone, true)" class="second">{{ opensWith }} opens it.</p>
</template>

<style scoped>
p .state {
  display: inline-block;
  margin-right: 6px;
}
</style>

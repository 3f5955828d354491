<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import { readJson } from '../../../shared/api/client.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { unpublished } from '../frame/sources.ts'
import SelectionAnswer from '../selection/SelectionAnswer.vue'
import { whyThisNode } from './placement.ts'
import { useEvidence } from './use-evidence.ts'

const props = defineProps<{ object: ApiObject }>()
const { evidence, loading, gaps: sourceGaps } = useEvidence(() => props.object)
// The window lists pods without their managedFields.
const full = shallowRef<Pod>()
const { name, namespace = '', uid } = props.object.metadata
readJson<Pod>(`/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(name)}`).then(
  (pod) => (full.value = pod.metadata.uid === uid && pod.spec?.nodeName ? pod : (props.object as Pod)),
  () => (full.value = props.object as Pod),
)
const selection = computed(() => full.value && whyThisNode(full.value, evidence.value))
const gaps = computed(() =>
  evidence.value.decision || evidence.value.trial ? [] : [`${unpublished('scheduler', 'result for this pod')}.`],
)
</script>

<template>
  <SelectionAnswer :selection="selection" :loading="loading || !full" :gaps="[...sourceGaps, ...gaps]" />
</template>

<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Propagation } from '../../../../main/api/machinery/garbage-collection.ts'
import { useDiscovery } from '../../../shared/api/discovery.ts'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { wordFor } from '../../../shared/api/resource-word.ts'
import { buildCommand } from '../../../../main/text/build-command.ts'
import CommandHint from '../../../shared/components/CommandHint.vue'
import { useLab } from '../../../shared/stores/lab.ts'
import SectionList from '../../parts/SectionList.vue'
import { useLists } from '../../parts/use-lists.ts'
import { typeOf } from '../../../../main/explain/objects/relations/object-reader.ts'
import AnswerFrame from '../frame/AnswerFrame.vue'
import { effectSection } from '../frame/effects.ts'
import { skippedGaps } from './cascade.ts'
import { consequenceSection, finalizerSection } from './deletion-sections.ts'
import { finalizersOf } from './finalizers.ts'
import { previewOf, refusalOf } from './preview.ts'

const props = defineProps<{ object: ApiObject }>()
const { reader, loading, gaps: listGaps } = useLists()
// A real cluster's Secrets reach the window without the annotation that names their account.
const tokenGaps =
  useLab().hidesSecrets && typeOf(props.object) === 'ServiceAccount'
    ? ['its token Secrets are removed too, but cannot be identified here.']
    : []
const gaps = computed(() => [...listGaps.value, ...tokenGaps, ...skippedGaps(props.object, reader)])
const resource = useDiscovery().forKind(referenceTo(props.object))!
const { name, namespace, uid } = props.object.metadata
const refusal = computed(() => refusalOf(props.object))
const propagations: Readonly<Record<Propagation, string>> = {
  Background: 'Background: it goes first, then what it owns',
  Foreground: 'Foreground: what it owns goes first',
  Orphan: 'Orphan: what it owns stays',
}
const propagation = ref<Propagation>('Background')
const preview = computed(() => previewOf(props.object, reader, propagation.value, gaps.value.length > 0))

const sections = computed(() => {
  const { removed, kept, effects, holds } = preview.value
  // A namespace's contents are listed above.
  const isNamespace = typeOf(props.object) === 'Namespace'
  return [
    effectSection('What follows', effects),
    consequenceSection('Removed with it', removed),
    consequenceSection('Kept', kept),
    finalizerSection(holds.map((hold) => (isNamespace ? { ...hold, waitsFor: [] } : hold))),
    consequenceSection(
      'Dependents with finalizers',
      removed.flatMap(({ object }) => finalizersOf(object).map((reason) => ({ object, reason }))),
    ),
  ]
})
const ownsAny = computed(() =>
  [...preview.value.removed, ...preview.value.kept].some(({ object }) =>
    object.metadata.ownerReferences?.some((owner) => owner.uid === uid),
  ),
)
const command = computed(() =>
  buildCommand('kubectl delete', [wordFor(resource), name], {
    '-n': namespace,
    '--cascade=': propagation.value === 'Background' ? undefined : propagation.value.toLowerCase(),
  }),
)
</script>

<template>
  <AnswerFrame v-if="refusal" :verdict="refusal" />
  <AnswerFrame v-else :verdict="preview.verdict" :loading="loading" :gaps="gaps">
    <select v-if="ownsAny" v-model="propagation" class="field" aria-label="Propagation policy">
      <option v-for="(text, each) in propagations" :key="each" :value="each">{{ text }}</option>
    </select>
    <SectionList :sections="sections" />
    <CommandHint changes wrap :command="command" />
  </AnswerFrame>
</template>

<style scoped>
select {
  justify-self: start;
}
</style>

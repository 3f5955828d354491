<script setup lang="ts">
import { Workflow } from '@lucide/vue'
import { computed, provide } from 'vue'
import { resourcePath, type Resource } from '../../../shared/api/discovery.ts'
import { withFieldSelector } from '../../../shared/api/field-selector.ts'
import { kindsLoading } from '../../../shared/api/kinds.ts'
import { referenceTo, sameReference, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { useTable } from '../../../shared/api/table.ts'
import { useAfterPaint } from '../../../shared/design/after-paint.ts'
import { useDiagnosisVisibility } from '../../../shared/stores/diagnosis-visibility.ts'
import { isAvailable, isOffered } from '../../../shared/bridge/availability.ts'
import { useLab } from '../../../shared/stores/lab.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { absenceKey } from '../../parts/context.ts'
import { typeOf } from '../../../../main/explain/objects/relations/object-reader.ts'
import PartialNotice from '../../parts/PartialNotice.vue'
import SectionList from '../../parts/SectionList.vue'
import { useLists } from '../../parts/use-lists.ts'
import { findRelations } from '../../relations/relations.ts'
import PodPlaceholders from '../PodPlaceholders.vue'
import PodSettingWarnings from '../PodSettingWarnings.vue'
import NodePorts from '../ports/NodePorts.vue'
import PortForwarding from '../ports/PortForwarding.vue'
import SelectsNothing from './SelectsNothing.vue'
import { kindSections, overviews } from './overviews.ts'
import { conditionSection } from '../../parts/sections/conditions.ts'
import { columnSection } from './sections/generic.ts'
import { metadataSections } from './sections/metadata.ts'
import { relationSections } from '../../parts/sections/related.ts'
import { useNodeDisk, useUsage } from '../../parts/use-usage.ts'
import { podOf } from '../../../../main/explain/objects/relations/pod-template.ts'

/** An object's settings and status, and the objects that are related to it. What Orrery assumes never folds. */
const props = defineProps<{ object: ApiObject; resource: Resource; gone: boolean; folded: boolean }>()
const lab = useLab()
const navigation = useNavigation()
const visibility = useDiagnosisVisibility()
const { reader, loading, gaps } = useLists()
const usage = useUsage(() => [props.object])
const disk = useNodeDisk(props.object)
const reference = referenceTo(props.object)
const type = typeOf(props.object)
const declared = overviews.get(type)
const printed = useTable(() =>
  declared
    ? undefined
    : withFieldSelector(resourcePath(props.resource, reference.namespace), { 'metadata.name': reference.name }),
)

const own = computed(() => [
  ...(declared ? [] : [columnSection(printed.columns.value, printed.rows.value[0])]),
  ...kindSections(props.object, {
    reader,
    verdicts: visibility.visible,
    redacted: lab.hidesSecrets,
    usage: usage.value.get(reference.name),
    disk: disk.value,
  }),
])
const leadingCount = declared?.leadingCount ?? 1

// The links can mean searching thousands of objects, so the object's own facts are painted first.
const painted = useAfterPaint(() => true)
const relations = computed(() =>
  painted.value && !kindsLoading.value ? findRelations(props.object, reader) : undefined,
)
const podUsage = useUsage(
  () => relations.value?.selects.flatMap(({ object }) => (object?.kind === 'Pod' ? object : [])) ?? [],
)
const podNotes = computed(() => (visibility.visible ? declared?.podNotes?.(props.object, reader) : undefined))
const links = computed(
  () => relations.value && relationSections(relations.value, visibility.visible, podUsage.value, podNotes.value),
)
const hasLinks = computed(() =>
  Object.values(links.value ?? {})
    .flat()
    .some(({ count }) => count > 0),
)
const ownPods = computed(() => {
  if (type === 'Pod') return [props.object]
  return (podOf(props.object) && relations.value?.selects.flatMap(({ object }) => object ?? [])) ?? []
})
const conditions = computed(() => [conditionSection(props.object)])
const metadata = computed(() => metadataSections(props.object, props.resource))

provide(absenceKey, (target) => {
  if (!visibility.visible || !relations.value) return undefined
  const found = [...relations.value.uses, ...relations.value.ownedBy].find((each) =>
    sameReference(each.reference, target),
  )
  return found?.object === null ? (found.optional ? 'optional' : 'required') : undefined
})
</script>

<template>
  <div class="facts" :aria-busy="!relations || loading">
    <div class="column">
      <PodPlaceholders :pods="ownPods" />
      <PodSettingWarnings v-if="isOffered('observe.notes') && type === 'Pod'" :pod="object" />
      <template v-if="!folded">
        <SectionList :sections="own.slice(0, leadingCount)" />
        <NodePorts v-if="type === 'Service' && !gone && isAvailable('forward.start')" :service="object" />
        <PartialNotice :gaps="gaps" />
        <SelectsNothing v-if="relations?.unmatched && visibility.visible" :unmatched="relations.unmatched" />
        <SectionList :sections="links?.leading ?? []" />
        <SectionList :sections="own.slice(leadingCount)" />
      </template>
    </div>
    <div v-if="!folded" class="column">
      <SectionList :sections="conditions" />
      <SectionList :sections="links?.others ?? []" />
      <div v-if="hasLinks && !gone" class="buttons">
        <button
          class="button"
          @click="navigation.go('map', 'application', 'of', reference.namespace || '*', reference.name, type)"
        >
          <Workflow :size="12" aria-hidden="true" />Draw these links
        </button>
      </div>
      <PortForwarding v-if="!gone && isAvailable('forward.start')" :object="object" />
      <SectionList :sections="metadata" />
    </div>
  </div>
</template>

<style scoped>
.facts,
.column {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-content: start;
  gap: 14px 32px;
}
.buttons {
  display: flex;
  gap: 6px;
}
@container inspector (width >= 960px) {
  .facts {
    grid-template-columns: minmax(0, 6fr) minmax(0, 5fr);
  }
}
</style>

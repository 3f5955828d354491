<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue'
import { computed } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { previewWarnings, type Warning } from '../../../main/explain/diagnosis/preview.ts'
import type { TextMask } from '../../../main/api/machinery/masking/text-mask.ts'
import CauseText from '../../shared/design/CauseText.vue'
import { useSnapshot } from '../../objects/diagnosis/use-snapshot.ts'

/** What Problems would list once the objects are applied, as far as it shows before anything runs. */
const props = defineProps<{ objects: readonly ApiObject[]; masked: TextMask }>()
const { snapshot } = useSnapshot()

const warnings = computed((): Warning[] | undefined => {
  try {
    return previewWarnings(snapshot, props.objects)
  } catch {
    // The rules expect valid objects, and one in a new namespace has not been validated.
    return undefined
  }
})
</script>

<template>
  <div class="warnings" role="status">
    <p v-if="!warnings" class="second">The diagnosis could not read these objects. One of them may be invalid.</p>
    <ul v-else-if="warnings.length > 0" aria-label="Warnings" tabindex="0">
      <li v-for="({ object, finding }, index) in warnings" :key="index" class="selectable">
        <TriangleAlert :size="14" aria-hidden="true" />
        <p>
          <b>{{ object.kind }} {{ object.metadata.name }}.</b> <CauseText :text="masked(finding.cause)" />
        </p>
      </li>
    </ul>
  </div>
</template>

<style scoped>
.warnings {
  display: contents;
}
ul {
  display: grid;
  flex: none;
  gap: var(--space-2);
  max-height: 28vh;
  padding: var(--space-2) var(--space-3);
  border-radius: var(--radius);
  background: color-mix(in srgb, var(--warning) 9%, var(--depth-2));
  overflow: auto;
}
li {
  display: flex;
  gap: var(--space-2);
}
svg {
  flex: none;
  margin-top: 3px;
  color: var(--warning);
}
b {
  font-weight: 600;
}
</style>

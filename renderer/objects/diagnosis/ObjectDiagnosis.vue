<script setup lang="ts">
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import DiagnosisGate from './DiagnosisGate.vue'
import FindingCard from './FindingCard.vue'
import type { ObjectFinding } from './use-object-finding.ts'

/** An object's finding, or the notice that a lesson hides it. */
defineProps<{ object: ApiObject; finding: ObjectFinding | undefined }>()
const visibility = useDiagnosisVisibility()
</script>

<template>
  <!-- Healthy objects show the notice too. Otherwise its presence would reveal which object is faulty. -->
  <section v-if="finding || visibility.mode !== 'shown'" class="diagnosis" aria-label="Diagnosis" tabindex="-1">
    <DiagnosisGate>
      <FindingCard v-if="finding" :key="finding.diagnosis.origin.metadata.name" :object="object" :finding="finding" />
      <p v-else class="second">No problem found with this object.</p>
    </DiagnosisGate>
  </section>
</template>

<style scoped>
.diagnosis {
  outline: none;
}
</style>

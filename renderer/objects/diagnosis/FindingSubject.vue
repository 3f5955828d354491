<script setup lang="ts">
import { computed } from 'vue'
import { subjectOf, unknownPart } from '../../../main/explain/diagnosis/brief.ts'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'
import SuspectText from './SuspectText.vue'

/** A row of a description list: what to edit, and how certain that is. `brief` leaves out the field. */
const props = defineProps<{ finding: Finding; brief?: boolean }>()
const subject = computed(() => subjectOf(props.finding))
const label = computed(() => {
  if (!props.finding.suspects?.length) return 'Object'
  return props.finding.checked ? 'Suspect' : 'Culprit'
})
</script>

<template>
  <template v-if="subject">
    <dt class="third">{{ label }}</dt>
    <dd class="second selectable">
      <SuspectText :suspect="brief ? { target: subject.target } : subject" linked />
      <template v-if="finding.checked && !finding.suspects?.length"> · {{ unknownPart(finding) }} not known</template>
    </dd>
  </template>
</template>

<style scoped>
dt {
  white-space: nowrap;
}
</style>

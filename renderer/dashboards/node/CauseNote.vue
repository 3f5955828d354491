<script setup lang="ts">
import { keyOf } from '../../../main/api/machinery/object.ts'
import { findingId } from '../../../main/explain/diagnosis/brief.ts'
import type { Prose } from '../../../main/text/marked-text.ts'
import { useFinding } from '../../objects/diagnosis/use-finding.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useNotice } from '../../shared/stores/notices.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import MarkedText from '../picture/MarkedText.vue'

/** Why the drawn work failed. It waits for a learner's prediction, as the sentence does. */
const props = defineProps<{
  text: Prose
  /** As `namespace/name`, if the text says what is wrong with that pod. */
  pod?: string | undefined
  /** For an earlier moment: the reason then. The pod's present finding is a repeat only if it has the same. */
  earlierReason?: string | undefined
}>()
const cluster = useCluster()
const subject = useSubject()
const finding = useFinding(() => (props.pod ? cluster.pods.find((each) => keyOf(each) === props.pod) : undefined))
const isRepeat = useNotice('picture', () => {
  const now = finding.value
  return now && (props.earlierReason ?? now.reason) === now.reason ? [{ findingId: findingId(now) }] : []
})
</script>

<template>
  <p v-if="!subject.offered.isWithheld && !isRepeat" class="cause selectable"><MarkedText :text="text" /></p>
</template>

<style scoped>
.cause {
  padding: 4px var(--space-2);
  border-left: 3px solid var(--danger);
  border-radius: var(--radius);
  background: var(--danger-quiet);
  line-height: 1.3;
  overflow-wrap: anywhere;
}
.cause :deep(code) {
  font-family: var(--face-facts);
  font-size: inherit;
}
</style>

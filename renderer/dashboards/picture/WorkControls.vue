<script setup lang="ts">
import { computed } from 'vue'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'
import type { DrawnRecord } from './drawn-record.ts'
import StepArrows from './StepArrows.vue'
import WorkList from './WorkList.vue'

/** Leads through the items of the work that is drawn. */
const props = defineProps<{ record: DrawnRecord }>()
const subject = useSubject()
const work = useWork()
/** -1 for a record that only the list has. */
const index = computed(() =>
  work.steps.findIndex(({ pick }) => pick.kind === props.record.kind && pick.key === props.record.key),
)
const hasOtherSteps = computed(() => work.steps.length > (index.value < 0 ? 0 : 1))
const position = computed(() =>
  index.value < 0 ? `${work.steps.length} more` : `${index.value + 1} of ${work.steps.length}`,
)
/** The list could answer a lesson's open question. */
const listed = computed(() => (subject.offered.isWithheld ? undefined : work.done))
const itemCount = computed(() => listed.value?.groups.reduce((sum, { count }) => sum + count, 0) ?? 0)
const previous = (): void => work.pick(work.steps.at(Math.max(index.value, 0) - 1))
const next = (): void => work.pick(work.steps[(index.value + 1) % work.steps.length])
</script>

<template>
  <span v-if="hasOtherSteps || itemCount > 1" class="controls" data-part="work chain">
    <StepArrows v-if="hasOtherSteps" :position="position" noun="item of work" @previous="previous" @next="next">
      <WorkList v-if="listed" :done="listed" :text="position" @pick="work.pick" />
    </StepArrows>
    <WorkList v-else-if="listed" :done="listed" :text="`${itemCount - 1} more`" @pick="work.pick" />
  </span>
</template>

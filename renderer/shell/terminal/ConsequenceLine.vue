<script setup lang="ts">
import { Stethoscope } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { countedProblems } from '../../objects/diagnosis/counted-problems.ts'
import { useEvidence } from '../../shared/stores/evidence.ts'
import { useHints } from '../../shared/stores/hints.ts'
import { useImages } from '../../shared/stores/images.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useNotice } from '../../shared/stores/notices.ts'
import { useShells } from '../../shared/stores/shells.ts'
import { consequenceOf, consequenceText } from './consequence.ts'
import HintLine from './HintLine.vue'

/** Links a command that worked to the finding that it led to. The sidebar's count supplies the findings. */
const props = defineProps<{ command: CommandSummary }>()
const hints = useHints()
const evidence = useEvidence()
const navigation = useNavigation()
const images = useImages()
const shells = useShells()
const isGone = ref(false)

const problem = computed(() =>
  isGone.value ? undefined : consequenceOf(props.command, countedProblems.value, evidence.writes),
)
const isRepeat = useNotice('consequence', () =>
  problem.value ? [{ commandId: props.command.id, findingId: problem.value.id }] : [],
)
/** A missing image has a notice of its own, and this line must not take its place once that is dismissed. */
const isMissingImage = computed(() => {
  const { image, remedy } = problem.value?.diagnosis ?? {}
  return Boolean(image && remedy && images.missingFor(image))
})
// A finding can take a while, so the line stays for the first command after it has appeared.
watch(
  () => shells.lastRun,
  () => (isGone.value ||= problem.value !== undefined),
)
</script>

<template>
  <HintLine
    v-if="problem && !hints.current && !isRepeat && !isMissingImage"
    class="consequence"
    :text="consequenceText(command, problem)"
    @dismiss="isGone = true"
  >
    <template #mark><Stethoscope :size="14" /></template>
    <button class="link" @click="navigation.go('problems')">Open Problems</button>
  </HintLine>
</template>

<style scoped>
.link {
  color: var(--accent);
}
.link:hover {
  text-decoration: underline;
}
</style>

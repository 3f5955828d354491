<script setup lang="ts">
import { Stethoscope } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { countedProblems } from '../../objects/diagnosis/counted-problems.ts'
import { useEvidence } from '../../shared/stores/evidence.ts'
import { useHints } from '../../shared/stores/hints.ts'
import { useImages } from '../../shared/stores/images.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { consequenceOf, consequenceText } from './consequence.ts'
import HintLine from './HintLine.vue'

/** Links a command that worked to the finding that it led to. The sidebar's count supplies the findings. */
const props = defineProps<{ command: CommandSummary }>()
const hints = useHints()
const evidence = useEvidence()
const navigation = useNavigation()
const images = useImages()
const subject = useSubject()
const terminals = useTerminals()
const isGone = ref(false)

const problem = computed(() =>
  isGone.value ? undefined : consequenceOf(props.command, countedProblems.value, evidence.writes),
)
/** One mistake gives one notice: Problems, the story's caption or the missing image's notice may have it already. */
const isTold = computed(() => {
  const { image, remedy } = problem.value?.diagnosis ?? {}
  if (image && remedy && images.missingFor(image)) return true
  if (terminals.maximised) return false
  if (navigation.place.view === 'problems') return true
  const { command, story } = subject.offered
  return subject.hasView && command?.id === props.command.id && Boolean(story?.outcome.problem)
})
// A finding can take a while, so the line stays for the first command after it has appeared.
watch(
  () => terminals.lastLine,
  () => (isGone.value ||= problem.value !== undefined),
)
</script>

<template>
  <HintLine
    v-if="problem && !hints.current && !isTold"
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

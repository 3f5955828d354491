<script setup lang="ts">
import { computed } from 'vue'
import { formatYaml } from '../../../main/api/machinery/codec/yaml-format.ts'
import type { RehearsalFix, RunFigures } from '../../../preload/contract/rehearsal.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import { counted, countText } from '../../../main/text/number.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { useToasts } from '../../shared/stores/toasts.ts'

const props = defineProps<{ fix: RehearsalFix }>()
const lab = useLab()
const navigation = useNavigation()
const toasts = useToasts()

const text = computed(() =>
  props.fix.patches
    .map(({ action, target: { kind, namespace, name }, body }) => {
      const patch = buildCommand('kubectl patch', [kind.toLowerCase(), name], { '-n': namespace })
      return `# ${action === 'create' ? 'kubectl apply -f' : `${patch} --patch-file`} FILE\n${formatYaml(body)}`
    })
    .join('---\n'),
)
const figures = ({ affectedRuns, runs, lost }: RunFigures): string =>
  `${affectedRuns === 0 ? 'no run' : `${affectedRuns} of ${counted(runs, 'run')}`} affected${props.fix.before.lost > 0 ? `, ${countText(lost)} lost` : ''}`

const copy = (): void => toasts.copy(text.value, 'The patch is on the clipboard.')

async function edit(): Promise<void> {
  const { draftFix } = await import('./fix.ts')
  const keys = await draftFix(props.fix, lab.state?.name ?? '')
  if (keys.length > 1) toasts.note(`The fix is in ${keys.length} drafts`, 'Review and apply each of them.')
  navigation.go('editor', 'draft', keys[0]!)
}
</script>

<template>
  <section class="fix" aria-label="Patch that helped">
    <div class="heading">
      <h3>{{ fix.title }}</h3>
      <button class="button" @click="copy">Copy patch</button>
      <button class="button" @click="edit().catch(reportFailure('The patch was not opened'))">Open in Editor</button>
    </div>
    <p class="second">Without it: {{ figures(fix.before) }}. With it: {{ figures(fix.after) }}.</p>
    <p v-for="risk in fix.risks" :key="risk"><strong>Not tested:</strong> {{ risk }}</p>
    <pre class="fact selectable" tabindex="0">{{ text }}</pre>
  </section>
</template>

<style scoped>
.fix {
  display: grid;
  align-content: start;
  gap: var(--space-1);
}
.heading {
  display: flex;
  align-items: start;
  gap: var(--space-1);
}
h3 {
  flex: 1;
  font-size: var(--size-text);
  font-weight: 600;
}
pre {
  margin: 0;
  padding: var(--space-2);
  border-radius: var(--radius);
  background: var(--depth-0);
  overflow-x: auto;
}
</style>

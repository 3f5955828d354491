<script setup lang="ts">
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui'
import { ref } from 'vue'
import { learnerNameMax, resultFormats, type ResultFormat } from '../../../preload/contract/results.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { saveFile } from '../../shell/files/save.ts'

const toasts = useToasts()
const open = ref(false)
const learner = ref('')

async function save(format: ResultFormat): Promise<void> {
  try {
    const { text, warnings } = await call('results.export', { format, learner: learner.value })
    const name = ['orrery-results', ...(learner.value.slice(0, 60).match(/[\p{L}\p{M}\p{N}]+/gu) ?? [])].join('-')
    const type = { name: format.toUpperCase(), extensions: [format] }
    const file = await saveFile(text, {
      title: 'Export results',
      fileName: `${name}.${format}`,
      type,
      isPrivate: false,
    })
    if (file === null) return
    open.value = false
    toasts.note('Exported the results', file)
    if (warnings.length > 0) toasts.failure('Some results were left out', warnings.join('\n'))
  } catch (error) {
    toasts.failure('The results were not exported', error)
  }
}
</script>

<template>
  <PopoverRoot v-model:open="open">
    <PopoverTrigger class="button">Export results</PopoverTrigger>
    <PopoverPortal>
      <PopoverContent class="export-results" align="end" :side-offset="6" :collision-padding="8">
        <p class="second">Your lesson progress, incident scores and exam results, in one file.</p>
        <label>
          <span class="label">Your name (optional)</span>
          <input v-model="learner" class="field" :maxlength="learnerNameMax" autocomplete="off" />
        </label>
        <div>
          <button v-for="format in resultFormats" :key="format" class="button" @click="save(format)">
            Save as {{ format.toUpperCase() }}
          </button>
        </div>
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>

<style>
.export-results {
  z-index: 30;
  display: grid;
  gap: var(--space-3);
  width: 280px;
  padding: var(--space-3);
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius-large);
  background: var(--depth-2);
  box-shadow: var(--shadow-float);
}
.export-results label {
  display: grid;
  gap: var(--space-1);
}
.export-results > div {
  display: grid;
  grid-auto-flow: column;
  gap: var(--space-2);
}
</style>

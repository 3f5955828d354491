<script setup lang="ts">
import { useActiveElement } from '@vueuse/core'
import type { Terminal } from '@xterm/xterm'
import { computed } from 'vue'
import { useShells } from '../../../shared/stores/shells.ts'
import ChoiceList from './ChoiceList.vue'
import GreySuggestion from './GreySuggestion.vue'

/** Draws what the shell's line editor holds beside the line, while keys go to that line. */
const props = defineProps<{ terminal: Terminal; sessionId: string }>()
const shells = useShells()
const focused = useActiveElement()
const line = computed(() => {
  const edited = shells.prompts.get(props.sessionId)?.line
  return (edited?.list || edited?.suggestion) && focused.value === props.terminal.textarea ? edited : undefined
})
</script>

<template>
  <ChoiceList v-if="line?.list" :terminal="terminal" :line="line" :list="line.list" />
  <GreySuggestion v-else-if="line?.suggestion" :terminal="terminal" :typed="line.text" :text="line.suggestion" />
</template>

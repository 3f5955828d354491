<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { useBranches } from '../../shared/stores/branches.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { rehearseMenu } from '../../shared/stores/rehearsal.ts'

const AssistantDialog = defineAsyncComponent(() => import('../assistant/AssistantDialog.vue'))
const BranchDialog = defineAsyncComponent(() => import('../../experiments/branch/BranchDialog.vue'))
const CommandPalette = defineAsyncComponent(() => import('./CommandPalette.vue'))
const LabsDialog = defineAsyncComponent(() => import('../labs/LabsDialog.vue'))
const ConnectDialog = defineAsyncComponent(() => import('../remote/ConnectDialog.vue'))
const TrafficDialog = defineAsyncComponent(() => import('../../experiments/traffic/TrafficDialog.vue'))
const RehearseDialog = defineAsyncComponent(() => import('../../experiments/rehearsal/RehearseDialog.vue'))
const RehearseMenu = defineAsyncComponent(() => import('../../experiments/rehearsal/RehearseMenu.vue'))
const BreakpointDialog = defineAsyncComponent(() => import('../../dashboards/debugger/BreakpointDialog.vue'))
const GlossaryTip = defineAsyncComponent(() => import('../glossary/GlossaryTip.vue'))
const NotesDialog = defineAsyncComponent(() => import('./NotesDialog.vue'))
const ShortcutList = defineAsyncComponent(() => import('./ShortcutList.vue'))

/** What opens over the window. Each loads at its first use. */
defineProps<{ isSettled: boolean }>()
const branches = useBranches()
</script>

<template>
  <GlossaryTip v-if="isSettled" />
  <CommandPalette v-if="overlay === 'palette'" @close="overlay = undefined" />
  <LabsDialog v-if="overlay === 'labs'" @close="overlay = undefined" />
  <ConnectDialog v-if="overlay === 'connect'" />
  <TrafficDialog v-if="overlay === 'traffic'" />
  <RehearseDialog v-if="overlay === 'rehearse'" />
  <RehearseMenu v-if="rehearseMenu" :key="`${rehearseMenu.x},${rehearseMenu.y}`" v-bind="rehearseMenu" />
  <BreakpointDialog v-if="overlay === 'breakpoints'" />
  <AssistantDialog v-if="overlay === 'assistant'" />
  <NotesDialog v-if="overlay === 'notes'" @close="overlay = undefined" />
  <ShortcutList v-if="overlay === 'shortcuts'" @close="overlay = undefined" />
  <BranchDialog v-if="branches.dialog" :key="branches.dialog.type" :dialog="branches.dialog" />
</template>

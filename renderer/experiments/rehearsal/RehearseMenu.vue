<script setup lang="ts">
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui'
import { computed } from 'vue'
import type { RehearsalTarget } from '../../../preload/contract/rehearsal-window.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { openRehearseDialog, rehearseMenu, targetText } from '../../shared/stores/rehearsal.ts'

/** The context menu of workloads, releases and namespaces. */
const props = defineProps<{ x: number; y: number; target: RehearsalTarget }>()
const opener = document.activeElement
const targets = computed((): RehearsalTarget[] =>
  props.target.type === 'namespace'
    ? [props.target]
    : [props.target, { type: 'namespace', namespace: props.target.namespace }],
)

function restoreFocus(): void {
  if (!overlay.value && opener instanceof HTMLElement) opener.focus()
}
</script>

<template>
  <DropdownMenuRoot open :modal="false" @update:open="rehearseMenu = undefined">
    <DropdownMenuTrigger class="anchor" :style="{ left: `${x}px`, top: `${y}px` }" aria-label="Actions" tabindex="-1" />
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="dropdown-menu"
        align="start"
        :collision-padding="8"
        @close-auto-focus.prevent="restoreFocus"
      >
        <DropdownMenuItem v-for="each in targets" :key="each.type" @select="openRehearseDialog(each)">
          Rehearse {{ targetText(each) }}…
        </DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>

<style scoped>
.anchor {
  position: fixed;
}
</style>

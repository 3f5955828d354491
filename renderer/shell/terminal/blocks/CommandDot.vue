<script setup lang="ts">
import { computed } from 'vue'
import ActionMenu from '../../../shared/design/ActionMenu.vue'
import type { MenuAction } from '../../../shared/design/menu-action.ts'
import StateMark from '../../../shared/design/StateMark.vue'
import type { Block } from './blocks.ts'
import { markOf, statusText } from './status.ts'

/** A command's state in the terminal's margin, and its menu. `rows` counts those of its rows that are in sight. */
const props = defineProps<{ block: Block; rows: number; actions: readonly MenuAction[] }>()
const status = computed(() => statusText(props.block))
</script>

<template>
  <div class="command-dot" :style="{ '--rows': rows }">
    <ActionMenu
      class="dot"
      align="start"
      tabindex="-1"
      :data-block="block.id"
      :data-state-of-command="block.state"
      :title="status"
      :aria-label="`${block.text}: ${status}`"
      :description="status"
      :groups="[actions]"
    >
      <StateMark :mark="markOf(block)" :size="block.state === 'succeeded' ? 9 : 12" />
    </ActionMenu>
  </div>
</template>

<style scoped>
.command-dot {
  position: absolute;
  right: calc(100% + 2px);
}
.command-dot :deep(.dot) {
  display: grid;
  place-items: center;
  width: 18px;
  height: var(--row-height);
  border-radius: 4px;
  outline-offset: -1px;
}
.command-dot :deep(.dot:is(:hover, [aria-expanded='true'])) {
  background: var(--depth-hover);
}
/* A line down the margin shows which output is this command's. */
.command-dot:has(:hover, :focus-visible, [aria-expanded='true'])::after {
  position: absolute;
  top: 100%;
  left: 8px;
  width: 2px;
  height: calc((var(--rows) - 1) * var(--row-height));
  border-radius: 1px;
  background: var(--text-third);
  content: '';
  pointer-events: none;
}
</style>

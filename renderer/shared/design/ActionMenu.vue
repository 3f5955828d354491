<script setup lang="ts">
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuLabel,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuSeparator,
  DropdownMenuTrigger,
} from 'reka-ui'
import { useTemplateRef, type ComponentPublicInstance } from 'vue'
import type { MenuAction } from './menu-action.ts'

/** A button, which gets the attributes and the slot, and its menu. A line parts the groups. */
defineOptions({ inheritAttrs: false })
defineProps<{
  groups: readonly (readonly MenuAction[])[]
  /** One for each group that has actions. */
  headings?: readonly string[]
  align?: 'start'
  description?: string
}>()
defineEmits<{ toggle: [isOpen: boolean] }>()
const trigger = useTemplateRef<ComponentPublicInstance>('trigger')
let chosen: MenuAction | undefined
const choose = (action: MenuAction): void => void (chosen = action)

/** An open menu holds the focus, so an action that moves it runs only now. */
function onClosed(event: Event): void {
  if (!chosen) return
  event.preventDefault()
  const [action, button] = [chosen, trigger.value?.$el as HTMLElement | undefined]
  chosen = undefined
  button?.focus()
  action.run()
}
</script>

<template>
  <DropdownMenuRoot :modal="false" @update:open="$emit('toggle', $event)">
    <DropdownMenuTrigger ref="trigger" v-bind="$attrs"><slot /></DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="dropdown-menu action-menu"
        :align="align ?? 'end'"
        :side-offset="4"
        :collision-padding="8"
        @close-auto-focus="onClosed"
      >
        <DropdownMenuLabel v-if="description" class="description second">{{ description }}</DropdownMenuLabel>
        <template v-for="(group, index) in groups.filter(({ length }) => length > 0)" :key="index">
          <DropdownMenuSeparator v-if="index > 0" />
          <DropdownMenuLabel v-if="headings" class="group-heading">{{ headings[index] }}</DropdownMenuLabel>
          <DropdownMenuItem
            v-for="(action, at) in group"
            :key="at"
            :disabled="action.disabled"
            :aria-label="action.title"
            :aria-description="action.command ?? action.note"
            @select="choose(action)"
          >
            <span class="words">
              <span :class="{ danger: action.danger }">{{ action.title }}</span>
              <code v-if="action.command" class="fact third">{{ action.command }}</code>
            </span>
            <span v-if="action.note" class="second note">{{ action.note }}</span>
          </DropdownMenuItem>
        </template>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>

<style>
.action-menu {
  max-width: min(620px, 90vw);
  max-height: var(--reka-dropdown-menu-content-available-height);
  overflow: auto;
  overflow-wrap: anywhere;
}
.action-menu .words {
  display: grid;
}
.action-menu .danger {
  color: var(--danger);
}
.action-menu .note {
  flex: none;
  padding-left: var(--space-5);
}
.action-menu .group-heading {
  padding: var(--space-1) var(--space-2);
  font-weight: 600;
}
.action-menu .description {
  max-width: 320px;
  padding: var(--space-1) var(--space-2) var(--space-2);
}
</style>

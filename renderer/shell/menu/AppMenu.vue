<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuSeparator,
  DropdownMenuSub,
  DropdownMenuSubContent,
  DropdownMenuSubTrigger,
} from 'reka-ui'
import { computed, nextTick } from 'vue'
import { menus, type CommandId } from '../../../preload/contract/app-commands.ts'
import { useAppCommands } from '../../shared/stores/app-commands.ts'
import CommandItem from './CommandItem.vue'

const props = defineProps<{ anchor: HTMLElement }>()
const emit = defineEmits<{ close: [] }>()
const commands = useAppCommands()
const focusedBefore = document.activeElement as HTMLElement | null
// Read once, because the menu takes away the focus and the selection that some commands depend on.
const enabled = new Set(Object.values(menus).flat(2).filter(commands.isEnabled))
const shown = computed(() =>
  Object.entries(menus).map(([title, sections]) => ({
    title,
    sections: sections.map((ids) => ids.filter(commands.exists)).filter((ids) => ids.length > 0),
  })),
)

/** A command runs with the focus where it was. */
async function close(id?: CommandId): Promise<void> {
  emit('close')
  await nextTick()
  if (document.activeElement === document.body) focusedBefore?.focus()
  if (id) commands.run(id)
}

/** The button closes the menu itself. */
function onOutside(event: Event): void {
  if (props.anchor.contains(event.target as Node)) event.preventDefault()
}
</script>

<template>
  <DropdownMenuRoot :modal="false" open @update:open="close()">
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="dropdown-menu app-menu"
        aria-label="Menu"
        :aria-labelledby="undefined"
        :reference="anchor"
        align="start"
        loop
        :side-offset="6"
        @interact-outside="onOutside"
        @close-auto-focus.prevent
      >
        <DropdownMenuSub v-for="{ title, sections } in shown" :key="title">
          <DropdownMenuSubTrigger>{{ title }}<ChevronRight :size="14" aria-hidden="true" /></DropdownMenuSubTrigger>
          <DropdownMenuPortal>
            <DropdownMenuSubContent
              class="dropdown-menu"
              loop
              :side-offset="4"
              :align-offset="-5"
              :collision-padding="8"
            >
              <template v-for="(ids, index) in sections" :key="index">
                <DropdownMenuSeparator v-if="index > 0" />
                <DropdownMenuItem v-for="id in ids" :key="id" :disabled="!enabled.has(id)" @select.prevent="close(id)">
                  <CommandItem :id="id" />
                </DropdownMenuItem>
              </template>
            </DropdownMenuSubContent>
          </DropdownMenuPortal>
        </DropdownMenuSub>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>

<style>
.dropdown-menu.app-menu {
  min-width: 140px;
}
.app-menu [data-state='open'] {
  background: var(--depth-chosen);
}
</style>

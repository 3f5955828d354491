<script setup lang="ts">
import { X } from '@lucide/vue'
import {
  DialogClose,
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
} from 'reka-ui'
import { appCommands, commandGroups, commandIds, groupOf } from '../../../preload/contract/app-commands.ts'
import { commandKeyText, isMac, keyText, shownKeysOf } from '../../shared/design/keys.ts'
import { useAppCommands } from '../../shared/stores/app-commands.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import './sheet.css'

const emit = defineEmits<{ close: [] }>()
const commands = useAppCommands()
const ids = commandIds.filter((id) => commands.exists(id) && shownKeysOf(id).length > 0)
// The longest group comes last, which balances the columns.
const { go, ...others } = commandGroups
const groups = [...Object.values(others), go]
  .map((name) => ({ name, ids: ids.filter((id) => groupOf(id) === name) }))
  .filter((group) => group.ids.length > 0)
</script>

<template>
  <DialogRoot open @update:open="(open) => !open && emit('close')">
    <DialogPortal>
      <DialogOverlay class="shade" />
      <DialogContent class="dialog sheet shortcuts">
        <header>
          <DialogTitle as="h1">Keyboard shortcuts</DialogTitle>
          <DialogClose class="icon-button" aria-label="Close"><X :size="16" /></DialogClose>
        </header>
        <DialogDescription class="visually-hidden">All keyboard shortcuts</DialogDescription>
        <p v-if="isOffered('terminal.open')" class="second">
          What you type goes to the terminal. Single keys are shortcuts after
          <kbd>{{ commandKeyText('terminal.leave') }}</kbd> or <kbd>Tab</kbd>, until your next click.
          <template v-if="!isMac">In the terminal, Ctrl with a letter goes to the shell.</template>
          <template v-if="!isMac && !hostHas('nativeWindow')">
            The browser keeps Ctrl+W, Ctrl+T and Ctrl+N, so cut a word with Alt+Backspace.
          </template>
        </p>
        <div class="groups">
          <section v-for="group in groups" :key="group.name">
            <h2 class="third">{{ group.name }}</h2>
            <dl>
              <div v-for="id in group.ids" :key="id">
                <dt>{{ appCommands[id].title }}</dt>
                <dd>
                  <template v-for="(keys, index) in shownKeysOf(id)" :key="keys"
                    ><span v-if="index > 0" class="third"> or </span><kbd>{{ keyText(keys) }}</kbd></template
                  >
                </dd>
              </div>
            </dl>
          </section>
        </div>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style>
.sheet.shortcuts {
  --top: 6vh;
}
.sheet.shortcuts > p {
  margin: var(--space-1) 0 var(--space-2);
}
.sheet .groups {
  columns: 2;
  column-gap: 40px;
}
.sheet section {
  break-inside: avoid;
  margin-top: var(--space-3);
}
.sheet h2 {
  margin-bottom: 4px;
}
.sheet dl > div {
  display: flex;
  justify-content: space-between;
  gap: 12px;
  padding: 3px 0;
}
.sheet dd {
  white-space: nowrap;
}
</style>

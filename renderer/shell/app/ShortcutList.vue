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
import { keyText, leaveTerminalKeys } from '../../shared/design/keys.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { localKeys, windowShortcuts } from './shortcuts.ts'
import './sheet.css'

const emit = defineEmits<{ close: [] }>()
const lab = useLab()
const all = [...windowShortcuts(), ...localKeys]
// The longest group comes last, which balances the columns.
const names = [...new Set(all.map(({ group }) => group))].sort((a, b) => Number(a === 'Go to') - Number(b === 'Go to'))
const groups = names.map((name) => ({
  name,
  shortcuts: all.filter((shortcut) => shortcut.group === name),
}))
</script>

<template>
  <DialogRoot open @update:open="(open) => !open && emit('close')">
    <DialogPortal>
      <DialogOverlay class="shade" />
      <DialogContent class="sheet shortcuts">
        <header>
          <DialogTitle as="h1">Keys</DialogTitle>
          <DialogClose class="icon-button" aria-label="Close"><X :size="16" /></DialogClose>
        </header>
        <DialogDescription class="visually-hidden">All keyboard shortcuts</DialogDescription>
        <p v-if="lab.can('terminal')" class="second">
          What you type goes to the terminal. Single keys are shortcuts after
          <kbd>{{ keyText(leaveTerminalKeys).join('+') }}</kbd> or <kbd>Tab</kbd>, until your next click.
        </p>
        <div class="groups">
          <section v-for="group in groups" :key="group.name">
            <h2 class="third">{{ group.name }}</h2>
            <dl>
              <div v-for="shortcut in group.shortcuts" :key="shortcut.keys">
                <dt>{{ shortcut.description }}</dt>
                <dd>
                  <template v-for="(part, index) in keyText(shortcut.keys)" :key="index"
                    ><span v-if="part === 'then'" class="third"> then </span><kbd v-else>{{ part }}</kbd></template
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
  top: 6vh;
  max-height: 88vh;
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
  font-size: var(--size-2);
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
.sheet kbd + kbd {
  margin-left: 3px;
}
</style>

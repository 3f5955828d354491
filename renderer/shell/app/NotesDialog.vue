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
import { computed } from 'vue'
import { counted } from '../../../main/text/number.ts'
import { clockText, dateText } from '../../../main/text/time.ts'
import { hashOf } from '../../shared/stores/navigation.ts'
import { useNotes } from '../../shared/stores/notes.ts'
import SettingWarnings from './SettingWarnings.vue'
import './sheet.css'

/** Lists the lab's "not simulated" notes, newest first. A repeat does not move its row. */
const emit = defineEmits<{ close: [] }>()
const notes = useNotes()
const entries = computed(() => [...notes.entries].reverse())
const linkTo = (manual: string): string => hashOf({ view: 'manual', path: manual.replace('.md', '').split('#') })
</script>

<template>
  <DialogRoot open @update:open="(open) => !open && emit('close')">
    <DialogPortal>
      <DialogOverlay class="shade" />
      <DialogContent class="dialog sheet">
        <header>
          <DialogTitle as="h1">Not simulated</DialogTitle>
          <DialogClose class="icon-button" aria-label="Close"><X :size="16" /></DialogClose>
        </header>
        <DialogDescription class="second">
          {{
            notes.count > 0
              ? 'This lab has used these features. A real cluster would behave differently.'
              : 'This lab has recorded no notes. Some limits of the simulation record none.'
          }}
          <a :href="linkTo('differences.md')" @click="emit('close')">All differences from Kubernetes</a>
        </DialogDescription>
        <SettingWarnings />
        <ul v-if="entries.length > 0" aria-label="Features that are not simulated">
          <li v-for="entry in entries" :key="`${entry.feature} ${entry.instead}`">
            <div class="note selectable">
              <p class="fact">{{ entry.feature }}</p>
              <p class="second">{{ entry.instead }}</p>
              <p class="third">{{ entry.places.join(' · ') }}{{ entry.morePlaces ? ' and elsewhere' : '' }}</p>
            </div>
            <div class="uses">
              <a :href="linkTo(entry.manual)" :aria-label="`Manual: ${entry.feature}`" @click="emit('close')">Manual</a>
              <p class="third" :title="`Last used ${dateText(entry.lastAt)}, virtual time`">
                {{ counted(entry.count, 'use') }} · {{ clockText(entry.lastAt, 0) }}
              </p>
            </div>
          </li>
        </ul>
        <p v-if="notes.dropped > 0" class="second">
          The list is full: {{ counted(notes.dropped, 'use') }} of other features not shown.
        </p>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
ul {
  margin: var(--space-3) 0 0;
  padding: 0;
  list-style: none;
}
li {
  display: flex;
  gap: var(--space-4);
  padding: var(--space-2) 0;
  border-top: 1px solid var(--hairline);
}
a {
  color: var(--accent-text);
  text-decoration: underline;
}
.note {
  flex: 1;
  min-width: 0;
  overflow-wrap: anywhere;
}
.uses {
  flex: none;
  font-variant-numeric: tabular-nums;
  text-align: right;
}
</style>

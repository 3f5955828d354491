<script setup lang="ts">
import { ref, shallowRef, useTemplateRef, watch, watchEffect } from 'vue'
import { bytesText } from '../../../main/text/number.ts'
import type { LabSummary } from '../../../preload/contract/lab.ts'
import { asSentence } from '../../../preload/contract/letter-case.ts'
import { trashLimits, type TrashEntry, type TrashList } from '../../../preload/contract/trash.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { askFirst, waysBack } from '../../shared/stores/confirmation.ts'
import { bringBack } from '../../shared/stores/undo.ts'
import { momentText, wantsRecentlyDeleted } from './labs.ts'

const props = defineProps<{ labs: readonly LabSummary[]; run: (change: () => Promise<unknown>) => Promise<boolean> }>()
const root = useTemplateRef('root')
const list = shallowRef<TrashList>()
const error = ref('')

async function refresh(): Promise<void> {
  try {
    list.value = await call('trash.list', null)
    error.value = ''
  } catch (failure) {
    error.value = asSentence((failure as Error).message)
  }
}

// The dialog reloads its labs periodically, and after each change.
watch(() => props.labs, refresh)
watchEffect(
  () => {
    if (!wantsRecentlyDeleted.value || !(list.value ?? error.value)) return
    wantsRecentlyDeleted.value = false
    root.value?.focus()
  },
  { flush: 'post' },
)

async function restore({ id, kind, title }: TrashEntry): Promise<void> {
  const question = {
    title: 'Bring back this state?',
    action: 'Bring back',
    text: `${title}. This replaces the lab’s present state, and restarts the lab if it is running.`,
    wayBack: `The present state moves to Recently deleted, for ${trashLimits.days} days.`,
  }
  if (kind !== 'lab-state' || (await askFirst(question))) await props.run(() => bringBack([id]))
}

async function erase({ id, title, bytes }: TrashEntry): Promise<void> {
  const confirmed = await askFirst({
    title: 'Erase it permanently?',
    action: 'Erase',
    text: `${title}. Erasing it frees ${bytesText(bytes)}.`,
    wayBack: waysBack.none,
  })
  if (confirmed) await props.run(() => confirmed.call('trash.erase', { id }))
}
</script>

<template>
  <section ref="root" aria-label="Recently deleted" tabindex="-1">
    <h2>Recently deleted</h2>
    <p v-if="error" class="problem selectable" role="alert">{{ error }}</p>
    <template v-else-if="list">
      <p class="second">
        What you delete, reset or replace stays here for {{ trashLimits.days }} days.
        {{
          list.entries.length > 0
            ? `Above ${bytesText(list.bytesMax)}, the oldest entries go sooner.`
            : 'Nothing is here now.'
        }}
      </p>
      <div v-for="entry in list.entries" :key="entry.id" class="entry" role="group" :aria-label="entry.title">
        <p>
          {{ entry.title }}
          <small class="second">
            Deleted {{ momentText(entry.deletedAt) }} · expires {{ momentText(entry.expiresAt) }} ·
            {{ bytesText(entry.bytes) }}
          </small>
          <small v-if="entry.problem" class="problem selectable">{{ asSentence(entry.problem) }}</small>
        </p>
        <button class="button" :disabled="entry.problem !== undefined" @click="restore(entry)">Bring back</button>
        <button class="button" @click="erase(entry)">Erase…</button>
      </div>
      <p v-for="entry in list.dropped" :key="entry.id" class="entry second">
        {{ entry.title }} was erased early, to stay within the size limit.
      </p>
    </template>
  </section>
</template>

<style scoped>
section {
  display: grid;
  gap: var(--space-2);
  margin-top: var(--space-4);
  outline: none !important;
  overflow-wrap: anywhere;
}
h2 {
  font-size: var(--size-text);
  font-weight: 600;
}
.entry {
  display: flex;
  align-items: center;
  gap: 6px;
  padding-top: var(--space-2);
  border-top: 1px solid var(--hairline);
}
.entry p {
  flex: 1;
}
small {
  display: block;
}
</style>

<script setup lang="ts">
import { CircleDot, Hand } from '@lucide/vue'
import { computed } from 'vue'
import { counted, countText } from '../../../main/text/number.ts'
import { ageText } from '../../../main/text/time.ts'
import ActionMenu from '../../shared/design/ActionMenu.vue'
import { useDebugger } from '../../shared/stores/debugger.ts'

/** The top bar's reminder of holds, watch delays and breakpoints. */
const debug = useDebugger()
const entries = computed(() => [
  ...debug.present.holds.map(({ target, length }) => ({ target, text: `held, ${countText(length)} waiting` })),
  ...debug.present.delays.map(({ target, delayMs }) => ({ target, text: `watch delayed by ${ageText(delayMs)}` })),
])
const summary = computed(() => {
  const { holds, delays } = debug.present
  return [holds.length && `${holds.length} held`, delays.length && `${delays.length} delayed`]
    .filter(Boolean)
    .join(', ')
})
</script>

<template>
  <div v-if="entries.length > 0" class="holds" role="group" aria-label="Holds">
    <ActionMenu
      class="summary"
      align="start"
      :title="entries.map(({ target }) => target.title).join(', ')"
      :groups="[
        entries.map(({ target, text }) => ({ title: target.title, note: text, run: () => debug.show(target) })),
      ]"
      ><Hand :size="13" />{{ summary }}</ActionMenu
    >
    <button class="release" @click="debug.releaseAll()">Release all</button>
  </div>
  <button
    v-if="debug.present.breakpoints.length > 0"
    class="button breakpoints"
    aria-haspopup="dialog"
    :aria-label="counted(debug.present.breakpoints.length, 'breakpoint')"
    :title="debug.present.breakpoints.map(({ title }) => `Pauses when ${title}`).join('\n')"
    @click="debug.editBreakpoints()"
  >
    <CircleDot :size="13" />{{ debug.present.breakpoints.length }}
  </button>
</template>

<style scoped>
.holds {
  display: flex;
  flex: none;
  border: 1px solid var(--held);
  border-radius: var(--radius);
  background: var(--held-quiet);
  white-space: nowrap;
}
.holds :deep(button) {
  display: flex;
  align-items: center;
  gap: 5px;
  height: 26px;
  padding: 0 var(--space-2);
}
.holds :deep(.summary) {
  border-radius: 4px 0 0 4px;
  background: var(--held);
  color: var(--depth-1);
  font-weight: 600;
}
.release:hover {
  text-decoration: underline;
}
.breakpoints {
  border-color: var(--held);
  color: var(--held);
}
</style>

<script setup lang="ts">
import { Ellipsis, Orbit, SquareTerminal, Zap } from '@lucide/vue'
import { computed } from 'vue'
import { commandText } from '../../../main/explain/story/share/command-text.ts'
import { countText } from '../../../main/text/number.ts'
import { clockText } from '../../../main/text/time.ts'
import ActionMenu from '../../shared/design/ActionMenu.vue'
import type { MenuAction } from '../../shared/design/menu-action.ts'
import { objectOf } from '../../shared/stores/story.ts'
import { isRead, type Entry } from './entries.ts'

const props = defineProps<{
  entry: Entry
  actions: readonly MenuAction[]
  /** Tab reaches only one row, and the arrow keys the others. */
  isTabStop: boolean
}>()
defineEmits<{ open: []; menu: [isOpen: boolean] }>()
const icons = { command: SquareTerminal, fault: Zap, cluster: Orbit } as const

const facts = computed(() => {
  const { by, story, happening, count, firstAt } = props.entry
  const about = happening && happening.type !== 'elected' ? objectOf(happening.workload) : undefined
  return [
    about && `${about.kind}${about.namespace && ` in ${about.namespace}`}`,
    count > 1 && `${countText(count)} times since ${clockText(firstAt).slice(0, 5)}`,
    by === 'command' && story?.failed && 'failed',
  ].filter((fact) => typeof fact === 'string')
})
/** A command that is shown as typed has its variables' values here. */
const tooltip = computed(() => {
  const { text, story } = props.entry
  return story?.typed === text ? `${text}\nRan as: ${commandText(story)}` : text
})
const isMuted = computed(() => props.entry.story && isRead(props.entry.story))
</script>

<template>
  <li :class="entry.by" :data-entry="entry.key">
    <button class="open" :tabindex="isTabStop ? 0 : -1" :title="tooltip" @click="$emit('open')">
      <component :is="icons[entry.by]" :size="15" :stroke-width="1.75" aria-hidden="true" />
      <span class="text" :class="{ fact: entry.by === 'command', second: isMuted }">{{ entry.text }}</span>
      <span class="facts second">
        {{ clockText(entry.time) }} · <b>{{ entry.by === 'cluster' ? 'Cluster' : 'You' }}</b>
        <template v-for="fact in facts" :key="fact"> · {{ fact }}</template>
      </span>
    </button>
    <ActionMenu
      class="icon-button"
      :groups="[actions]"
      :tabindex="isTabStop ? 0 : -1"
      :aria-label="`Actions for ${entry.text}`"
      title="Actions"
      @toggle="$emit('menu', $event)"
    >
      <Ellipsis :size="15" />
    </ActionMenu>
  </li>
</template>

<style scoped>
li {
  display: flex;
  align-items: start;
  border-radius: var(--radius);
}
li:hover {
  background: var(--depth-hover);
}
.open {
  display: grid;
  flex: 1;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 0 var(--space-2);
  min-width: 0;
  padding: 5px 0 5px var(--space-2);
  border-radius: var(--radius);
  outline-offset: -2px;
  text-align: left;
}
.open svg {
  margin-top: 2px;
  color: var(--traffic-user);
}
.cluster .open svg {
  color: var(--text-second);
}
.text {
  display: -webkit-box;
  overflow: hidden;
  overflow-wrap: anywhere;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 3;
}
.facts {
  grid-column: 2;
  font-variant-numeric: tabular-nums;
  overflow-wrap: anywhere;
}
b {
  font-weight: 600;
}
li > :deep(.icon-button) {
  flex: none;
  outline-offset: -2px;
}
</style>

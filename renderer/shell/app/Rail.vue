<script setup lang="ts">
import { ChevronDown, ChevronRight, PanelLeftClose, PanelLeftOpen } from '@lucide/vue'
import { computed, onScopeDispose, ref, watch } from 'vue'
import { provideCommands } from '../../shared/stores/app-commands.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import RailEntry from './RailEntry.vue'
import { sidebarOf } from './sidebar.ts'
import { availableViews } from './views.ts'

const props = defineProps<{
  current: string
  countsProblems: boolean
  /** In a window up to this wide, in px, the sidebar gives way to the view until the user expands it. */
  yieldsUpTo?: number
}>()
const settings = useSettings()
const terminals = useTerminals()
/** No view is highlighted while the maximised terminal covers it. */
const shown = computed(() => (terminals.maximised ? undefined : props.current))
const sidebar = computed(() => sidebarOf(availableViews()))
const width = ref(innerWidth)
const onResize = (): void => void (width.value = innerWidth)
addEventListener('resize', onResize)
onScopeDispose(() => removeEventListener('resize', onResize))
const isKeptOpen = ref(false)
const isOpen = computed(() => settings.railOpen && (isKeptOpen.value || width.value > (props.yieldsUpTo ?? 0)))
function toggle(): void {
  const opens = !isOpen.value
  isKeptOpen.value = opens
  settings.railOpen = opens
}
provideCommands({ 'view.sidebar': { run: toggle } })
const toolsOpen = ref(false)
watch(
  () => sidebar.value.tools.find(({ name }) => name === props.current),
  (tool) => (toolsOpen.value ||= tool !== undefined),
  { immediate: true },
)
</script>

<template>
  <nav class="rail" :class="{ folded: !isOpen }" aria-label="Views">
    <template v-for="{ title, rows } in sidebar.groups" :key="title">
      <p v-if="title" class="heading label" aria-hidden="true">{{ isOpen ? title : '' }}</p>
      <ul :aria-label="title || undefined">
        <li v-for="row in rows" :key="row[0]!.name">
          <RailEntry
            v-for="(view, index) in row"
            :key="view.name"
            :view="view"
            :current="shown"
            :shape="!isOpen ? 'icon' : index ? 'beside' : 'row'"
            :counts-problems="countsProblems"
          />
        </li>
      </ul>
    </template>
    <button
      v-if="sidebar.tools.length"
      class="heading label"
      aria-label="Tools"
      :aria-expanded="toolsOpen"
      :title="sidebar.tools.map(({ title }) => title).join(', ')"
      @click="toolsOpen = !toolsOpen"
    >
      {{ isOpen ? 'Tools' : '' }}
      <component :is="toolsOpen ? ChevronDown : ChevronRight" :size="13" aria-hidden="true" />
    </button>
    <ul v-if="toolsOpen" aria-label="Tools">
      <li v-for="view in sidebar.tools" :key="view.name">
        <RailEntry :view="view" :current="shown" :shape="isOpen ? 'row' : 'icon'" />
      </li>
    </ul>
    <div class="icons">
      <RailEntry v-for="view in sidebar.icons" :key="view.name" :view="view" :current="shown" shape="icon" />
      <button
        class="icon-button"
        :aria-label="isOpen ? 'Collapse the sidebar' : 'Expand the sidebar'"
        :title="isOpen ? 'Collapse the sidebar [' : 'Expand the sidebar ['"
        @click="toggle"
      >
        <component :is="isOpen ? PanelLeftClose : PanelLeftOpen" :size="16" :stroke-width="1.75" aria-hidden="true" />
      </button>
    </div>
  </nav>
</template>

<style scoped>
.rail {
  --row-height: 30px;
  display: flex;
  flex: none;
  flex-direction: column;
  width: 148px;
  padding: var(--space-2) 6px;
  border-right: 1px solid var(--hairline);
  background: var(--depth-1);
  overflow: hidden auto;
}
.folded {
  width: 44px;
}
li,
.icons,
.heading {
  display: flex;
  flex: none;
  align-items: center;
  gap: 0 2px;
}
.heading {
  height: 22px;
  margin-top: 6px;
  padding: 0 8px;
  border-radius: var(--radius);
  font-weight: 600;
}
button.heading:hover {
  background: var(--depth-hover);
}
.icons {
  margin-top: auto;
}
.icon-button {
  margin-left: auto;
}
.folded :is(li, .icons) {
  flex-direction: column;
}
.folded p {
  height: 1px;
  margin: 3px 0;
  background: var(--hairline);
}
@media (max-height: 780px) {
  .rail {
    --row-height: 27px;
  }
  .folded {
    --row-height: 25px;
  }
}
</style>

<script setup lang="ts">
import { PanelLeftClose, PanelLeftOpen } from '@lucide/vue'
import { computed, defineAsyncComponent } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { availableViews } from './views.ts'

const ProblemCount = defineAsyncComponent(() => import('../../objects/diagnosis/ProblemCount.vue'))

const props = defineProps<{ current: string; countsProblems: boolean }>()
const navigation = useNavigation()
const settings = useSettings()
const terminals = useTerminals()
/** No view is highlighted while the maximised terminal covers it. */
const shown = computed(() => (terminals.maximised ? undefined : props.current))
</script>

<template>
  <nav class="rail" :class="{ folded: !settings.railOpen }" aria-label="Views">
    <ul>
      <li v-for="view in availableViews()" :key="view.name" :class="{ last: view.name === 'settings' }">
        <button
          :class="{ here: shown === view.name }"
          :aria-current="shown === view.name ? 'page' : undefined"
          :aria-label="view.title"
          :aria-describedby="view.name === 'problems' ? 'problem-count' : undefined"
          :title="settings.railOpen ? undefined : view.title"
          @click="navigation.go(view.name)"
        >
          <component :is="view.icon" :size="16" :stroke-width="1.75" aria-hidden="true" />
          <span v-if="settings.railOpen" class="clip">{{ view.title }}</span>
          <span v-if="view.name === 'problems'" id="problem-count" class="count"
            ><ProblemCount v-if="countsProblems"
          /></span>
        </button>
      </li>
    </ul>
    <button
      class="fold"
      :aria-label="settings.railOpen ? 'Collapse the sidebar' : 'Expand the sidebar'"
      :title="settings.railOpen ? 'Collapse the sidebar [' : 'Expand the sidebar ['"
      @click="settings.railOpen = !settings.railOpen"
    >
      <component
        :is="settings.railOpen ? PanelLeftClose : PanelLeftOpen"
        :size="16"
        :stroke-width="1.75"
        aria-hidden="true"
      />
    </button>
  </nav>
</template>

<style scoped>
.rail {
  display: flex;
  flex: none;
  flex-direction: column;
  justify-content: space-between;
  width: 148px;
  padding: var(--space-2) 6px;
  border-right: 1px solid var(--hairline);
  background: var(--depth-1);
  overflow: hidden auto;
}
.folded {
  width: 44px;
}
ul {
  display: grid;
  gap: 1px;
}
.last {
  margin-top: var(--space-2);
  padding-top: var(--space-2);
  border-top: 1px solid var(--hairline);
}
button {
  position: relative;
  display: flex;
  align-items: center;
  gap: 9px;
  width: 100%;
  height: 30px;
  padding: 0 8px;
  border-radius: var(--radius);
  color: var(--text-second);
}
button:hover {
  background: var(--depth-hover);
  color: var(--text);
}
.here {
  background: var(--depth-chosen);
  color: var(--accent-text);
  font-weight: 550;
}
button :deep(svg) {
  flex: none;
}
.count {
  margin-left: auto;
}
.folded .count {
  position: absolute;
  top: -3px;
  right: -5px;
}
.fold {
  flex: none;
  width: 32px;
  color: var(--text-third);
}
@media (max-height: 760px) {
  button {
    height: 28px;
  }
}
</style>

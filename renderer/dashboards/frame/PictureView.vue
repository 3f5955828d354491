<script setup lang="ts">
import { Ellipsis } from '@lucide/vue'
import { computed } from 'vue'
import ActionMenu from '../../shared/design/ActionMenu.vue'
import TabRow from '../../shared/design/TabRow.vue'
import { provideMenuSections } from '../picture/menu-sections.ts'
import type { MenuSection } from './menu-section.ts'

/** A view that opens on its picture, the first of `tabs`. The other tabs and every tool wait in one menu. */
const props = defineProps<{
  title: string
  /** A sentence of which the title is the subject. */
  purpose?: string | undefined
  tabs: readonly string[]
  tab: string
  /** They stand at the end of the menu. */
  sections?: readonly MenuSection[]
}>()
const emit = defineEmits<{ choose: [tab: string] }>()
const ofPicture = provideMenuSections()
const isPicture = computed(() => props.tab === props.tabs[0])
const showsPurpose = computed(() => isPicture.value && props.purpose !== undefined)
const menu = computed(() =>
  [
    { heading: 'Tabs', actions: props.tabs.slice(1).map((title) => ({ title, run: () => emit('choose', title) })) },
    ...[...ofPicture.keys()].sort().map((heading) => ({ heading, actions: ofPicture.get(heading)! })),
    ...(props.sections ?? []),
  ].filter(({ actions }) => actions.length > 0),
)
</script>

<template>
  <div class="dashboard">
    <div class="top">
      <header :class="{ 'has-purpose': showsPurpose }">
        <h1 :title="purpose">{{ title }}</h1>
        <p v-if="showsPurpose" class="purpose selectable">{{ purpose }}</p>
        <div class="states"><slot name="state" /></div>
      </header>
      <div class="bar">
        <TabRow
          v-if="!isPicture"
          :tabs="tabs"
          :label="`${title} dashboard`"
          :model-value="tab"
          @update:model-value="emit('choose', $event)"
        />
        <div class="tools">
          <slot name="tools" />
          <ActionMenu
            v-if="isPicture && menu.length > 0"
            class="icon-button"
            data-part="hold commands"
            aria-label="More"
            :title="`More: ${tabs.slice(1).join(', ')}`"
            :groups="menu.map(({ actions }) => actions)"
            :headings="menu.map(({ heading }) => heading)"
          >
            <Ellipsis :size="18" aria-hidden="true" />
          </ActionMenu>
        </div>
      </div>
    </div>
    <div class="content" :role="isPicture ? 'group' : 'tabpanel'" :aria-label="tab" tabindex="0"><slot /></div>
  </div>
</template>

<style scoped>
.dashboard {
  display: flex;
  flex-direction: column;
  height: 100%;
}
/* The title line, the sentence and the picture are one surface. */
.dashboard:has(> .content > .picture:only-child) {
  background: var(--depth-1);
}
.top {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  min-height: 36px;
}
header {
  display: flex;
  flex: none;
  align-items: baseline;
  gap: var(--space-3);
  padding-left: var(--space-4);
}
.has-purpose {
  flex: 1 1 0;
  align-items: center;
}
.has-purpose + .bar {
  flex: none;
}
.purpose {
  flex: 1;
  min-width: 150px;
  line-height: 1.15;
}
.purpose::first-letter {
  text-transform: lowercase;
}
.states {
  display: flex;
  align-self: center;
  gap: var(--space-3);
}
h1 {
  white-space: nowrap;
}
.bar {
  display: flex;
  flex: auto;
  flex-wrap: wrap;
  align-items: center;
  padding: 0 var(--space-3) 0 var(--space-4);
}
.bar .tabs {
  flex: 0 1 auto;
  flex-wrap: wrap;
  row-gap: 0;
  padding: 0;
  border: 0;
}
.tools {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  margin-left: auto;
}
.content {
  --above: var(--space-2);
  --below: var(--space-3);
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: var(--space-3);
  min-height: 0;
  padding: var(--above) var(--space-3) var(--below);
  overflow: auto;
  outline-offset: -2px;
}
.content > :deep(.picture:only-child:not(.last-known)) {
  margin: calc(-1 * var(--above)) calc(-1 * var(--space-3)) calc(-1 * var(--below));
  border: 0;
  border-radius: 0;
}
@container main (max-height: 560px) {
  .top {
    min-height: 36px;
    padding-top: 4px;
  }
  .bar .tabs :deep(button) {
    height: 26px;
  }
  .content {
    --above: 4px;
    --below: 5px;
    gap: 5px;
  }
}
@container main (min-width: 1500px) and (min-height: 620px) {
  .purpose {
    zoom: 1.2;
  }
}
/* The purpose goes under the title. */
@container main (max-width: 700px) {
  .has-purpose {
    display: contents;
  }
  .has-purpose h1 {
    padding: 0 var(--space-3) 0 var(--space-4);
  }
  .has-purpose + .bar {
    flex: auto;
  }
  .purpose {
    flex-basis: 100%;
    order: 1;
    padding: 0 var(--space-3) 2px var(--space-4);
  }
  .purpose::first-letter {
    text-transform: none;
  }
}
@container main (max-width: 860px) {
  .bar .tabs {
    column-gap: var(--space-3);
  }
}
</style>

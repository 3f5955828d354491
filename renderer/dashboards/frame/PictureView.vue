<script setup lang="ts">
import { Ellipsis } from '@lucide/vue'
import { computed } from 'vue'
import ActionMenu from '../../shared/design/ActionMenu.vue'
import TabRow from '../../shared/design/TabRow.vue'
import { provideMenuSections } from '../picture/menu-sections.ts'

/** A view under a title line that is the same on every tab. Its picture is the first of `tabs`. */
const props = defineProps<{
  title: string
  /** A sentence of which the title is the subject. */
  purpose?: string | undefined
  tabs: readonly string[]
  /** They wait in the menu, with the picture's tools. */
  expertTabs?: readonly string[]
  tab: string
}>()
const emit = defineEmits<{ choose: [tab: string] }>()
const ofPicture = provideMenuSections()
const hasTabs = computed(() => props.tabs.length > 1)
const isExpertTab = computed(() => !props.tabs.includes(props.tab))
const menu = computed(() =>
  [
    {
      heading: 'Setup',
      actions: (props.expertTabs ?? []).map((title) => ({ title, run: () => emit('choose', title) })),
    },
    ...[...ofPicture.keys()].sort().map((heading) => ({ heading, actions: ofPicture.get(heading)! })),
  ].filter(({ actions }) => actions.length > 0),
)
</script>

<template>
  <div class="dashboard">
    <header class="top">
      <h1 :title="purpose">{{ title }}</h1>
      <h2 v-if="isExpertTab">{{ tab }}</h2>
      <div class="spare">
        <p v-if="purpose && !isExpertTab" class="purpose selectable">{{ purpose }}</p>
      </div>
      <slot name="tools" />
      <TabRow
        v-if="hasTabs"
        :tabs="tabs"
        :label="`${title} dashboard`"
        :model-value="tab"
        @update:model-value="emit('choose', $event)"
      />
      <slot name="state" />
      <ActionMenu
        v-if="menu.length > 0"
        class="icon-button"
        data-part="hold"
        aria-label="More"
        :title="`More: ${menu.map(({ heading }) => heading).join(', ')}`"
        :groups="menu.map(({ actions }) => actions)"
        :headings="menu.map(({ heading }) => heading)"
      >
        <Ellipsis :size="18" aria-hidden="true" />
      </ActionMenu>
    </header>
    <div class="content" :role="hasTabs && !isExpertTab ? 'tabpanel' : 'group'" :aria-label="tab" tabindex="0">
      <slot />
    </div>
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
  align-items: center;
  gap: 0 var(--space-3);
  min-height: 36px;
  padding: 0 var(--space-3) 0 var(--space-4);
}
h1,
h2,
.top > :deep(.icon-button) {
  flex: none;
  white-space: nowrap;
}
h2 {
  font-size: var(--size-lead);
}
.top > :slotted(input) {
  flex: 0 100 auto;
  min-width: 90px;
}
/* The purpose gets only the room that the rest leaves, and goes when two lines of that cannot hold it. */
.spare {
  flex: 1 1 0;
  container: spare / inline-size;
}
.purpose {
  line-height: 1.15;
}
.purpose::first-letter {
  text-transform: lowercase;
}
@container spare (width < 340px) {
  .purpose {
    display: none;
  }
}
@container spare (width >= 900px) {
  .purpose {
    zoom: 1.2;
  }
}
.top .tabs {
  --tab-gap: var(--space-3);
  flex: 0 1 auto;
  padding: 0;
  border: 0;
}
/* A bold tab would push its neighbours aside. */
.top .tabs :deep([role='tab']) {
  height: 26px;
  font-weight: inherit;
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
    padding-top: 4px;
  }
  .content {
    --above: 4px;
    --below: 5px;
    gap: 5px;
  }
}
@container main (max-width: 700px) {
  .top {
    gap: 0 var(--space-2);
  }
  h1 {
    font-size: var(--size-lead);
  }
  h2 {
    font-size: inherit;
  }
  .spare {
    margin-left: calc(-1 * var(--space-2));
  }
}
</style>

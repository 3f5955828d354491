<script setup lang="ts">
import { ChevronUp } from '@lucide/vue'
import { computed } from 'vue'
import type { Resource } from '../../shared/api/discovery.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import ActionMenu from '../../shared/design/ActionMenu.vue'
import type { Situation } from './main-action.ts'
import { objectMenu } from './object-menu.ts'

/** An object's main action with its command, and a menu of the others. */
const props = defineProps<{ object: ApiObject; resource: Resource; fault: Situation['fault'] }>()
const emit = defineEmits<{ ask: [id: string] }>()
const menu = computed(() =>
  objectMenu(props.object, props.resource, { fault: props.fault, ask: (id) => emit('ask', id) }),
)
</script>

<template>
  <section class="actions" aria-label="Actions">
    <CommandHint v-if="menu.main.command" class="command" wrap :command="menu.main.command" />
    <div class="row">
      <button class="button primary" @click="menu.main.run()">{{ menu.main.title }}</button>
      <ActionMenu class="button" :groups="menu.groups">Actions<ChevronUp :size="14" aria-hidden="true" /></ActionMenu>
    </div>
  </section>
</template>

<style scoped>
.actions {
  display: grid;
  flex: none;
  grid-template-columns: minmax(0, 1fr);
  gap: 2px;
  padding: var(--space-1) var(--space-4) var(--space-2);
  border-top: 1px solid var(--hairline);
}
.row {
  display: flex;
  justify-content: space-between;
  gap: var(--space-2);
  margin-top: var(--space-1);
}
@container inspector (width >= 760px) {
  .actions {
    grid-template-columns: auto minmax(0, 1fr);
    align-items: end;
    gap: var(--space-4);
  }
  .row {
    order: -1;
  }
}
</style>

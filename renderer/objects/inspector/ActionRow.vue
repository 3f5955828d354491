<script setup lang="ts">
import { ChevronUp } from '@lucide/vue'
import { computed, nextTick, shallowRef, useTemplateRef } from 'vue'
import type { Resource } from '../../shared/api/discovery.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import ActionMenu from '../../shared/design/ActionMenu.vue'
import type { MenuAction } from '../../shared/design/menu-action.ts'
import type { Situation } from './main-action.ts'
import { objectMenu } from './object-menu.ts'

/** An object's main action with its command, and a menu of the others. A dangerous one waits here for a second click. */
const props = defineProps<{ object: ApiObject; resource: Resource; fault: Situation['fault'] }>()
const emit = defineEmits<{ ask: [id: string] }>()
const button = useTemplateRef('button')
const armed = shallowRef<MenuAction>()
const menu = computed(() =>
  objectMenu(props.object, props.resource, { fault: props.fault, ask: (id) => emit('ask', id) }),
)
const shown = computed(() => armed.value ?? menu.value.main)
const groups = computed(() =>
  menu.value.groups.map((group) =>
    group.map((action) => (action.danger ? { ...action, run: () => arm(action) } : action)),
  ),
)

function arm(action: MenuAction): void {
  armed.value = action
  void nextTick(() => button.value?.focus())
}

function run(): void {
  shown.value.run()
  armed.value = undefined
}
</script>

<template>
  <section class="actions" aria-label="Actions">
    <CommandHint v-if="shown.command" class="command" wrap :command="shown.command" />
    <div class="row">
      <button ref="button" class="button" :class="armed ? 'danger' : 'primary'" @click="run">
        {{ armed ? `Confirm ${armed.title.toLowerCase()}` : shown.title }}
      </button>
      <button v-if="armed" class="button" @click="armed = undefined">Cancel</button>
      <ActionMenu v-else class="button" :groups="groups">Actions<ChevronUp :size="14" aria-hidden="true" /></ActionMenu>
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
.danger {
  border-color: var(--danger);
  background: var(--danger-quiet);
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

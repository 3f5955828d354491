<script setup lang="ts">
import { ChevronDown } from '@lucide/vue'
import { computed } from 'vue'
import { countText } from '../../../main/text/number.ts'
import type { ComponentWork, WorkItem } from '../../../preload/contract/work.ts'
import ActionMenu from '../../shared/design/ActionMenu.vue'
import type { MenuAction } from '../../shared/design/menu-action.ts'

/** A menu of every item of a component's work, bookkeeping included, with a section for each sort. */
const props = defineProps<{ done: ComponentWork; text: string }>()
const emit = defineEmits<{ pick: [item: WorkItem] }>()
const remark = (title: string): MenuAction => ({ title, disabled: true, run: () => {} })
const actionOf = (item: WorkItem): MenuAction => ({ title: item.label, note: item.note, run: () => emit('pick', item) })
const groups = computed(() =>
  props.done.groups.map(({ items, count }, index, all) => {
    const actions = items.map(actionOf)
    if (count > items.length) actions.push(remark(`And ${countText(count - items.length)} more`))
    if (props.done.partial && index === all.length - 1) actions.push(remark('The history has dropped the rest'))
    return actions
  }),
)
</script>

<template>
  <ActionMenu
    class="menu-button"
    :aria-label="`${text}: list all work`"
    title="List all work"
    :groups="groups"
    :headings="done.groups.map(({ title }) => title)"
    >{{ text }}<ChevronDown :size="12" aria-hidden="true"
  /></ActionMenu>
</template>

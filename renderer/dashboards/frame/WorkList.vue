<script setup lang="ts">
import { ChevronDown } from '@lucide/vue'
import { computed, useTemplateRef } from 'vue'
import { countText } from '../../../main/text/number.ts'
import type { ComponentWork, WorkGroup, WorkItem } from '../../../preload/contract/work.ts'
import ActionMenu from '../../shared/design/ActionMenu.vue'
import type { MenuAction } from '../../shared/design/menu-action.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { useLesson } from '../../shared/stores/lessons.ts'
import { usePickedWork } from '../../shared/stores/work.ts'
import { useSize } from '../picture/use-size.ts'
import type { Work } from './use-work.ts'
import { layOutWork } from './work-layout.ts'

/** What a component did for the user's last command. Each item opens in the picture. */
const props = defineProps<{ work: Work; done: ComponentWork; isHealthy: boolean }>()
const lesson = useLesson()
const picked = usePickedWork()
const size = useSize(useTemplateRef('root'))
const [characterPx, paddingPx] = [6.9, 28]
const commandMax = 64
const about = computed(() => {
  const max = Math.min(commandMax, Math.floor(size.width / characterPx / (lesson.state ? 3.6 : 2.4)))
  return props.work.about.length > max ? `${props.work.about.slice(0, max - 1)}…` : props.work.about
})
const layout = computed(() =>
  layOutWork(props.done.groups, {
    width: (size.width - paddingPx) / characterPx,
    // A lesson's picture needs the second line.
    lines: lesson.state ? 1 : 2,
    // The command is in a wider font.
    taken: about.value.length * 1.14 + 5,
  }),
)
const idleText = computed(() => {
  if (props.done.partial) return 'the history has no record of its work.'
  return props.work.isRunning || props.work.isHeld ? 'it has done nothing so far.' : 'it did nothing.'
})
const reason = computed(() => props.isHealthy && !props.work.isHeld && props.done.idleReason)

function actionsOf({ items, count }: WorkGroup, from = 0): MenuAction[] {
  const actions = items
    .slice(from)
    .map((item) => ({ title: item.label, note: item.note, run: () => props.work.show(item) }))
  const rest = { title: `${countText(count - items.length)} more are not listed`, disabled: true, run: () => {} }
  return count > items.length ? [...actions, rest] : actions
}
const foldedActions = computed(() =>
  layout.value.folded.map((group) => [{ title: group.title, disabled: true, run: () => {} }, ...actionsOf(group)]),
)
const foldedCount = computed(() => layout.value.folded.reduce((sum, { count }) => sum + count, 0))
const isPicked = ({ pick }: WorkItem): boolean => JSON.stringify(pick) === JSON.stringify(picked.record)
</script>

<template>
  <section ref="root" class="work" aria-label="What it did" data-part="work">
    <p class="about">
      For <code class="fact" :title="work.about">{{ about }}</code>
      <template v-if="done.groups.length === 0"
        >{{ ' ' }}<b>{{ idleText }}</b> <span v-if="reason" class="second">{{ reason }}</span></template
      >
    </p>
    <div
      v-for="{ group, named } in layout.shown"
      :key="group.title.replace(/\d/g, '')"
      class="group"
      :class="{ routine: group.isRoutine, failed: group.failed }"
    >
      <StateMark v-if="group.failed" mark="failed" :size="10" />
      <template v-if="named > 0">
        <b>{{ group.title }}:</b>
        <button
          v-for="(item, index) in group.items.slice(0, named)"
          :key="index"
          class="item"
          :aria-current="isPicked(item) || undefined"
          @click="work.show(item)"
        >
          <u>{{ item.label }}</u> <span v-if="item.note" class="second">{{ item.note }}</span>
        </button>
        <ActionMenu v-if="group.count > named" class="work-menu" align="start" :groups="[actionsOf(group, named)]">
          {{ countText(group.count - named) }} more<ChevronDown :size="13" aria-hidden="true" />
        </ActionMenu>
      </template>
      <button
        v-else-if="group.count === 1"
        class="item"
        :title="`${group.items[0]!.label} ${group.items[0]!.note ?? ''}`"
        :aria-current="isPicked(group.items[0]!) || undefined"
        @click="work.show(group.items[0]!)"
      >
        <b>{{ group.title }}</b>
      </button>
      <ActionMenu v-else class="work-menu" align="start" :groups="[actionsOf(group)]">
        <b>{{ group.title }}</b><ChevronDown :size="13" aria-hidden="true" />
      </ActionMenu>
    </div>
    <div v-if="foldedCount > 0" class="group routine">
      <ActionMenu class="work-menu" :groups="foldedActions">
        {{ countText(foldedCount) }} more<ChevronDown :size="13" aria-hidden="true" />
      </ActionMenu>
    </div>
    <p v-if="done.partial && done.groups.length > 0" class="second">The history has dropped the rest.</p>
  </section>
</template>

<style scoped>
.work {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: 3px 6px;
  padding: 0 var(--space-3) 4px var(--space-4);
}
.about {
  line-height: 24px;
}
code {
  color: var(--accent-text);
}
b {
  font-weight: 600;
}
.group {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 8px;
  padding: 0 8px;
  border-radius: var(--radius);
  background: var(--depth-2);
  box-shadow: inset 0 0 0 1px var(--hairline-strong);
}
.failed {
  box-shadow: inset 0 0 0 1px var(--danger);
}
.routine {
  background: none;
  box-shadow: inset 0 0 0 1px var(--hairline);
  color: var(--text-second);
}
.routine b {
  font-weight: inherit;
}
.item,
.group :deep(.work-menu) {
  min-height: 24px;
  text-align: left;
}
.group :deep(.work-menu) {
  display: inline-flex;
  align-items: center;
  gap: 3px;
}
u {
  text-decoration-color: var(--text-third);
  text-underline-offset: 3px;
}
.item:hover,
.item[aria-current],
.group :deep(.work-menu:hover) {
  color: var(--accent-text);
}
@container main (min-width: 1500px) and (min-height: 620px) {
  .work {
    zoom: 1.2;
  }
}
</style>

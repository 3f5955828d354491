<script setup lang="ts">
import { X } from '@lucide/vue'
import { computed, ref, useTemplateRef, watch, watchPostEffect } from 'vue'
import { countText } from '../../../main/text/number.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useTimeline } from '../timeline/store.ts'
import { entriesOf, inShownOrder, type Entry } from './entries.ts'
import LatelyRow from './LatelyRow.vue'
import { useLately } from './store.ts'
import { useEntryActions } from './use-entry-actions.ts'

/** What the user and the cluster did, newest first. */
const commands = useCommands()
const lab = useLab()
const lately = useLately()
const time = useTime()
const timeline = useTimeline()
const { open, menuOf } = useEntryActions()
const root = useTemplateRef('root')
const recentMs = 5 * 60_000

const entries = computed(() => entriesOf(commands.everything, timeline.marks))
const recentCount = computed(() => entries.value.filter((entry) => time.present - entry.time <= recentMs).length)

const isPointedAt = ref(false)
const hasMenu = ref(false)
// An element that is hidden gets no `pointerleave`.
watch(
  () => lately.isShown,
  () => (isPointedAt.value = false),
)
interface Shown {
  readonly rows: readonly Entry[]
  readonly recentCount: number
  /** What a lesson begins to withhold goes at once. */
  readonly hasCauses: boolean
}
/** Under the pointer, rows change in place, and new ones wait. */
const shown = computed((before?: Shown): Shown => {
  const isHeld = (isPointedAt.value || hasMenu.value) && before?.rows.length && before.hasCauses === commands.isComplete
  if (isHeld) return { ...before, rows: inShownOrder(entries.value, before.rows) }
  return { rows: entries.value, recentCount: recentCount.value, hasCauses: commands.isComplete }
})
const waitingCount = computed(() => {
  const keys = new Set(shown.value.rows.map(({ key }) => key))
  return entries.value.filter(({ key }) => !keys.has(key)).length
})

const focusedKey = ref<string>()
const tabStop = computed(() => shown.value.rows.find(({ key }) => key === focusedKey.value) ?? shown.value.rows[0])
const rowButtons = (): HTMLElement[] => [...(root.value?.querySelectorAll<HTMLElement>('[data-entry] > .open') ?? [])]

function onKey(event: KeyboardEvent): void {
  const buttons = rowButtons()
  const at = buttons.indexOf(event.target as HTMLElement)
  if (at < 0 && event.target !== root.value) return
  const wanted = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: buttons.length - 1 }[event.key]
  if (wanted === undefined) return
  event.preventDefault()
  event.stopPropagation()
  buttons[wanted]?.focus()
}

// A row that repeats moves to the top, and an element that is moved drops the focus.
watch(shown, (_now, _before, onCleanup) => {
  const focused = document.activeElement
  if (!(focused instanceof HTMLElement) || !root.value?.contains(focused)) return
  const timer = setTimeout(() => document.activeElement?.matches('body, main') && focused.focus())
  onCleanup(() => clearTimeout(timer))
})

watchPostEffect(() => {
  if (!lately.wantsFocus || !root.value) return
  ;(rowButtons()[0] ?? root.value).focus()
  lately.wantsFocus = false
})
</script>

<template>
  <section
    ref="root"
    class="panel-part lately"
    tabindex="-1"
    aria-label="Lately"
    @keydown.exact="onKey"
    @keydown.esc.stop="lately.close()"
  >
    <header>
      <h2>Lately</h2>
      <span class="second">{{ waitingCount > 0 ? `${countText(waitingCount)} new` : '' }}</span>
      <button class="icon-button" aria-label="Close Lately" title="Close (Esc)" @click="lately.close()">
        <X :size="16" />
      </button>
    </header>
    <div class="rows" @pointermove="isPointedAt = true" @pointerleave="isPointedAt = false">
      <p v-if="!commands.isComplete" class="second">
        For now, this lesson hides faults and what the cluster did by itself.
      </p>
      <h3>Last 5 minutes</h3>
      <p v-if="shown.recentCount === 0" class="second">
        {{ commands.isComplete ? 'No command, scaling, scheduled run, eviction, crash or election.' : 'No command.' }}
      </p>
      <ul aria-label="What happened, newest first">
        <template v-for="(entry, index) in shown.rows" :key="entry.key">
          <li v-if="index === shown.recentCount"><h3>Earlier</h3></li>
          <LatelyRow
            :entry="entry"
            :actions="menuOf(entry)"
            :is-tab-stop="entry === tabStop"
            @focusin="focusedKey = entry.key"
            @open="open(entry)"
            @menu="hasMenu = $event"
          />
        </template>
      </ul>
      <p v-if="lab.state?.restarted" class="second">What happened before the lab’s restart is not kept.</p>
    </div>
  </section>
</template>

<style scoped>
.lately {
  display: flex;
  flex: 1 1 0;
  flex-direction: column;
  min-height: 0;
  border: 0;
  outline: none !important;
}
header {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-3);
  padding: var(--space-2) var(--space-3) 0 20px;
}
header span {
  flex: 1;
}
h2 {
  font-size: var(--size-lead);
}
.rows {
  flex: 1;
  padding: 0 var(--space-3) var(--space-3);
  overflow: hidden auto;
}
h3,
p {
  padding: var(--space-2) var(--space-2) var(--space-1);
  font-size: var(--size-text);
}
h3 {
  color: var(--text-second);
  font-weight: 600;
}
</style>

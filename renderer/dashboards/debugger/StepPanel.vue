<script setup lang="ts">
import { ArrowRight, ChevronsDownUp, ChevronsUpDown, Hand, RedoDot } from '@lucide/vue'
import { computed, ref, watch, watchEffect } from 'vue'
import type { TargetId } from '../../../preload/contract/debugger.ts'
import { commandKeyText } from '../../shared/design/keys.ts'
import { countText } from '../../../main/text/number.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ShortName from '../picture/ShortName.vue'
import DelayLine from './DelayLine.vue'
import StepColumns from './StepColumns.vue'
import { wokenHolds } from './woken-holds.ts'

/** A held loop's queue and last step, at the foot of its picture. The slot replaces the step. */
const props = defineProps<{ target: TargetId }>()
/** The key of the item that the user chose for the next step. */
const chosenKey = defineModel<string | undefined>('chosen')
const debug = useDebugger()
const navigation = useNavigation()
const hold = computed(() => debug.holdOf(props.target))
const delay = computed(() => debug.delayOf(props.target))
const chosen = computed(() => hold.value?.items.find(({ key }) => key === chosenKey.value))
const next = computed(() => chosen.value ?? hold.value?.items[0])
const report = computed(() => (chosen.value ? undefined : debug.stepsOf(props.target)[0]))
const isExpanded = ref(false)
const isStepping = ref(false)
watch([() => props.target, () => hold.value?.since], () => {
  chosenKey.value = undefined
  isExpanded.value = false
})

const woken = computed(() => wokenHolds(debug.state.holds, report.value?.wrote ?? []))
const follower = computed(() => woken.value.find((each) => each !== hold.value))
/** Without this, an item that returns at once looks like a step that did nothing. */
const echo = computed(() => {
  if (!next.value || next.value.key !== report.value?.item.key) return ''
  return `again: ${next.value.wokenBy[0]?.text}`
})

async function step(): Promise<void> {
  if (!next.value || isStepping.value) return
  const { key } = next.value
  chosenKey.value = undefined
  // The picture goes from the story's step to this one.
  if (navigation.following.step) navigation.replace(navigation.place, { follow: navigation.following.follow })
  isStepping.value = true
  await debug.step(props.target, key)
  isStepping.value = false
}

const isHeld = computed(() => hold.value !== undefined)
watchEffect((onCleanup) => {
  if (!isHeld.value) return
  const press = (): void => void step()
  debug.pressStep = press
  // The next picture may have registered already.
  onCleanup(() => debug.pressStep === press && (debug.pressStep = undefined))
})
const stepKey = commandKeyText('time.stepHeld')
</script>

<template>
  <DelayLine v-if="delay" :delay="delay" />
  <section v-if="hold" class="step-panel" :class="{ expanded: isExpanded }" aria-label="Hold" data-part="step">
    <div class="queue">
      <b class="badge"><Hand :size="12" /> Held</b>
      <!-- Never `disabled`, which would drop the keyboard's focus after the last item. -->
      <button
        class="button"
        :class="next && !isStepping ? 'primary' : 'third'"
        :aria-disabled="!next || isStepping"
        :title="`Do one item of the queue (${stepKey})`"
        :aria-keyshortcuts="stepKey"
        data-repeats
        @click="step"
      >
        <RedoDot :size="14" /> Step
      </button>
      <kbd aria-hidden="true">{{ stepKey }}</kbd>
      <span v-if="!hold.running" class="second">The {{ hold.target.title }} is not running.</span>
      <span v-else-if="hold.length === 0" class="second">Nothing waits. It still watches, and queues each change.</span>
      <span v-else class="second count">{{ countText(hold.length) }} waiting</span>
      <div class="items" role="group" aria-label="Waiting items">
        <button
          v-for="item in hold.items.slice(0, isExpanded ? undefined : 3)"
          :key="item.key"
          class="tile"
          :class="{ next: item === next, muted: !item.byUser && item !== next }"
          :aria-pressed="item === chosen"
          :title="`${item.key}: choose it for the next step`"
          @click="chosenKey = item === chosen ? undefined : item.key"
        >
          <ShortName :name="item.object?.name ?? item.key" :namespace="item.object?.namespace" />
        </button>
        <span v-if="echo && hold.length === 1" class="second clip echo" :title="echo">{{ echo }}</span>
      </div>
      <button
        v-if="follower"
        class="button"
        title="It is held too, and this step gave it work"
        @click="debug.show(follower.target)"
      >
        Go to the {{ follower.target.title }} <ArrowRight :size="12" />
      </button>
      <button
        class="icon-button"
        aria-label="Show all of the step"
        :title="isExpanded ? 'Show the picture' : 'Show all of the step and the queue'"
        :aria-expanded="isExpanded"
        @click="isExpanded = !isExpanded"
      >
        <component :is="isExpanded ? ChevronsDownUp : ChevronsUpDown" :size="14" />
      </button>
    </div>
    <slot>
      <StepColumns
        v-if="report || next"
        :item="report?.item ?? next!"
        :report="report"
        :expanded="isExpanded"
        @expand="isExpanded = true"
      />
    </slot>
  </section>
</template>

<style scoped>
.step-panel {
  /* In a short view, the row with Step stays at the bottom edge, and the report scrolls into view. */
  position: sticky;
  bottom: calc(-1 * var(--below-step, 0px) - 5px);
  z-index: 1;
  display: flex;
  flex: none;
  flex-direction: column;
  gap: 4px;
  padding: 4px 6px 5px;
  border-top: 1px solid var(--held);
  border-radius: 0 0 var(--radius-large) var(--radius-large);
  background: linear-gradient(var(--held-quiet) 0 0) var(--depth-1);
  line-height: 1.25;
}
.step-panel:not(.expanded):has(.report-columns) {
  --below-step: calc(var(--report-height) + 6px);
}
.expanded {
  flex: 1 1 0;
  min-height: 140px;
  position: static;
}
:global(.picture:has(> .step-panel)) {
  border-color: var(--held);
}
:global(.picture:has(> .step-panel.expanded) > .room) {
  display: none;
}
.queue,
.badge,
.items,
.items button {
  display: flex;
  align-items: center;
  gap: 4px;
}
.queue {
  gap: var(--space-2);
}
.queue button {
  height: 24px;
  min-height: 24px;
}
.badge {
  padding-left: 4px;
  color: var(--held);
}
.count,
.icon-button {
  flex: none;
}
.items {
  flex: 1;
  min-width: 0;
}
.echo {
  flex: 1 1 0;
}
.expanded .queue {
  align-items: start;
  line-height: 24px;
}
.expanded .items {
  max-height: 84px;
  overflow: auto;
  flex-wrap: wrap;
}
.items .tile.next {
  border-color: var(--held);
}
@container main (max-width: 860px) {
  .step-panel:not(.expanded) .items button:nth-child(3) {
    display: none;
  }
}
@container main (max-width: 600px) {
  .queue {
    flex-wrap: wrap;
  }
  .items {
    flex-basis: 160px;
  }
}
@container main (min-width: 1500px) and (min-height: 620px) {
  .step-panel {
    zoom: 1.3;
  }
}
</style>

<script setup lang="ts">
import { computed, watch } from 'vue'
import type { ControllerTopic } from '../../../preload/contract/topics/topics.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import FittedName from '../../shared/design/FittedName.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { shortCount } from '../../../main/text/number.ts'
import { durationText } from '../../../main/text/time.ts'
import { controllerTopic, meanMs, type ControllerActivity } from './controller-view.ts'
import { shortName } from './goals.ts'

const props = defineProps<{ processId: string; topic: ControllerTopic; chosen: boolean }>()
const emit = defineEmits<{ choose: []; known: [facts: ControllerActivity] }>()
const { value } = useTopic(() => props.processId, props.topic)
const name = computed(() => props.topic.slice(controllerTopic.length))
const view = computed(() => value.value)
watch(
  view,
  (now) =>
    now && emit('known', { topic: props.topic, runs: now.reconciles, lastRunAt: now.lastReconciles[0]?.at ?? -1 }),
  { immediate: true },
)
/** A conflict is the normal result of a stale cache, and the retry resolves it. */
const errors = computed(() => view.value && view.value.failures - view.value.conflicts)
const mark = computed(() => {
  const now = view.value
  if (!now?.running) return 'unknown' as const
  if (now.queue.depth + now.queue.processing > 0) return 'pending' as const
  return now.lastReconciles[0]?.error ? ('failed' as const) : ('running' as const)
})
const description = computed(
  () =>
    ({
      unknown: 'not started, or another replica is the leader',
      pending: 'active',
      failed: 'last reconcile failed',
      running: 'idle',
    })[mark.value],
)
</script>

<template>
  <button class="row" :class="{ chosen }" :aria-current="chosen || undefined" @click="emit('choose')">
    <span class="name"
      ><StateMark :mark="mark" :size="10" :label="description" /><FittedName
        class="fact"
        :name="shortName(name)"
        :title="name"
    /></span>
    <span class="fact">{{ view ? view.queue.depth + view.queue.processing : '' }}</span>
    <span class="fact">{{ view ? shortCount(view.reconciles) : '' }}</span>
    <span class="fact third">{{ view && view.reconciles ? durationText(meanMs(view.queue.workDuration)) : '–' }}</span>
    <span class="fact" :class="errors ? 'failures' : 'third'">{{ errors }}</span>
  </button>
</template>

<style scoped>
.row {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 44px 72px 56px 42px;
  gap: 8px;
  align-items: center;
  width: 100%;
  min-height: 30px;
  padding: 0 var(--space-3);
  border-bottom: 1px solid color-mix(in srgb, var(--hairline) 60%, transparent);
  text-align: right;
  white-space: nowrap;
}
.row:hover {
  background: var(--depth-hover);
}
.chosen {
  background: var(--depth-chosen);
  box-shadow: inset 2px 0 var(--accent);
}
.name {
  display: flex;
  align-items: center;
  gap: 9px;
  min-width: 0;
  text-align: left;
}
.name > .mark {
  flex: none;
}
.failures {
  color: var(--danger);
}
</style>

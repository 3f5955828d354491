<script setup lang="ts">
import { computed } from 'vue'
import type { ControllerTopic } from '../../../preload/contract/topics/topics.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import Panel from '../../shared/design/Panel.vue'
import VitalRow from '../../shared/design/VitalRow.vue'
import { groupBy } from '../../../main/explain/objects/group-by.ts'
import { countText } from '../../../main/text/number.ts'
import { clockText, durationText } from '../../../main/text/time.ts'
import { controllerTopic, meanMs } from './controller-view.ts'
import DesiredState from './DesiredState.vue'
import { keyText } from './queue-key.ts'
import ReconcileList from './ReconcileList.vue'
import { comparisonOf } from './desired-state.ts'

/** One controller's work queue and recent reconciles. */
const props = defineProps<{ processId: string; topic: ControllerTopic }>()
const { value } = useTopic(() => props.processId, props.topic)
const view = computed(() => value.value)
const vitals = computed(() => {
  const queue = view.value?.queue
  if (!queue) return []
  return [
    { label: 'Queue depth', value: queue.depth, hint: 'Keys ready for a worker' },
    { label: 'Active workers', value: `${queue.processing}/${view.value!.workers}`, hint: 'Workers busy' },
    { label: 'Delayed', value: queue.waiting, hint: 'Keys scheduled for later' },
    { label: 'Adds', value: countText(queue.adds), hint: 'Keys added to the queue (workqueue_adds_total)' },
    {
      label: 'Retries',
      value: countText(queue.retries),
      hint: 'Keys requeued after an error (workqueue_retries_total)',
    },
    {
      label: 'Mean queue time',
      value: durationText(meanMs(queue.queueDuration)),
      hint: 'Time in the queue before a worker takes the key (workqueue_queue_duration_seconds)',
    },
    {
      label: 'Mean reconcile',
      value: durationText(meanMs(queue.workDuration)),
      hint: 'workqueue_work_duration_seconds',
    },
    { label: 'Longest reconcile', value: durationText(queue.workDuration.max) },
  ]
})
const errors = computed(() =>
  [...groupBy(view.value?.lastErrors ?? [], ({ key, error }) => [`${key} ${error}`])].slice(0, 6),
)
const comparison = computed(() => comparisonOf(props.topic.slice(controllerTopic.length)))
</script>

<template>
  <div class="detail">
    <DesiredState v-if="comparison" :comparison="comparison" />
    <Panel :title="topic.slice(controllerTopic.length)" note="Recent reconciles and their writes" fill class="runs">
      <ReconcileList :reconciles="view?.lastReconciles ?? []" />
    </Panel>
    <VitalRow :vitals="vitals" class="vitals" />
    <Panel v-if="view?.lastErrors.length" title="Errors and conflicts" class="failures">
      <ul class="errors" tabindex="0" aria-label="Last errors">
        <li v-for="[text, [error, ...repeats]] in errors" :key="text">
          <span class="third fact">{{ clockText(error!.at) }}</span> <span class="fact">{{ keyText(error!.key) }}</span>
          <span v-if="repeats.length > 0" class="third">, {{ repeats.length + 1 }} times</span>
          <p class="selectable">{{ error!.error }}</p>
        </li>
      </ul>
    </Panel>
  </div>
</template>

<style scoped>
.detail {
  display: flex;
  flex-direction: column;
  gap: var(--space-3);
  min-height: 0;
  overflow-y: auto;
}
.failures {
  flex: none;
}
/* Lays out the eight metrics in two rows of four. */
.vitals :deep(> div) {
  flex-basis: 22%;
}
.runs {
  flex: 1;
  min-height: 120px;
}
.errors {
  max-height: 160px;
  padding: var(--space-2) var(--space-3);
  overflow: auto;
}
.errors p {
  color: var(--danger);
  overflow-wrap: anywhere;
}
</style>

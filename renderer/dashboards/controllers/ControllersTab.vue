<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ControllerTopic } from '../../../preload/contract/topics/topics.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { counted } from '../../../main/text/number.ts'
import ControllerDetail from './ControllerDetail.vue'
import ControllerRow from './ControllerRow.vue'
import { comparisonOf } from './desired-state.ts'
import LeaseLine from './LeaseLine.vue'
import { controllerTopic, mostRecentlyActive, type ControllerActivity } from './controller-view.ts'

const props = defineProps<{ id: string; running: readonly string[] }>()
const navigation = useNavigation()
const isWorkload = (topic: string): boolean => comparisonOf(topic.slice(controllerTopic.length)) !== undefined
const topics = computed(() =>
  props.running
    .map((name): ControllerTopic => `${controllerTopic}${name}`)
    .sort((a, b) => Number(isWorkload(b)) - Number(isWorkload(a)) || a.localeCompare(b)),
)
/**
 * The default selection. Set once, after all controllers have reported, so that it does not change with every
 * reconcile.
 */
const first = ref('')
const known = new Map<string, ControllerActivity>()
function recordActivity(facts: ControllerActivity): void {
  if (first.value !== '') return
  known.set(facts.topic, facts)
  if (known.size >= topics.value.length)
    first.value =
      mostRecentlyActive([...known.values()].filter(({ topic }) => isWorkload(topic))) ?? topics.value[0] ?? ''
}
const chosen = computed(
  () =>
    topics.value.find((topic) => topic === `${controllerTopic}${navigation.place.path[0]}`) ??
    topics.value.find((topic) => topic === first.value),
)
</script>

<template>
  <div class="columns">
    <div class="list" role="group" aria-label="Controllers">
      <div class="head label">
        <span>{{ counted(topics.length, 'controller') }}</span><span>Queue</span><span>Reconciles</span><span>Mean</span
        ><span>Errors</span>
      </div>
      <ControllerRow
        v-for="topic in topics"
        :key="topic"
        :process-id="id"
        :topic="topic"
        :chosen="topic === chosen"
        @known="recordActivity"
        @choose="navigation.adjust({ path: [topic.slice(controllerTopic.length)] })"
      />
    </div>
    <ControllerDetail v-if="chosen" :key="chosen" :process-id="id" :topic="chosen" />
  </div>
  <LeaseLine :process-id="id" />
</template>

<style scoped>
.columns {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(500px, 2fr) minmax(400px, 3fr);
  gap: var(--space-3);
  min-height: 560px;
}
.list {
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
  overflow: auto;
}
.head {
  position: sticky;
  top: 0;
  z-index: 1;
  display: grid;
  grid-template-columns: minmax(0, 1fr) 44px 72px 56px 42px;
  gap: 8px;
  padding: 0 var(--space-3);
  border-bottom: 1px solid var(--hairline);
  background: var(--depth-1);
  line-height: 28px;
  text-align: right;
}
.head :first-child {
  text-align: left;
}
@container main (max-width: 960px) {
  .columns {
    grid-template-columns: minmax(0, 1fr);
    flex: none;
    grid-template-rows: 260px 520px;
  }
}
</style>

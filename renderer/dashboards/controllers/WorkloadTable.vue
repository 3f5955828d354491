<script setup lang="ts">
import { computed } from 'vue'
import { identityOf, referenceTo } from '../../../main/explain/objects/object.ts'
import { countText } from '../../../main/text/number.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ShortName from '../picture/ShortName.vue'
import { doneText, type Workload } from './workloads.ts'
import WorkloadSlots from './WorkloadSlots.vue'
import { vDraws } from '../../shared/design/v-draws.ts'

/** Desired against actual, with a row for each workload. */
const props = defineProps<{
  workloads: readonly Workload[]
  rows: number
  slotsMax: number
  isBrief?: boolean
  /** It leaves out the controller and the kind. */ isNarrow?: boolean
  /** It also leaves out the two counts. */
  isTight?: boolean
}>()
const navigation = useNavigation()
const shown = computed(() =>
  props.workloads.slice(0, props.workloads.length > props.rows ? Math.max(1, props.rows - 1) : props.rows),
)
const rest = computed(() => props.workloads.slice(shown.value.length))
const hasNamesake = ({ object }: Workload): boolean =>
  shown.value.some((each) => each.object.kind !== object.kind && each.object.metadata.name === object.metadata.name)
function markOf({ gap, failure }: Workload): 'failed' | 'pending' | 'running' {
  if (failure) return 'failed'
  return gap ? 'pending' : 'running'
}
</script>

<template>
  <div class="workloads" :class="{ brief: isBrief, narrow: isNarrow, tight: isTight }">
    <div v-if="!isBrief" class="row headings">
      <span class="heading">Workload</span><span class="heading keeper">Its controller</span>
      <span class="heading number">Desired</span><span class="heading number">Actual</span
      ><span class="heading">Pods</span>
      <span class="heading">Difference</span>
    </div>
    <slot />
    <div
      v-for="workload in shown"
      :key="identityOf(workload.object)"
      v-draws="workload.object"
      class="tile row workload"
      :class="{ muted: workload.isSystem && !workload.gap, own: !workload.isSystem, broken: workload.failure }"
      role="group"
      :aria-label="`${workload.object.kind} ${workload.object.metadata.namespace}/${workload.object.metadata.name}`"
    >
      <button
        class="name"
        :title="`${workload.object.kind} ${workload.object.metadata.name}`"
        @click="navigation.selectObject(referenceTo(workload.object))"
      >
        <span v-if="!isBrief && (!isNarrow || hasNamesake(workload))" class="kind">{{ workload.object.kind }}</span>
        <ShortName :name="workload.object.metadata.name" :namespace="workload.object.metadata.namespace" />
      </button>
      <template v-if="!isBrief">
        <button class="keeper clip" @click="navigation.adjust({ path: [workload.controller] })">
          {{ workload.controller }}
        </button>
        <b class="fact desired">{{ countText(workload.desired) }}</b>
        <b class="fact actual">{{ countText(workload.pods.length) }}</b>
      </template>
      <div class="pods">
        <WorkloadSlots v-if="slotsMax > 0" :workload="workload" :max="slotsMax" />
        <span class="done">{{ doneText(workload) }}</span>
      </div>
      <p v-if="!isBrief" class="gap" :title="workload.failure">
        <StateMark v-if="workload.gap || !workload.isSystem" :mark="markOf(workload)" :size="10" />
        <span>{{ workload.gap || 'None' }}</span>
      </p>
      <p v-if="workload.failure && !isBrief" class="failure clip selectable" :title="workload.failure">
        {{ workload.failure }}
      </p>
    </div>
    <MoreItems :count="rest.length" label="Other workloads">
      <button
        v-for="workload in rest.slice(0, 300)"
        :key="identityOf(workload.object)"
        class="name"
        @click="navigation.selectObject(referenceTo(workload.object))"
      >
        {{ workload.object.kind }} <span class="fact">{{ workload.object.metadata.name }}</span>
        <span class="second">{{ doneText(workload) }}</span>
      </button>
    </MoreItems>
  </div>
</template>

<style scoped>
.workloads {
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: 4px;
}
.row {
  display: grid;
  grid-template-columns: minmax(0, 5fr) minmax(0, 3.2fr) 56px 56px minmax(0, 6fr) 110px;
  align-items: center;
  gap: 0 var(--space-3);
}
.brief .row {
  grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
}
.headings {
  padding: 0 9px;
}
.picture .workload {
  flex: 1 0 auto;
  align-content: center;
  max-height: 44px;
  padding-block: 2px;
}
.picture .own {
  flex-grow: 3;
  max-height: 84px;
}
.name,
.pods,
.gap {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
  min-height: 24px;
  white-space: nowrap;
}
.pods > :first-child {
  flex: 0 1 auto;
}
.pods > .meter {
  flex: 1;
}
.pod-slots :deep(.slot) {
  flex: none;
  width: 24px;
}
.muted :deep(.pod-slots) {
  opacity: 0.45;
}
.own .kind,
.own .keeper {
  color: var(--text-second);
}
button.keeper {
  min-height: 24px;
  text-align: left;
}
button:hover {
  text-decoration: underline;
}
.own b {
  font-size: var(--size-lead);
}
.failure {
  grid-column: 1 / -1;
}
.narrow .row {
  grid-template-columns: minmax(0, 1fr) 50px 42px minmax(112px, calc(30% - 10px)) 96px;
  column-gap: var(--space-2);
}
.tight .row {
  grid-template-columns: minmax(0, 1fr) 112px 96px;
}
.tight :is(.number, .desired, .actual),
.narrow .keeper {
  display: none;
}
</style>

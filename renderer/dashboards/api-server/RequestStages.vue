<script setup lang="ts">
import { X } from '@lucide/vue'
import { computed, onMounted, useTemplateRef } from 'vue'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import DeltaDiff from '../../shared/components/DeltaDiff.vue'
import { durationText } from '../../../main/text/time.ts'
import type { FlowStep } from '../charts/flow.ts'
import FlowDiagram from '../charts/FlowDiagram.vue'
import { openTraceOf } from '../../shared/stores/open-trace.ts'
import { stages } from './stages.ts'

const props = defineProps<{ spanId: number }>()
const navigation = useNavigation()
const { value: detail, ended } = useLatest('observe.request', () => ({ spanId: props.spanId }))
const back = useTemplateRef('back')
onMounted(() => back.value?.focus())

const steps = computed(() =>
  (detail.value?.stages ?? []).map(({ name, outcome, summary }): FlowStep => ({
    title: name,
    icon: outcome === 'failed' ? X : stages[name].icon,
    value: summary,
    mark: outcome === 'failed' ? 'failed' : 'running',
    skipped: outcome === 'skipped',
  })),
)
const detailed = computed(() => detail.value?.stages.filter(({ facts, deltas }) => facts.length + deltas.length > 0))
const note = computed(() => {
  if (!detail.value) return ''
  const { title, code, durationMs } = detail.value
  return `${title} · ${durationMs === undefined ? 'in progress' : `${code || 'closed'} after ${durationText(durationMs)}`}`
})
</script>

<template>
  <Panel title="Request" :note="note" class="request">
    <template #tools>
      <button ref="back" class="button" @click="navigation.adjust({ path: [], tab: 'requests' })">All requests</button>
      <button v-if="detail" class="button" @click="openTraceOf(spanId)">Open trace</button>
    </template>
    <div v-if="detail" class="selectable stages">
      <FlowDiagram label="Stages" :steps="steps" />
      <p v-if="detail.error" class="error fact">{{ detail.error }}</p>
      <p v-if="detail.diffsDropped" class="dropped second">
        The history has dropped this request’s versions of the object, so its changes have no diff.
      </p>
      <section v-for="stage in detailed" :key="stage.name" class="stage" :aria-label="stage.name">
        <div>
          <h3>{{ stage.name }}</h3>
          <p class="third">{{ capitalized(stages[stage.name].action) }}</p>
        </div>
        <div>
          <dl v-if="stage.facts.length > 0">
            <template v-for="([name, value], index) in stage.facts" :key="index">
              <dt class="third">{{ name }}</dt>
              <dd class="fact">{{ value }}</dd>
            </template>
          </dl>
          <template v-for="(delta, index) in stage.deltas" :key="index">
            <p v-if="detail.diffsDropped" class="fact">{{ delta.label }}</p>
            <details v-else :open="Boolean(delta.before && delta.after)">
              <summary class="fact">{{ delta.label }}</summary>
              <DeltaDiff :delta="delta" />
            </details>
          </template>
        </div>
      </section>
    </div>
    <EmptyState v-else-if="ended" title="This request has expired">The lab keeps only its newest requests.</EmptyState>
    <EmptyState v-else title="Loading the request" busy />
  </Panel>
</template>

<style scoped>
.request {
  flex: 1 0 auto;
}
.stages {
  overflow-wrap: anywhere;
}
.stage,
dl {
  display: grid;
  grid-template-columns: 150px minmax(0, 1fr);
  align-items: baseline;
  gap: 2px var(--space-3);
}
.stage,
.dropped,
.error {
  padding: var(--space-2) var(--space-3);
  border-top: 1px solid var(--hairline);
}
.error {
  background: var(--danger-quiet);
}
h3 {
  font-size: inherit;
  font-weight: 600;
}
dd {
  white-space: pre-wrap;
}
summary {
  padding: 4px 0;
  color: var(--accent-text);
  cursor: default;
}
</style>

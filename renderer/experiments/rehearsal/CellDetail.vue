<script setup lang="ts">
import { Play } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import { scenarioTitles } from '../../../preload/contract/rehearsal.ts'
import { acceptedLossOf } from '../../../preload/contract/rehearsal-summary.ts'
import type { FinishedRehearsal } from '../../../preload/contract/rehearsal-window.ts'
import Panel from '../../shared/design/Panel.vue'
import { counted, countText } from '../../../main/text/number.ts'
import { useBranches } from '../../shared/stores/branches.ts'
import { findingsOf, leadOf } from './cells.ts'
import FixPanel from './FixPanel.vue'
import { openReplay, saveReplay } from './replay-actions.ts'

const props = defineProps<{ result: FinishedRehearsal; index: number }>()
const branches = useBranches()

const cell = computed(() => props.result.report.cells[props.index]!)
const findings = computed(() => findingsOf(cell.value, props.result.report))
const findingIndex = ref(0)
const finding = computed(() => findings.value[findingIndex.value])
const choice = computed(() => ({ result: props.result.id, cell: props.index, finding: finding.value?.id }))
watch(cell, () => (findingIndex.value = 0))

function open(): void {
  if (finding.value || cell.value.replay) openReplay(choice.value)
}

defineExpose({ open })
</script>

<template>
  <Panel
    :title="scenarioTitles[cell.scenario]"
    :note="`${cell.workload.kind} ${cell.workload.name}`"
    fill
    class="detail"
  >
    <template #tools>
      <select v-if="findings.length > 1" v-model="findingIndex" class="field" aria-label="Finding">
        <option v-for="(each, at) in findings" :key="each.id" :value="at">
          {{ at + 1 }} of {{ findings.length }}: {{ each.title }}
        </option>
      </select>
      <template v-if="finding || cell.replay">
        <button class="button" @click="saveReplay(choice)">Save replay…</button>
        <button v-if="branches.allowsReplays" class="button primary" @click="open">
          <Play :size="11" fill="currentColor" aria-hidden="true" />Open replay
        </button>
      </template>
    </template>
    <div class="columns" :class="{ two: finding?.fix }" tabindex="0" role="group" aria-label="Details">
      <div class="text selectable">
        <template v-if="finding">
          <h3>
            {{ finding.title }}
            <span class="second"
              >in {{ finding.affectedRuns }} of {{ counted(finding.runs, 'run') }} · {{ finding.severity }}</span
            >
          </h3>
          <p v-if="leadOf(finding)">{{ leadOf(finding) }}</p>
          <details v-for="cause in finding.causes" :key="cause.text">
            <summary>{{ countText(cause.count) }} {{ cause.text }}</summary>
            <ol class="second">
              <li v-for="(step, at) in cause.trace" :key="at">{{ step }}</li>
            </ol>
          </details>
          <p v-if="finding.caveat">{{ finding.caveat }}</p>
          <p v-if="!finding.fix" class="second">Orrery has no patch that helped here.</p>
        </template>
        <template v-else-if="cell.status === 'clear'">
          <h3>
            {{ acceptedLossOf(cell, result.report) ? 'An accepted loss' : 'No finding' }} in
            {{ counted(cell.runs, 'run') }}
          </h3>
          <p v-if="cell.requests === 0 && cell.downtimeSeconds === 0">Its Services always had a ready endpoint.</p>
          <p v-else-if="cell.requests === 0 && !cell.downtimeSeconds">
            No traffic was sent to it, so only drains, rollouts and placement were tested.
          </p>
          <p v-else-if="cell.requests > 0 && cell.unavoidable === 0">
            All {{ counted(cell.requests, 'request') }} were answered.
          </p>
          <p v-if="cell.downtimeSeconds">
            A Service port had no ready endpoint for up to {{ cell.downtimeSeconds }} s.
          </p>
        </template>
        <template v-else>
          <h3>{{ cell.status === 'skipped' ? 'Does not apply' : 'Not tested' }}</h3>
          <p>{{ cell.reason }}</p>
        </template>
        <p v-if="cell.unavoidable > 0" :class="{ second: finding }">
          Measured loss: {{ countText(cell.unavoidable) }} of {{ counted(cell.requests, 'request') }}, which no manifest
          can prevent.
        </p>
      </div>
      <FixPanel v-if="finding?.fix" :fix="finding.fix" />
    </div>
  </Panel>
</template>

<style scoped>
.detail {
  flex: 1;
  min-height: 150px;
}
.columns {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-4);
  padding: var(--space-2) var(--space-3);
  outline-offset: -2px;
}
@container main (min-width: 760px) {
  .two {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}
.text {
  display: grid;
  align-content: start;
  gap: var(--space-1);
  overflow-wrap: anywhere;
}
h3 {
  font-size: var(--size-text);
  font-weight: 600;
}
h3 span {
  font-weight: 400;
}
summary {
  cursor: default;
}
ol {
  margin: var(--space-1) 0;
}
select {
  max-width: 320px;
}
</style>

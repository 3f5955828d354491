<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue'
import { shortName, summaryOf } from '../../../preload/contract/rehearsal-summary.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import Dashboard from '../../shared/design/Dashboard.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import { counted } from '../../../main/text/number.ts'
import { useBranches } from '../../shared/stores/branches.ts'
import { openRehearseDialog, targetText } from '../../shared/stores/rehearsal.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import CellDetail from './CellDetail.vue'
import { chosenCell, lastRequest } from './memory.ts'
import RehearsalGrid from './RehearsalGrid.vue'
import { chooseAndOpen } from '../../shell/files/open.ts'
import { hostHas, whyMissing } from '../../shared/bridge/host.ts'
import ReportAssumptions from './ReportAssumptions.vue'

const branches = useBranches()
const detail = useTemplateRef('detail')
const { value: state } = useLatest('rehearsal.state', () => null)
const running = computed(() => state.value?.running)
const result = computed(() => (running.value ? undefined : state.value?.result))
const summary = computed(() => result.value && summaryOf(result.value.report))
const untested = computed(() => summary.value?.items.filter(({ type }) => type === 'not-tested') ?? [])
const showsAssumptions = ref(false)

const chosen = computed({
  get: () => {
    const { id, report } = result.value!
    if (chosenCell.value?.result === id) return chosenCell.value.cell
    return Math.max(
      0,
      report.cells.findIndex(({ findings }) => findings.includes(report.findings[0]?.id ?? '')),
    )
  },
  set: (cell) => {
    chosenCell.value = { result: result.value!.id, cell }
    showsAssumptions.value = false
  },
})
const sentence = computed(() => {
  if (!result.value) return 'Find out what a rollout, a drain or a node failure does to your workloads.'
  const { report, request } = result.value
  return `Rehearsed ${targetText(request.target)} on ${counted(report.seeds.length, 'seed')}: ${summary.value?.result}.`
})
const progressText = computed(() => {
  const progress = running.value?.progress
  if (!progress) return 'Starting'
  return `${progress.phase === 'fixes' ? 'Trying fixes' : 'Running scenarios'}: ${progress.done} of ${progress.total} runs`
})

function configure(): void {
  lastRequest.value ??= result.value?.request
  openRehearseDialog(result.value?.request.target)
}

const cancel = (): void => void call('rehearsal.cancel', null).catch(reportFailure('The rehearsal was not cancelled'))
</script>

<template>
  <Dashboard title="Rehearse" :sentence="sentence">
    <template v-if="hostHas('rehearsals')" #tools>
      <button
        v-if="result"
        class="button"
        :aria-pressed="showsAssumptions"
        @click="showsAssumptions = !showsAssumptions"
      >
        Assumptions{{ result.report.notes.length > 0 ? ` and ${counted(result.report.notes.length, 'note')}` : '' }}
      </button>
      <button v-if="branches.allowsReplays" class="button" title="orrery replay FILE" @click="chooseAndOpen('file')">
        Open a replay file…
      </button>
      <button
        class="button"
        :class="{ primary: !result && !running }"
        title="orrery rehearse PATH"
        :disabled="!!running"
        @click="configure"
      >
        {{ result ? 'Rehearse again…' : 'New rehearsal…' }}
      </button>
    </template>
    <p v-if="state?.failure" class="problem selectable" role="alert">The rehearsal failed: {{ state.failure }}</p>
    <EmptyState v-if="!hostHas('rehearsals')" title="Not in a browser">{{ whyMissing('rehearsals') }}</EmptyState>
    <EmptyState v-else-if="running" :title="`Rehearsing ${targetText(running.request.target)}`">
      <progress
        aria-label="Rehearsal progress"
        :value="running.progress?.done ?? 0"
        :max="running.progress?.total || 1"
      />
      <p>{{ progressText }}</p>
      <template #actions><button class="button" @click="cancel">Cancel</button></template>
    </EmptyState>
    <template v-else-if="result">
      <ul v-if="result.report.errors.length > 0" class="problem selectable" tabindex="0" aria-label="Errors">
        <li v-for="error in result.report.errors" :key="error">{{ error }}</li>
      </ul>
      <ul v-if="untested.length > 0" class="problem selectable" tabindex="0" aria-label="Not tested">
        <li v-for="(item, at) in untested" :key="at">
          {{ shortName(item.workload) }}: {{ item.title }}. {{ item.detail }}
        </li>
      </ul>
      <RehearsalGrid v-model="chosen" :report="result.report" @open="detail?.open()" />
      <ReportAssumptions v-if="showsAssumptions" :report="result.report" />
      <CellDetail v-show="!showsAssumptions" ref="detail" :result="result" :index="chosen" />
    </template>
    <EmptyState v-else-if="state" title="No rehearsal yet">
      Choose a workload, a Helm release or a namespace. Orrery runs each scenario on a copy, names the cause of each
      lost request, and tries the usual fixes.
    </EmptyState>
  </Dashboard>
</template>

<style scoped>
progress {
  width: 280px;
  accent-color: var(--accent);
}
.button[aria-pressed='true'] {
  border-color: var(--accent);
  background: var(--depth-chosen);
}
.problem {
  flex: none;
  max-height: 76px;
  padding: var(--space-2) var(--space-3);
  border-radius: var(--radius);
  background: var(--danger-quiet);
  overflow: auto;
  overflow-wrap: anywhere;
}
</style>

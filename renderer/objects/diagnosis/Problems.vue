<script setup lang="ts">
import { computed, ref } from 'vue'
import { errorsFirst } from '../../../main/explain/diagnosis/brief.ts'
import { isPast } from '../../shared/bridge/past.ts'
import Dashboard from '../../shared/design/Dashboard.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import { counted } from '../../../main/text/number.ts'
import { assumedSummary } from '../../../main/explain/problems/assumed/lines.ts'
import AssumedList from './AssumedList.vue'
import DiagnosisGate from './DiagnosisGate.vue'
import MissingImages from './MissingImages.vue'
import ProblemCard from './ProblemCard.vue'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'
import type { Problem } from '../../../main/explain/diagnosis/problems.ts'
import { unmarked, type Prose } from '../../../main/text/marked-text.ts'
import { useProblems } from './use-problems.ts'
import { describeFailures, isFailedRead } from '../../shared/api/watched-lists.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useImages } from '../../shared/stores/images.ts'
import { useLab } from '../../shared/stores/lab.ts'

const components = useComponents()
const images = useImages()
const lab = useLab()
const scope = computed(() => (lab.scope ? `namespace ${lab.scope}` : 'all namespaces'))
const visibility = useDiagnosisVisibility()
const store = useProblems()
store.show()
const others = computed(() => store.check?.others ?? [])
const problems = computed(() => store.check?.problems ?? [])
const expected = computed(() => store.check?.expected ?? [])
const assumed = computed(() => store.check?.assumed ?? [])
const failures = computed(() => store.check?.failures ?? [])

const pageSize = 50
const limit = ref(pageSize)
const filter = ref('')
/** The lab lacks the image, which is no mistake of the user's. */
const hasRemedy = ({ diagnosis: { image } }: Problem): boolean => !!image && images.missingFor(image) !== undefined
const missing = computed(() => [
  ...new Set(problems.value.filter(hasRemedy).flatMap(({ diagnosis }) => diagnosis.image ?? [])),
])
const all = computed(() => [...others.value, ...problems.value.map(({ diagnosis }) => diagnosis)])
const matches = (text: Prose): boolean => unmarked(text).toLowerCase().includes(filter.value.trim().toLowerCase())
const matchingOthers = computed(() => others.value.filter(({ reason, cause }) => [reason, cause].some(matches)))
const matching = computed(() => {
  return problems.value.filter(({ diagnosis: { origin, reason, cause }, affected, culprit }) => {
    const names = [origin, ...affected, culprit ?? origin].map(
      ({ kind, metadata }) => `${kind} ${metadata.namespace ?? ''}/${metadata.name}`,
    )
    return [reason, cause, ...names].some(matches)
  })
})
const matchingAssumed = computed(() =>
  assumed.value.filter(({ assumptions, application = '', field = '', text }) => {
    const objects = assumptions.map(
      ({ object, usedBy = object }) => `${usedBy.kind} ${usedBy.namespace}/${usedBy.name}`,
    )
    return [...objects, application, field, text].some(matches)
  }),
)
/** A component's fault keeps its card, and what is open in it, while its pod comes and goes. */
const cards = computed(() => {
  const taken = new Set<string>()
  function keyOf({ instance }: Finding, own: string): string {
    const shared = instance && `${instance.component}@${instance.name}`
    if (!shared || taken.has(shared)) return own
    taken.add(shared)
    return shared
  }
  return [
    ...matchingOthers.value.map((finding, index) => ({
      key: keyOf(finding, unmarked(finding.cause)),
      card: { finding, initiallyOpen: index === 0 },
    })),
    ...matching.value.slice(0, limit.value).map((problem) => ({
      key: keyOf(problem.diagnosis, problem.id),
      card: { finding: problem.diagnosis, problem, initiallyOpen: problems.value.length === 1 || hasRemedy(problem) },
    })),
  ].sort((a, b) => errorsFirst(a.card.finding, b.card.finding))
})
const sentence = computed(() => {
  const unchecked = assumedSummary(assumed.value)
  if (all.value.length === 0 && !unchecked) return `What is broken in ${scope.value}, grouped by root cause.`
  const warnings = all.value.filter(({ warning }) => warning).length
  const errors = all.value.length - warnings
  const counts = `${counted(errors, 'error')} and ${counted(warnings, 'warning')} in ${scope.value}`
  return unchecked ? `${counts}. ${unchecked}` : `${counts}, grouped by root cause.`
})

function moveFocus(event: KeyboardEvent, by: number): void {
  const rows = [...(event.currentTarget as HTMLElement).children]
  const index = rows.findIndex((row) => row.contains(event.target as Node))
  rows[index + by]?.querySelector('button')?.focus()
}
</script>

<template>
  <Dashboard title="Problems" :sentence="sentence">
    <template v-if="visibility.visible" #tools>
      <input
        v-model="filter"
        type="search"
        class="field"
        size="28"
        placeholder="Name, namespace or cause"
        aria-label="Filter problems"
      />
    </template>
    <EmptyState v-if="!visibility.visible" title="Find the cause yourself"><DiagnosisGate /></EmptyState>
    <template v-else>
      <p v-if="isPast" class="second" role="note">
        This is what the objects showed at this time. Failed calls between pods are known only in the present{{
          components.isRecorded ? '' : ', and the components’ health was not recorded then'
        }}.
      </p>
      <p v-if="failures[0] && !store.check?.outage && !components.awaitsApiServer" class="second" role="status">
        Could not check everything: {{ describeFailures(failures) }}
      </p>
      <p v-if="store.check?.error" class="second" role="alert">
        Could not check the objects: {{ store.check.error.message }}
      </p>
      <MissingImages v-if="missing.length > 1" :names="missing" />
      <ul
        v-if="cards.length"
        class="problems"
        aria-label="Root causes"
        @keydown.down.prevent="moveFocus($event, 1)"
        @keydown.up.prevent="moveFocus($event, -1)"
      >
        <ProblemCard v-for="{ key, card } in cards" :key="key" v-bind="card" />
      </ul>
      <EmptyState v-else-if="store.check?.error" title="The check failed" />
      <EmptyState v-else-if="components.awaitsApiServer && !all.length" title="No problems found"
        >There is no API server yet, so only the components that have started were checked.</EmptyState
      >
      <EmptyState v-else-if="!store.check?.isDone" title="Checking the cluster" busy />
      <template v-else-if="matchingAssumed.length" />
      <EmptyState v-else-if="all.length || assumed.length" title="No problem matches the filter" />
      <EmptyState v-else-if="!failures.length" title="No problems found">
        Checked {{ counted(store.check.count('Node'), 'node') }}, {{ counted(store.check.count('Pod'), 'pod') }},
        {{ lab.remote || !components.isRecorded ? '' : 'the control plane,' }} workloads, Services, routes{{
          lab.remote || isPast
            ? ', storage and references'
            : ', storage, custom resources, references and the calls that pods make'
        }}. The list updates as the cluster changes.
      </EmptyState>
      <EmptyState v-else-if="failures.some(isFailedRead)" title="The check is incomplete" />
      <EmptyState v-else title="No problems in what could be read" />
      <button v-if="matching.length > limit" class="button" @click="limit += pageSize">
        Show more ({{ matching.length - limit }} left)
      </button>
      <AssumedList v-if="matchingAssumed.length" :entries="matchingAssumed" />
      <details v-if="expected.length" class="expected">
        <summary class="second">{{ expected.length }} marked as expected</summary>
        <ul class="problems" aria-label="Marked as expected">
          <ProblemCard
            v-for="problem in expected"
            :key="problem.id"
            :finding="problem.diagnosis"
            :problem="problem"
            :initially-open="false"
          />
        </ul>
      </details>
    </template>
  </Dashboard>
</template>

<style scoped>
.expected {
  flex: none;
}

summary {
  margin-bottom: var(--space-2);
}

.problems {
  flex: none;
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
  overflow: hidden;
  container-type: inline-size;
}
</style>

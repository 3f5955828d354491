<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import { effectOf, findingId, subjectOf, victimsOf, unknownPart } from '../../../main/explain/diagnosis/brief.ts'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'
import { counted } from '../../../main/text/number.ts'
import type { Problem } from '../../../main/explain/diagnosis/problems.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useNotice } from '../../shared/stores/notices.ts'
import CauseText from '../../shared/design/CauseText.vue'
import { useChangeSearches } from './change-searches.ts'
import { useExpectedDenials } from './expected-denials.ts'
import FindingBody from './FindingBody.vue'
import ReasonLabel from './ReasonLabel.vue'
import SuspectText from './SuspectText.vue'

/** `problem` is absent for a finding that concerns no object. */
const props = defineProps<{ finding: Finding; problem?: Problem; initiallyOpen: boolean }>()
const expected = useExpectedDenials()
const navigation = useNavigation()
useNotice('view', () => [{ findingId: findingId(props.finding) }])
const open = ref(props.initiallyOpen)
watch(
  () => navigation.place.path[0] === findingId(props.finding),
  (isInRoute) => isInRoute && (open.value = true),
  { immediate: true },
)

const searches = useChangeSearches()
const shown = computed(() => searches.proven(props.finding))
const subject = computed(() => subjectOf(shown.value))
const victims = computed(() => (props.problem ? victimsOf(props.problem) : []))
const denials = computed(() =>
  props.finding.warning ? (props.problem?.members ?? []).flatMap(({ diagnosis }) => diagnosis.denial ?? []) : [],
)
const isExpected = computed(() => denials.value.length > 0 && denials.value.every(expected.has))
</script>

<template>
  <li class="problem" :class="{ open }">
    <h2>
      <button class="summary" :aria-expanded="open" @click="open = !open">
        <ReasonLabel :finding="finding" class="why" />
        <span class="words">
          <CauseText :text="shown.cause" />
          <span v-if="subject && !open" class="second where">
            <SuspectText :suspect="{ target: subject.target }" />
            <template v-if="victims.length"> · affects {{ counted(victims.length, 'other object') }}</template>
            <template v-if="shown.checked && !shown.suspects?.length"> · {{ unknownPart(shown) }} not known</template>
          </span>
        </span>
        <ChevronRight :size="15" class="chevron third" aria-hidden="true" />
      </button>
    </h2>
    <div v-if="open" class="body">
      <FindingBody :finding="finding" :effect="effectOf(finding, problem)" :victims="victims">
        <button
          v-if="denials.length"
          class="expected second"
          :title="isExpected ? 'You marked this as expected.' : 'This may be intended.'"
          @click="expected.set(denials, !isExpected)"
        >
          {{ isExpected ? 'Report it again' : 'Mark as expected' }}
        </button>
      </FindingBody>
    </div>
  </li>
</template>

<style scoped>
.problem + .problem {
  border-top: 1px solid var(--hairline);
}
.open {
  background: var(--depth-2);
}
.summary {
  display: grid;
  grid-template-columns: 184px minmax(0, 1fr) auto;
  align-items: start;
  gap: 2px var(--space-3);
  width: 100%;
  padding: 9px var(--space-3);
  font-weight: 400;
  outline-offset: -2px;
  overflow-wrap: anywhere;
}
.summary:hover {
  background: var(--depth-hover);
}
.words {
  display: grid;
  gap: 1px;
}
.chevron {
  margin-top: 2px;
  transition: rotate var(--motion);
}
.open .chevron {
  rotate: 90deg;
}
.body {
  padding: 0 var(--space-4) var(--space-2) 208px;
}
.expected {
  min-height: 24px;
}
.expected:hover {
  color: var(--text);
  text-decoration: underline;
}
@container (width < 800px) {
  .summary {
    grid-template-columns: minmax(0, 1fr) auto;
  }
  .why {
    grid-column: 1 / -1;
  }
  .body {
    padding-left: var(--space-3);
  }
}
</style>

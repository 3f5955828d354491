<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import { computed, ref } from 'vue'
import { findingId, subjectOf } from '../../../main/explain/diagnosis/brief.ts'
import { referenceTo, sameReference, type ApiObject } from '../../../main/explain/objects/object.ts'
import { prose } from '../../../main/text/marked-text.ts'
import { useNotice } from '../../shared/stores/notices.ts'
import { showField } from '../../shared/stores/shown-field.ts'
import CauseText from '../../shared/design/CauseText.vue'
import { useChangeSearches } from './change-searches.ts'
import FindingEvidence from './FindingEvidence.vue'
import FindingFix from './FindingFix.vue'
import FindingLinks from './FindingLinks.vue'
import FindingSubject from './FindingSubject.vue'
import ReasonLabel from './ReasonLabel.vue'
import type { ObjectFinding } from './use-object-finding.ts'

/** What is wrong with an object, and the fix. The evidence and the tools for an unclear cause are one click away. */
const props = defineProps<{ object: ApiObject; finding: ObjectFinding }>()
const searches = useChangeSearches()
const shown = computed(() => searches.proven(props.finding.diagnosis))
const subject = computed(() => subjectOf(shown.value))
/** The object to edit. Undefined for a file on a node. */
const target = computed(() => (subject.value && 'kind' in subject.value.target ? subject.value.target : undefined))
const isElsewhere = computed(() => !sameReference(target.value, referenceTo(props.object)))
useNotice('inspector', () => [{ findingId: findingId(props.finding.diagnosis) }])
const isCloser = ref(false)
</script>

<template>
  <div class="finding-card" :class="{ warning: shown.warning, victim: finding.isVictim }">
    <div>
      <h2><ReasonLabel :finding="shown" :is-victim="finding.isVictim" /></h2>
      <p class="selectable">
        <CauseText :text="finding.effect ? prose`${shown.cause} ${finding.effect}` : shown.cause" />
      </p>
    </div>
    <dl v-if="isElsewhere"><FindingSubject :finding="shown" :brief="!!target" /></dl>
    <FindingFix :finding="finding.diagnosis" :brief="!isCloser" is-in-inspector>
      <button v-if="target && subject?.field" class="button" @click="showField(target, subject.field)">
        Show the field
      </button>
      <button class="second toggle" :aria-expanded="isCloser" @click="isCloser = !isCloser">
        <ChevronRight :size="14" aria-hidden="true" />Look closer
      </button>
      <FindingLinks v-if="isCloser" :finding="finding.diagnosis" />
    </FindingFix>
    <template v-if="isCloser">
      <dl v-if="target"><FindingSubject :finding="shown" /></dl>
      <FindingEvidence :finding="shown" :victims="[]" />
    </template>
  </div>
</template>

<style scoped>
.finding-card {
  --tint: var(--danger);
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
  padding: var(--space-2) var(--space-3) 10px;
  border: 1px solid color-mix(in srgb, var(--tint) 30%, transparent);
  border-radius: var(--radius-large);
  background: color-mix(in srgb, var(--tint) 7%, var(--depth-1));
  overflow-wrap: anywhere;
}
.warning {
  --tint: var(--warning);
}
.victim {
  --tint: var(--text-third);
}
dl {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: var(--space-2);
}
.toggle {
  display: flex;
  align-items: center;
  gap: 2px;
  min-height: 26px;
}
.toggle:hover {
  color: var(--text);
}
.toggle[aria-expanded='true'] svg {
  rotate: 90deg;
}
</style>

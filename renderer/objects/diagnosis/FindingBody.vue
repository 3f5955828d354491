<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import { computed, ref } from 'vue'
import { fixOf, subjectOf, unknownPart } from '../../../main/explain/diagnosis/brief.ts'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import ShowCallButton from '../../shared/components/ShowCallButton.vue'
import { openFiles } from '../../shared/stores/open-files.ts'
import CauseText from './CauseText.vue'
import { useChangeSearches } from './change-searches.ts'
import FindingEvidence from './FindingEvidence.vue'
import FindingFix from './FindingFix.vue'
import SuspectText from './SuspectText.vue'

/** What follows a finding's cause, in Problems and in the inspector. The slot holds further actions. */
const props = defineProps<{ finding: Finding; effect?: string | undefined; victims?: readonly ApiObject[] }>()
const searches = useChangeSearches()
const shown = computed(() => searches.proven(props.finding))
const subject = computed(() => subjectOf(shown.value))
const subjectLabel = computed(() => {
  if (!shown.value.suspects?.length) return 'Object'
  return shown.value.checked ? 'Suspect' : 'Culprit'
})
const callKey = computed(() => {
  const { call, callKey: own } = props.finding
  return call && !['api', 'eviction', 'url'].includes(call.failure.type) ? call.id : own
})
const showsEvidence = ref(false)
</script>

<template>
  <div class="finding-body">
    <dl>
      <template v-if="subject">
        <dt class="third">{{ subjectLabel }}</dt>
        <dd class="second selectable">
          <SuspectText :suspect="subject" linked />
          <template v-if="shown.checked && !shown.suspects?.length"> · {{ unknownPart(shown) }} not known</template>
        </dd>
      </template>
      <template v-if="effect">
        <dt class="third">Effect</dt>
        <dd class="selectable"><CauseText :text="effect" /></dd>
      </template>
      <dt class="third">{{ fixOf(finding).type === 'check' ? 'Next' : 'Fix' }}</dt>
      <dd><FindingFix :finding="finding" /></dd>
    </dl>
    <div class="foot">
      <button class="second toggle" :aria-expanded="showsEvidence" @click="showsEvidence = !showsEvidence">
        <ChevronRight :size="14" aria-hidden="true" />Evidence
      </button>
      <ShowCallButton v-if="callKey" :call-key="callKey" />
      <button
        v-if="finding.refusal && isAvailable('observe.files')"
        class="button"
        @click="openFiles(finding.refusal.pod, finding.refusal)"
      >
        Show in Files
      </button>
      <slot />
    </div>
    <FindingEvidence v-if="showsEvidence" :finding="shown" :victims="victims ?? []" />
  </div>
</template>

<style scoped>
.finding-body {
  --label-width: 52px;
  container: finding / inline-size;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-2);
  max-width: 860px;
  overflow-wrap: anywhere;
}
dl {
  display: grid;
  grid-template-columns: var(--label-width) minmax(0, 1fr);
  gap: 6px var(--space-2);
}
dt {
  white-space: nowrap;
}
.foot {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-1) var(--space-4);
}
.toggle {
  display: flex;
  align-items: center;
  gap: 2px;
  min-height: 24px;
  margin-left: -3px;
}
.toggle:hover {
  color: var(--text);
}
.toggle[aria-expanded='true'] svg {
  rotate: 90deg;
}
</style>

<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import { computed, ref } from 'vue'
import { fixOf } from '../../../main/explain/diagnosis/brief.ts'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import type { Prose } from '../../../main/text/marked-text.ts'
import CauseText from '../../shared/design/CauseText.vue'
import { useChangeSearches } from './change-searches.ts'
import FindingEvidence from './FindingEvidence.vue'
import FindingFix from './FindingFix.vue'
import FindingLinks from './FindingLinks.vue'
import FindingSubject from './FindingSubject.vue'

/** What follows a finding's cause, in Problems. The slot holds further actions. */
const props = defineProps<{ finding: Finding; effect?: Prose | undefined; victims?: readonly ApiObject[] }>()
const searches = useChangeSearches()
const shown = computed(() => searches.proven(props.finding))
const showsEvidence = ref(false)
</script>

<template>
  <div class="finding-body">
    <dl>
      <FindingSubject :finding="shown" />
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
      <FindingLinks :finding="finding" />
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

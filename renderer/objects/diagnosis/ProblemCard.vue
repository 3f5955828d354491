<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import { computed, ref } from 'vue'
import { identityOf, referenceTo, type ApiObject } from '../../shared/api/object.ts'
import { counted } from '../../shared/format/number.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import CauseText from './CauseText.vue'
import type { Finding } from './diagnosis.ts'
import FindingDetails from './FindingDetails.vue'
import ReasonLabel from './ReasonLabel.vue'

/** `objects` starts with the origin of the problem. */
const props = defineProps<{ finding: Finding; objects: readonly ApiObject[]; initiallyOpen: boolean }>()
const open = ref(props.initiallyOpen)
const origin = computed(() => props.objects[0] && referenceTo(props.objects[0]))
const linksMax = 12
</script>

<template>
  <li class="problem" :class="{ open }">
    <h2>
      <button class="summary" :aria-expanded="open" @click="open = !open">
        <ReasonLabel :finding="finding" class="why" />
        <span class="words">
          <CauseText :text="finding.cause" />
          <span v-if="origin" class="third where">
            {{ origin.kind }} <span class="fact second">{{ origin.name }}</span>
            <template v-if="origin.namespace"> in {{ origin.namespace }}</template>
            <template v-if="objects.length > 1"> · affects {{ counted(objects.length - 1, 'other object') }}</template>
          </span>
        </span>
        <ChevronRight :size="15" class="chevron third" aria-hidden="true" />
      </button>
    </h2>
    <div v-if="open" class="body">
      <FindingDetails :finding="finding" />
      <ul v-if="objects.length" class="objects" aria-label="Affected objects">
        <li v-for="object in objects.slice(0, linksMax)" :key="identityOf(object)">
          <span class="third">{{ object.kind }}</span><ObjectLink :reference="referenceTo(object)" />
        </li>
        <li v-if="objects.length > linksMax" class="third">and {{ objects.length - linksMax }} more</li>
      </ul>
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
.where {
  font-size: var(--size-2);
}
.chevron {
  margin-top: 2px;
  transition: rotate var(--motion);
}
.open .chevron {
  rotate: 90deg;
}
.body {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3);
  padding: var(--space-2) var(--space-4) var(--space-3) 208px;
}
.objects {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1);
  font-size: var(--size-2);
}
.objects li {
  display: flex;
  align-items: baseline;
  gap: 6px;
  max-width: 100%;
  padding: 2px 8px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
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

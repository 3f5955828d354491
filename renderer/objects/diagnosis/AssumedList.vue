<script setup lang="ts">
import { ChevronRight, CircleHelp } from '@lucide/vue'
import { reactive, ref } from 'vue'
import { keyOf } from '../../../main/explain/objects/object.ts'
import { detailsOf, originText, type AssumedEntry } from '../../../main/explain/problems/assumed/lines.ts'
import CauseText from '../../shared/design/CauseText.vue'
import SuspectText from './SuspectText.vue'

defineProps<{ entries: readonly AssumedEntry[] }>()

const pageSize = 50
const limit = ref(pageSize)
const open = reactive(new Set<string>())
const idOf = ({ object, application, field, text }: AssumedEntry): string =>
  field ? `${keyOf(object)} ${field} ${text}` : (application ?? keyOf(object))
</script>

<template>
  <section class="assumed" aria-label="Assumed">
    <h2>Assumed <span class="second">Orrery does not simulate these, so they neither passed nor failed.</span></h2>
    <ul class="entries">
      <li v-for="entry in entries.slice(0, limit)" :key="idOf(entry)">
        <button
          class="summary"
          :aria-expanded="open.has(idOf(entry))"
          @click="open.delete(idOf(entry)) || open.add(idOf(entry))"
        >
          <CircleHelp v-if="entry.onRealCluster" :size="14" class="doubt" role="img" aria-label="May hide a mistake" />
          <span v-if="entry.onRealCluster" class="words">
            <CauseText :text="`${entry.text} ${entry.onRealCluster}`" />
            <span class="second where"
              ><SuspectText :suspect="{ target: entry.object, field: entry.field }" /> {{ originText(entry) }}</span
            >
          </span>
          <span v-else class="words">
            <template v-if="entry.application">{{ entry.application }}</template>
            <SuspectText v-else :suspect="{ target: entry.object }" /> <span class="second">· {{ entry.text }}</span>
          </span>
          <ChevronRight :size="15" class="chevron third" aria-hidden="true" />
        </button>
        <ul v-if="open.has(idOf(entry))" class="records selectable">
          <li v-for="({ object, fields, text }, index) in detailsOf(entry)" :key="index">
            <SuspectText :suspect="{ target: object, field: fields }" linked />
            <span v-if="!entry.onRealCluster" class="second"> · {{ text }}</span>
          </li>
        </ul>
      </li>
    </ul>
    <button v-if="entries.length > limit" class="button" @click="limit += pageSize">
      Show more ({{ entries.length - limit }} left)
    </button>
  </section>
</template>

<style scoped>
.assumed {
  display: grid;
  flex: none;
  gap: var(--space-2);
}
h2 {
  font-weight: 600;
}
h2 span {
  margin-left: var(--space-2);
  font-weight: 400;
}
.entries {
  border: 1px dashed var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
  overflow: hidden;
}
.entries > li + li {
  border-top: 1px solid var(--hairline);
}
.summary {
  display: flex;
  gap: var(--space-2);
  width: 100%;
  padding: 5px var(--space-3);
  outline-offset: -2px;
  overflow-wrap: anywhere;
}
.summary:hover {
  background: var(--depth-hover);
}
.summary > svg {
  flex: none;
  margin-top: 3px;
}
.words {
  flex: 1;
}
.where {
  display: block;
}
.doubt {
  color: var(--warning);
}
[aria-expanded='true'] .chevron {
  rotate: 90deg;
}
.records {
  display: grid;
  gap: 4px;
  padding: 0 var(--space-3) var(--space-2) 34px;
}
</style>

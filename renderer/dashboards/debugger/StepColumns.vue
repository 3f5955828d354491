<script setup lang="ts">
import { computed } from 'vue'
import type { StepRead, StepReport, WorkItem } from '../../../preload/contract/debugger.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import { ageText } from '../../../main/text/time.ts'
import { openTraceOf } from '../../shared/stores/open-trace.ts'
import FieldChanges from './FieldChanges.vue'
import ReportColumn from './ReportColumn.vue'
import { decisionText, readText, wakeTexts, writeSummary, writeVerb } from './step-text.ts'

/** One step. Without a `report`, the item has yet to be done. */
const props = defineProps<{ item: WorkItem; report: StepReport | undefined; expanded: boolean }>()
defineEmits<{ expand: [] }>()
const isStale = ({ objects }: StepRead): boolean => objects.some(({ stale }) => stale)
const reads = computed(() => props.report?.read.toSorted((a, b) => Number(isStale(b)) - Number(isStale(a))) ?? [])
const summary = computed(() => (props.report ? writeSummary(props.report) : []))
const wakes = computed(() => wakeTexts(props.item))
const outcomes = {
  running: 'still at work',
  done: '',
  conflict: 'conflict, so it retries',
  failed: 'failed, so it retries',
}
const unknown = { Read: 'What will it look at?', Decided: 'What will it find?', Wrote: 'What will it change?' }
</script>

<template>
  <div class="report-columns" role="group" :aria-label="report ? 'Last step' : 'Next step'" aria-live="polite">
    <ReportColumn title="Woken by" :share="4" :note="!expanded && wakes.length > 1 ? `first of ${wakes.length}` : ''">
      <p v-for="text in wakes.slice(0, expanded ? undefined : 1)" :key="text" :class="{ entry: expanded }">
        {{ text }}
      </p>
    </ReportColumn>
    <template v-if="report">
      <ReportColumn
        title="Read"
        :share="4"
        :note="reads.some(({ source }) => source === 'cache') ? 'from its cache' : ''"
      >
        <p v-if="reads.length === 0" class="second">No API object</p>
        <template v-if="expanded">
          <div v-for="(read, at) in reads" :key="at" class="entry">
            <b>{{ read.count === 1 ? read.kind : readText(read) }}</b>
            {{ read.source === 'api' ? 'from the API server' : '' }}
            <p v-for="object in read.objects" :key="`${object.namespace}/${object.name}`" class="object">
              <ObjectLink :reference="object" />
              <span class="fact" :class="object.stale ? 'error' : 'second'" title="resourceVersion"
                >rv {{ object.resourceVersion }}{{ object.stale ? ', stale' : '' }}</span
              >
            </p>
          </div>
        </template>
        <template v-else>
          <p
            v-for="(read, at) in reads.slice(0, reads.length > 3 ? 2 : 3)"
            :key="at"
            class="clip"
            :title="readText(read)"
          >
            <b v-if="isStale(read)" class="error">stale </b
            ><span v-if="read.source === 'api'" class="second">live </span>{{ readText(read) }}
          </p>
          <button v-if="reads.length > 3" class="second more" @click="$emit('expand')">
            and {{ reads.length - 2 }} more kinds
          </button>
        </template>
      </ReportColumn>
      <ReportColumn title="Decided" :share="6" :note="`for ${item.object?.name ?? item.key}`" tone="lit">
        <p class="reason">{{ decisionText(report) }}</p>
        <template v-if="expanded">
          <p v-if="report.requeueAfterMs" class="entry second">
            It asked to look again in {{ ageText(report.requeueAfterMs) }}.
          </p>
          <button class="button entry" @click="openTraceOf(report.traceId)">Open the trace</button>
        </template>
      </ReportColumn>
      <ReportColumn
        title="Wrote"
        :share="6"
        :note="outcomes[report.outcome]"
        :tone="report.error ? 'broken' : undefined"
      >
        <p v-if="summary.length === 0" class="second">Nothing</p>
        <template v-if="expanded">
          <p v-for="({ text, error }, at) in report.effects" :key="at" class="fact" :class="{ error }">
            {{ text }} {{ error }}
          </p>
          <div v-for="write in report.wrote" :key="write.spanId" class="entry">
            <p class="object">
              <b>{{ writeVerb(write) }} {{ write.object.kind }}</b> <ObjectLink :reference="write.object" />
            </p>
            <FieldChanges :changes="write.changes" />
          </div>
          <p v-if="report.writeCount > report.wrote.length">
            Only the first {{ report.wrote.length }} of {{ report.writeCount }} writes were kept.
          </p>
        </template>
        <template v-else>
          <p v-for="({ text, failed }, at) in summary" :key="at" :class="{ error: failed }">{{ text }}</p>
        </template>
        <p v-if="report.outcome === 'conflict' && !expanded">The object has changed since the version that it read.</p>
        <p v-else-if="report.error">{{ report.error }}</p>
      </ReportColumn>
    </template>
    <template v-else>
      <ReportColumn
        v-for="(question, title) in unknown"
        :key="title"
        :title="title"
        :share="title === 'Read' ? 4 : 6"
        tone="missing"
        >{{ question }}</ReportColumn
      >
    </template>
  </div>
</template>

<style scoped>
.more {
  text-decoration: underline dotted;
}
.entry {
  margin-top: 6px;
}
.object {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  column-gap: 6px;
}
.object button {
  min-height: 24px;
}
</style>

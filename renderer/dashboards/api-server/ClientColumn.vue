<script setup lang="ts">
import { computed } from 'vue'
import type { WorkItem } from '../../../preload/contract/work.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useWork } from '../../shared/stores/work.ts'
import ShortName from '../picture/ShortName.vue'
import { requestLabel, senderName } from './request-text.ts'
import { hasFailed, type RequestRecord } from './shown-requests.ts'

/** The subject's requests by their clients, oldest first. */
const props = defineProps<{ requests: readonly RequestRecord[]; chosen: RequestRecord; rows: number }>()
const emit = defineEmits<{ choose: [request: RequestRecord] }>()
const work = useWork()
const isChosen = ({ key }: RequestRecord): boolean => key === props.chosen.key
const sortOf = ({ facts: { summary } }: RequestRecord): string => `${summary.client} ${summary.resource}`
/** Where not all fit, it keeps the user's own, and then only one of each sort. */
function rankOf(request: RequestRecord): number {
  if (isChosen(request)) return 0
  if (request.facts.summary.isUsers) return 1
  return props.requests.find((each) => sortOf(each) === sortOf(request)) === request ? 2 : 3
}
const shown = computed(() => {
  if (props.requests.length <= props.rows) return props.requests
  const kept = props.requests
    .filter((each) => rankOf(each) < 3)
    .sort((a, b) => rankOf(a) - rankOf(b))
    .slice(0, props.rows)
  return props.requests.filter((each) => kept.includes(each))
})
const rest = computed(() => work.steps.filter(({ pick }) => !shown.value.some(({ key }) => key === pick.key)))

function codeOf({ facts }: RequestRecord): string {
  if (hasFailed(facts) && facts.code < 400) return facts.error ? 'error' : `exit ${facts.exitCode}`
  return String(facts.code || '…')
}

function chooseOther(item: WorkItem, close: () => void): void {
  close()
  work.pick(item)
}
</script>

<template>
  <div class="clients" role="group" aria-label="Clients" data-part="clients">
    <h2 class="heading">Clients <small>in order</small></h2>
    <button
      v-for="each in shown"
      :key="each.key"
      class="tile"
      :class="{ lit: isChosen(each), muted: !isChosen(each) && !each.facts.summary.isUsers }"
      :aria-pressed="isChosen(each)"
      :data-anchor="`client ${each.key}`"
      :title="`${each.facts.summary.client}: ${requestLabel(each.facts.summary)}`"
      @click="emit('choose', each)"
    >
      <b class="clip">{{ senderName(each.facts.summary) }}</b>
      <span class="fact" :class="hasFailed(each.facts) ? 'error' : 'third'">{{ codeOf(each) }}</span>
      <span class="fact request"
        ><span class="clip">{{ each.facts.summary.verb }} {{ each.facts.summary.resource }}</span>
        <ShortName
          v-if="each.facts.summary.isUsers && each.facts.summary.name"
          :name="each.facts.summary.name"
          :style="{ '--least': `${Math.min(14, each.facts.summary.name.length)}ch` }"
      /></span>
    </button>
    <MoreItems v-slot="{ close }" :count="rest.length" label="Other requests">
      <button v-for="each in rest" :key="each.pick.key" class="other" @click="chooseOther(each, close)">
        <span class="fact">{{ each.label }}</span> <span class="second">{{ each.note }}</span>
      </button>
    </MoreItems>
  </div>
</template>

<style scoped>
.clients {
  display: flex;
  flex-direction: column;
  gap: 4px;
  min-width: 0;
}
.clients button.tile {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 0 6px;
  padding-block: 2px;
}
.muted b {
  font-weight: 400;
}
/* A name with too little room wraps out of sight. */
.request {
  display: flex;
  flex-wrap: wrap;
  grid-column: span 2;
  gap: 0.6em;
  height: 1lh;
  overflow: clip;
}
.request > :last-child:not(:first-child) {
  flex: 1 1 var(--least);
  min-width: var(--least);
  font-size: inherit;
}
.other {
  min-height: 24px;
  text-align: left;
}
.other:hover {
  color: var(--accent-text);
}
@container picture (max-width: 1060px) {
  .clients {
    flex-direction: row;
    align-items: center;
    grid-column: 1 / -1;
  }
  h2 {
    display: none;
  }
  button.tile {
    flex: 0 1 240px;
  }
}
</style>

<script setup lang="ts">
import { computed } from 'vue'
import type { RequestSummary } from '../../../preload/contract/dashboards.ts'
import { requestLabel } from './request-text.ts'

/** The user's last commands, above the cluster's own clients. */
const props = defineProps<{
  commands: readonly RequestSummary[]
  clients: readonly RequestSummary[]
  clientCount: number
  chosen: RequestSummary | undefined
  rows: number
}>()
defineEmits<{ choose: [spanId: number] }>()
const shown = computed(() => {
  const { commands, clients, chosen, rows } = props
  const own = commands.slice(0, Math.ceil(rows / 2))
  const pinned = chosen && !own.some(({ spanId }) => spanId === chosen.spanId) ? [chosen] : []
  const others = [...pinned, ...clients.filter(({ client }) => client !== pinned[0]?.client)].slice(
    0,
    rows - own.length,
  )
  return {
    own,
    all: [...own, ...others.sort((a, b) => a.client.localeCompare(b.client))],
    rest: props.clientCount - others.length,
  }
})
</script>

<template>
  <div class="clients" role="group" aria-label="Clients" data-part="clients">
    <h2 class="heading">
      Clients <small v-if="shown.rest > 0">{{ shown.rest }} more not shown</small>
    </h2>
    <button
      v-for="each in shown.all"
      :key="shown.own.includes(each) ? each.spanId : each.client"
      class="tile"
      :class="{ lit: each.spanId === chosen?.spanId, muted: !shown.own.includes(each) }"
      :aria-pressed="each.spanId === chosen?.spanId"
      :data-anchor="`client ${each.spanId}`"
      :title="`${each.client}: ${requestLabel(each)}`"
      @click="$emit('choose', each.spanId)"
    >
      <b class="clip">{{ each.client }}</b>
      <span class="fact" :class="each.code >= 400 ? 'error' : 'third'">{{ each.code || '…' }}</span>
      <span class="fact small clip request">{{ requestLabel(each) }}</span>
    </button>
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
.request {
  grid-column: span 2;
}
@container picture (max-width: 900px) {
  .clients {
    flex-direction: row;
    grid-column: 1 / -1;
  }
  h2 {
    display: none;
  }
  button {
    flex: 1;
  }
}
</style>

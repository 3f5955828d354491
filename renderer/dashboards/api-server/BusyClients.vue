<script setup lang="ts">
import { computed } from 'vue'
import { counted } from '../../../main/text/number.ts'
import FittedName from '../../shared/design/FittedName.vue'
import MoreItems from '../../shared/design/MoreItems.vue'
import CountButton from '../now/CountButton.vue'
import { groupOf } from '../now/counts.ts'
import { clientNote, clientTitle, describeRequest } from './count-text.ts'
import type { RequestGroup } from './request-counts.ts'

/** The clients that asked most in the last minute, and those that keep a watch open. There are no `clients` in a gap. */
const props = defineProps<{ clients: readonly RequestGroup[] | undefined; watching: readonly string[]; rows: number }>()
/** The user's own stay in sight, however few. */
const shown = computed(() => {
  const all = props.clients ?? []
  const first = all.slice(0, props.rows)
  const own = all.slice(props.rows).find(({ key }) => key === '(user)')
  return own && first.length > 2 ? first.with(-1, own) : first
})
const others = computed(() => props.clients?.filter((each) => !shown.value.includes(each)) ?? [])
</script>

<template>
  <div class="clients" role="group" aria-label="Clients" data-part="clients">
    <h2 class="heading">Who asks <small v-if="shown.length > 0">requests</small></h2>
    <div v-for="client in shown" :key="client.key" class="tile" :data-anchor="`client ${client.key}`">
      <b><FittedName v-bind="clientTitle(client)" /></b>
      <CountButton :group="client" :label="`Requests of ${clientTitle(client).name}`" :describe="describeRequest" />
      <span class="note second clip" :title="clientNote(client)">{{ clientNote(client) }}</span>
    </div>
    <span v-if="shown.length === 0" class="tile missing">{{ clients ? 'No request' : 'Not counted' }}</span>
    <p class="rest second">
      <span v-if="others.length > 0" class="others">
        {{ counted(others.length, 'other client') }}
        <CountButton
          :group="groupOf(others.flatMap(({ rows: own }) => own))"
          label="Requests of the other clients"
          :describe="describeRequest"
        />
      </span>
      <MoreItems :count="watching.length" text="Who keeps a watch open" label="Connected clients" :items="watching" />
    </p>
  </div>
</template>

<style scoped>
.clients {
  display: flex;
  flex-direction: column;
  gap: 6px;
  min-width: 0;
}
.tile:not(.missing) {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  column-gap: 6px;
}
b {
  display: flex;
  min-width: 0;
}
.note {
  grid-column: span 2;
}
.rest {
  display: grid;
  flex: none;
  grid-auto-rows: 24px;
  align-items: center;
  padding-inline: 9px;
  white-space: nowrap;
}
.others {
  display: flex;
  justify-content: space-between;
  gap: var(--space-2);
}
.now > .clients {
  grid-row: 1 / -1;
  /* The wires run here. */
  margin-right: 12px;
}
@container picture (max-width: 1060px) {
  :not(.now) > .clients {
    flex-direction: row;
    align-items: center;
    grid-column: 1 / -1;
  }
}
@container picture (max-width: 900px) {
  .now > .clients {
    flex-direction: row;
    align-items: center;
    grid-area: 1 / 1 / auto / -1;
    margin-right: 0;
  }
  h2 {
    display: none;
  }
  .tile {
    flex: 0 1 200px;
  }
}
</style>

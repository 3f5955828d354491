<script setup lang="ts">
import MoreItems from '../../shared/design/MoreItems.vue'

/** The clients that are connected while no request of the user's is shown. */
defineProps<{ names: readonly string[]; rows: number }>()
</script>

<template>
  <div class="clients" role="group" aria-label="Clients" data-part="clients">
    <h2 class="heading">Clients <small v-if="names.length > 0">connected</small></h2>
    <span
      v-for="(name, index) in names.slice(0, rows)"
      :key="name"
      class="tile clip"
      :data-anchor="`client ${index}`"
      :title="name"
      >{{ name }}</span
    >
    <span v-if="names.length === 0" class="tile missing">No request</span>
    <MoreItems :count="names.length - rows" label="Other clients" :items="names.slice(rows)" />
  </div>
</template>

<style scoped>
.clients {
  display: flex;
  flex-direction: column;
  gap: 6px;
  min-width: 0;
}
@container picture (max-width: 1060px) {
  .clients {
    flex-direction: row;
    align-items: center;
    grid-column: 1 / -1;
    white-space: nowrap;
  }
}
</style>

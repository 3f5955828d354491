<script setup lang="ts">
import { computed } from 'vue'
import { actions, type Work } from './kubelet-figures.ts'
import WorkCount from './WorkCount.vue'

/** A kubelet's last minute in words. `none` stands where it did nothing. */
const props = defineProps<{
  work: Work
  of: string
  none?: string
  /** It says so if there was none. */ namesNoRestart?: boolean
}>()
const done = computed(() => actions.filter((action) => props.work[action].count > 0).reverse())
</script>

<template>
  <span class="work-counts" data-part="counts">
    <slot />
    <WorkCount v-for="action in done" :key="action" :work="work" :action="action" :of="of" has-noun />
    <span v-if="done.length === 0" class="third">{{ none }}</span>
    <span v-else-if="namesNoRestart && work.restart.count === 0" class="second">no restarts</span>
  </span>
</template>

<style scoped>
.work-counts {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  column-gap: var(--space-3);
  min-height: 24px;
}
</style>

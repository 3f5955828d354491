<script setup lang="ts">
import PickMark from './PickMark.vue'
import type { RuleLine } from './proxy-figures.ts'

/** Beside each rule: how the chosen one picks a pod, or why another cannot. Its parent sets `--pitch`. */
const props = defineProps<{
  shown: readonly RuleLine[]
  chosen: RuleLine | undefined
  /** Only then does a line without a rule mean that the rule was removed. */
  hasAllRules: boolean
  /** The playback has come to the pick. */
  isReached: boolean
}>()

function noteOf(line: RuleLine | undefined): string | undefined {
  if (!line) return undefined
  if (!line.rule) return props.hasAllRules ? 'removed' : undefined
  if (line.rule.endpointCount > 0) return undefined
  return line.rule.localOnly ? 'no local pod' : 'no ready pod'
}
</script>

<template>
  <div>
    <div v-for="(line, index) in shown" :key="line.key" class="beside">
      <PickMark
        v-if="line === chosen && line.rule"
        :rule="line.rule"
        :is-dropped="line.rule.localOnly"
        :is-reached="isReached"
        :is-crowded="noteOf(shown[index + 1]) !== undefined"
      />
      <span v-else :class="line.failed.count > 0 ? 'error' : 'second'" data-part="detail">{{ noteOf(line) }}</span>
    </div>
  </div>
</template>

<style scoped>
.beside {
  display: grid;
  place-content: center;
  height: min(38px, var(--pitch) - 4px);
  margin-bottom: max(4px, var(--pitch) - 38px);
  white-space: nowrap;
  --pick: min(52px, var(--pitch) + 6px);
}
@container picture (max-width: 760px) {
  .beside {
    line-height: 1;
    white-space: normal;
  }
  .beside :deep(.how) {
    display: none;
  }
}
</style>

<script setup lang="ts">
import { computed } from 'vue'
import type { History } from '../../../preload/contract/finding.ts'
import { historyText } from '../../../main/explain/diagnosis/brief.ts'
import { clockText } from '../../../main/text/time.ts'
import ChangeDiff from './ChangeDiff.vue'
import SuspectText from './SuspectText.vue'

/** Whether it ever worked, and the change after which it stopped. A change with an undo has its diff beside that. */
const props = defineProps<{ history: History }>()
const change = computed(() => props.history.change ?? props.history.nearby)
</script>

<template>
  <div class="history">
    <p class="selectable">
      {{ historyText(history) }}
      <template v-if="change">
        At {{ clockText(change.time) }},
        <SuspectText :suspect="{ target: change.target }" :linked="change.verb !== 'deleted'" /> was
        {{ change.verb }} by <bdi>{{ change.author }}</bdi>.
        <span v-if="!history.change" class="second">It changed at about that time, but no evidence leads to it.</span>
      </template>
      <span v-else-if="history.worked && !history.injected" class="second"
        >No recorded change is on the failing path.</span
      >
    </p>
    <ChangeDiff v-if="change?.fields.length && !change.undo" :change="change" />
  </div>
</template>

<style scoped>
.history {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
  overflow-wrap: anywhere;
}
</style>

<script setup lang="ts">
import type { Target } from '../../../preload/contract/debugger.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'

defineProps<{ type: 'hold' | 'delay'; target: Target }>()
const debug = useDebugger()
</script>

<template>
  <div class="actions">
    <button class="button" @click="debug.show(target)">Show the {{ target.title }}</button>
    <button v-if="type === 'hold'" class="button" @click="debug.release(target.id)">Release</button>
    <button v-else class="button" @click="debug.delayWatch(target.id, 0)">End the delay</button>
  </div>
</template>

<style scoped>
.actions {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
}
</style>

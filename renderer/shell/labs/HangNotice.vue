<script setup lang="ts">
import { restartLab } from './restart-lab.ts'

/** A branch or a replay cannot be restarted. */
defineProps<{ canRestart: boolean }>()
</script>

<template>
  <div class="caption-card warning" role="alert">
    <p><strong>The cluster is not responding.</strong> It is stopped if it does not recover within a minute.</p>
    <button v-if="canRestart" class="button" @click="restartLab('lab.recover')">Stop the command and restart</button>
    <slot />
  </div>
</template>

<style scoped>
.caption-card {
  flex-wrap: wrap;
  row-gap: 0;
}
p {
  flex: 1 1 20em;
}
</style>

<script setup lang="ts">
import { ref } from 'vue'
import { vFocus } from '../../shared/design/v-focus.ts'

defineEmits<{ open: [host: number, port: number] }>()
const host = ref(1)
const port = ref(80)
</script>

<template>
  <form @submit.prevent="$emit('open', host, port)">
    <select v-model="host" class="field" aria-label="Node">
      <option :value="1">controlplane</option>
      <option :value="2">node01</option>
    </select>
    <input v-model="port" v-focus class="field" type="number" min="1" max="65535" aria-label="Port" required />
    <button class="button">Open in browser</button>
  </form>
</template>

<style scoped>
form {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
}
input {
  width: 80px;
}
</style>

<script setup lang="ts">
import { ref } from 'vue'
import { useCluster } from '../../shared/stores/cluster.ts'

/** Binds to a node for which the picture has no room. */
defineEmits<{ bind: [node: string] }>()
const cluster = useCluster()
const node = ref('')
</script>

<template>
  <select v-model="node" class="field" aria-label="Another node">
    <option value="">Another node…</option>
    <option v-for="{ metadata } in cluster.nodes" :key="metadata.name">{{ metadata.name }}</option>
  </select>
  <button class="button" :disabled="!node" @click="$emit('bind', node)">Bind</button>
</template>

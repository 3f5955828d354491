<script setup lang="ts">
import { computed } from 'vue'
import EmptyState from './EmptyState.vue'

/** A dashboard's empty state for a standby replica. Both props are process IDs. */
const props = defineProps<{ process: string; leader: string }>()
const name = computed(() => props.process.split('@')[0])
const machines = computed(() => ({ mine: props.process.split('@')[1], leader: props.leader.split('@')[1] }))
</script>

<template>
  <EmptyState :title="`${name} on ${machines.mine} is on standby`"
    >The replica on {{ machines.leader }} is the leader and holds the Lease kube-system/{{ name }}. If the Lease
    expires, another takes over.</EmptyState
  >
</template>

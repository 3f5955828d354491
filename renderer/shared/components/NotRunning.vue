<script setup lang="ts">
import { useLab } from '../stores/lab.ts'
import EmptyState from '../design/EmptyState.vue'

/** A dashboard's empty state, for when its process is not running or has no data. */
defineProps<{ name: string; running: boolean; state: 'loading' | 'live' | 'last-known' | 'absent' }>()
const lab = useLab()
</script>

<template>
  <EmptyState v-if="!running && lab.machineryKnown" :title="`${name} is not running`"
    >If it was killed, the kubelet or systemd restarts it.</EmptyState
  >
  <EmptyState v-else-if="state === 'absent'" :title="`${name} has no data yet`"
    >The process is running but has not reported this state.</EmptyState
  >
  <EmptyState v-else title="Loading" busy />
</template>

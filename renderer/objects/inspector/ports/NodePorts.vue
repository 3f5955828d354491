<script setup lang="ts">
import { computed } from 'vue'
import type { ServicePort } from '../../../../main/api/generated/types.ts'
import { useLatest } from '../../../shared/bridge/stream.ts'
import HostPortList from './HostPortList.vue'

/** Where a Service's node ports are on this computer. */
const props = defineProps<{ ports: readonly ServicePort[] }>()
const { value: all } = useLatest('forward.ports', () => null)
const own = computed(() =>
  (all.value ?? []).filter((each) =>
    props.ports.some(
      ({ nodePort, protocol = 'TCP' }) => nodePort === each.nodePort && protocol.toLowerCase() === each.protocol,
    ),
  ),
)
</script>

<template>
  <section v-if="own.length > 0" aria-label="On this computer">
    <h2>On this computer</h2>
    <p v-if="own.some(({ port }) => !port)" class="second">
      This lab is untrusted, so it opens a port only when you ask.
    </p>
    <HostPortList :ports="own" :label="({ nodePort }) => `node port ${nodePort}`" />
  </section>
</template>

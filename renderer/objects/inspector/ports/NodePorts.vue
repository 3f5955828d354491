<script setup lang="ts">
import { computed } from 'vue'
import type { Service } from '../../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { hostHas } from '../../../shared/bridge/host.ts'
import { useLatest } from '../../../shared/bridge/stream.ts'
import HostPortList from '../../../shared/components/HostPortList.vue'

/** Where a Service's node ports are on this computer. */
const props = defineProps<{ service: ApiObject }>()
const ports = computed(() => ((props.service as Service).spec?.ports ?? []).filter(({ nodePort }) => nodePort))
const { value: all } = useLatest('forward.ports', () =>
  ports.value.length > 0 && hostHas('hostPorts') ? null : undefined,
)
const own = computed(() =>
  (all.value ?? []).filter((each) =>
    ports.value.some(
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

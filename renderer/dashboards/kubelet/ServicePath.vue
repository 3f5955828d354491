<script setup lang="ts">
import { ArrowRight } from '@lucide/vue'
import { computed } from 'vue'
import type { ProxyRules } from '../../../preload/contract/topics/node.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { counted } from '../../shared/format/number.ts'

/** Shows how this node's kube-proxy rules forward a connection from a cluster IP to an endpoint. */
const props = defineProps<{ rules: ProxyRules; mode: string }>()
const cluster = useCluster()
const endpointsMax = 8
const endpoints = computed(() =>
  props.rules.endpoints.slice(0, endpointsMax).map((endpoint) => ({
    ...endpoint,
    pod: cluster.pods.find(({ spec, status }) => {
      const { podIP, phase } = (status ?? {}) as { podIP?: string; phase?: string }
      return podIP === endpoint.address && phase === 'Running' && !(spec as { hostNetwork?: boolean }).hostNetwork
    })?.metadata.name,
  })),
)
</script>

<template>
  <div class="path" role="group" aria-label="Path from Service to endpoint">
    <p class="box">
      <b>Match the cluster IP</b>
      <span class="fact">{{ rules.clusterIPs[0] }}:{{ rules.port }}/{{ rules.protocol }}</span>
      <span v-if="mode === 'iptables'" class="third">KUBE-SERVICES chain</span>
    </p>
    <ArrowRight :size="16" class="third" aria-hidden="true" />
    <p v-if="endpoints.length === 0" class="box"><b>No usable endpoints</b>The connection fails.</p>
    <template v-else>
      <p class="box">
        <b>Pick one per connection</b>
        <span class="fact">{{ counted(rules.endpoints.length, 'endpoint') }}</span>
        <span v-if="mode === 'iptables'" class="third">KUBE-SVC chain</span>
      </p>
      <ArrowRight :size="16" class="third" aria-hidden="true" />
      <ul>
        <li v-for="{ address, port, local, pod } in endpoints" :key="`${address}:${port}`" class="box">
          <span
            ><b>DNAT to </b><span class="fact">{{ address }}:{{ port }}</span></span
          >
          <span class="third">{{ pod }} {{ local ? 'on this node' : '' }}</span>
        </li>
        <li v-if="rules.endpoints.length > endpointsMax" class="third">
          and {{ rules.endpoints.length - endpointsMax }} more
        </li>
      </ul>
    </template>
  </div>
</template>

<style scoped>
.path {
  display: grid;
  grid-template-columns: 1fr auto 1fr auto 1.5fr;
  align-items: center;
  gap: var(--space-2);
  padding: var(--space-3);
  font-size: var(--size-2);
  overflow-wrap: anywhere;
}
.box {
  display: grid;
  padding: 4px 10px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
  background: var(--depth-2);
}
b {
  font-weight: 600;
}
ul {
  display: grid;
  gap: 4px;
  padding-left: var(--space-2);
  border-left: 1px solid var(--text-third);
  border-radius: var(--radius);
}
</style>

<script setup lang="ts">
import type { HostPort } from '../../../preload/contract/port-forward.ts'
import { useToasts } from '../stores/toasts.ts'
import { call } from '../bridge/bridge.ts'
import StateMark from '../design/StateMark.vue'
import HostLink from './HostLink.vue'

/** Says where a lab's ports are on this computer, and opens those that wait for a click. */
defineProps<{ ports: readonly HostPort[]; label: (port: HostPort) => string }>()
const toasts = useToasts()

const addressOf = ({ protocol, port }: HostPort): string =>
  protocol === 'udp' ? `udp://127.0.0.1:${port}` : `http://127.0.0.1:${port}/`

function open(id: string): void {
  call('forward.open', { id }).catch((error: unknown) => toasts.failure('The port did not open', error))
}
</script>

<template>
  <ul v-if="ports.length > 0" aria-label="Ports on this computer" aria-live="polite">
    <li v-for="each in ports" :key="each.id">
      <StateMark :mark="each.port ? 'running' : 'pending'" :size="10" />
      <p class="selectable">
        <span class="fact">
          <template v-if="!each.port">Closed</template>
          <template v-else-if="each.protocol === 'udp'">{{ addressOf(each) }}</template>
          <HostLink v-else :url="addressOf(each)" />
          → {{ label(each) }}
        </span>
        <span v-if="each.port && each.wanted && each.port !== each.wanted" class="second moved">
          Port {{ each.wanted }} is not available on this computer.
        </span>
      </p>
      <button v-if="!each.port" class="button" :aria-label="`Open ${each.what}`" @click="open(each.id)">
        Open port
      </button>
    </li>
  </ul>
</template>

<style scoped>
ul {
  flex: none;
  max-height: 120px;
  overflow: auto;
}
li {
  display: grid;
  grid-template-columns: 10px minmax(0, 1fr) max-content;
  align-items: center;
  gap: 8px;
  min-height: 34px;
  padding: 3px 3px 3px 0;
  overflow-wrap: anywhere;
}
.moved {
  display: block;
}
</style>

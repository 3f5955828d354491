<script setup lang="ts">
import { computed } from 'vue'
import { useLab } from '../../../shared/stores/lab.ts'
import { useTime } from '../../../shared/stores/time.ts'
import { useToasts } from '../../../shared/stores/toasts.ts'
import { call } from '../../../shared/bridge/bridge.ts'
import { useLatest } from '../../../shared/bridge/stream.ts'
import StateMark from '../../../shared/design/StateMark.vue'
import HostLink from '../../../shared/components/HostLink.vue'

/** The port forwards of one object, or all of them. */
const props = defineProps<{ only?: { readonly namespace: string; readonly object: string } }>()
const [lab, time, toasts] = [useLab(), useTime(), useToasts()]
const { value: all } = useLatest('forward.state', () => null)
const forwards = computed(() =>
  (all.value ?? []).filter(
    ({ namespace, object }) => !props.only || (props.only.namespace === namespace && props.only.object === object),
  ),
)

function stop(id: number): void {
  call('forward.stop', { id }).catch((error: unknown) => toasts.failure('The port forward did not stop', error))
}
</script>

<template>
  <ul v-if="forwards.length && lab.connected" aria-label="Port forwards" aria-live="polite">
    <li v-for="{ id, url, error, object, namespace, port } in forwards" :key="id">
      <StateMark :mark="url ? 'running' : error ? 'failed' : 'pending'" :size="10" />
      <p class="fact selectable">
        <HostLink v-if="url" :url="url" />
        <template v-else>{{ error ? 'Ended' : time.paused ? 'Starts when the clock resumes' : 'Starting' }}</template>
        → {{ only ? port : `${object}:${port} in ${namespace}` }}
        <span v-if="error" class="error">{{ error }}</span>
      </p>
      <button class="button" @click="stop(id)">{{ error ? 'Dismiss' : 'Stop' }}</button>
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
  grid-template-columns: 10px minmax(0, max-content) max-content;
  align-items: center;
  gap: 8px;
  padding: 3px 3px 3px 0;
  overflow-wrap: anywhere;
}
.error {
  display: block;
  color: var(--danger);
}
</style>

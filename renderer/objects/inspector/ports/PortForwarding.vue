<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { useToasts } from '../../../shared/stores/toasts.ts'
import { call } from '../../../shared/bridge/bridge.ts'
import { buildCommand } from '../../../../main/text/build-command.ts'
import CommandHint from '../../../shared/components/CommandHint.vue'
import HostFeature from '../../../shared/design/HostFeature.vue'
import ForwardList from './ForwardList.vue'
import { forwardablePorts } from './ports.ts'

const props = defineProps<{ object: ApiObject }>()
const toasts = useToasts()
const { name, namespace = '' } = props.object.metadata
const target = { namespace, object: `${props.object.kind.toLowerCase()}/${name}` }
const ports = computed(() => forwardablePorts(props.object))
const port = ref(ports.value?.[0] ?? 80)

function start(next: number): void {
  port.value = next
  call('forward.start', { ...target, port: next }).catch((error: unknown) =>
    toasts.failure('The port was not forwarded', error),
  )
}
</script>

<template>
  <section v-if="ports" aria-label="Port forwarding">
    <h2>Port forwarding</h2>
    <HostFeature needs="hostPorts">
      <form @submit.prevent="start(port)">
        <button v-for="each in ports" :key="each" class="button" type="button" @click="start(each)">
          Forward {{ each }}
        </button>
        <template v-if="ports.length === 0">
          <input v-model.number="port" class="field" type="number" min="1" max="65535" required aria-label="Port" />
          <button class="button">Forward</button>
        </template>
      </form>
      <ForwardList :only="target" />
    </HostFeature>
    <CommandHint
      wrap
      :command="buildCommand('kubectl port-forward', [target.object, `:${port}`], { '-n': namespace })"
    />
  </section>
</template>

<style scoped>
form {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
  margin: 5px 0 2px;
}
</style>

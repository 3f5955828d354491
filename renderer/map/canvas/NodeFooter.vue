<script setup lang="ts">
import { LogOut, Power, Zap } from '@lucide/vue'
import { computed } from 'vue'
import type { MachineView } from '../../../preload/contract/observe.ts'
import { drainCommand } from '../../objects/inspector/actions.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { useFaults } from '../../shared/stores/faults.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { closeUpFooter } from './layout.ts'
import RequestBars from './RequestBars.vue'

/** How full a node is, and what can be done to its machine. */
const props = defineProps<{
  name: string
  node: ApiObject | undefined
  pods: readonly ApiObject[]
  machine: MachineView | undefined
}>()
const faults = useFaults()
const navigation = useNavigation()
const terminals = useTerminals()
const drain = computed(() => drainCommand(props.node?.metadata.name ?? props.name))
</script>

<template>
  <div class="footer" :style="{ height: `${closeUpFooter + 6}px` }">
    <RequestBars v-if="node" :node="node" :pods="pods" />
    <template v-if="machine">
      <button v-if="node" class="button" data-map-item tabindex="-1" :title="drain" @click="terminals.type(drain)">
        <LogOut :size="13" />Drain
      </button>
      <button class="button" data-map-item tabindex="-1" @click="faults.power(name, !machine.poweredOn)">
        <Power :size="13" />{{ machine.poweredOn ? 'Power off' : 'Power on' }}
      </button>
      <button
        class="button"
        data-map-item
        tabindex="-1"
        :aria-label="`Faults on ${name}`"
        title="Partition the node, or kill a process"
        @click="navigation.go('map', 'faults', name)"
      >
        <Zap :size="13" />Faults
      </button>
    </template>
  </div>
</template>

<style scoped>
.footer {
  display: flex;
  flex: none;
  align-items: center;
  justify-content: end;
  gap: var(--space-2);
  margin-top: auto;
  padding: 0 8px 4px 6px;
}
.requests {
  z-index: 2;
  flex: 0 1 520px;
  margin-right: auto;
  /* A Service's lines pass behind the figures. */
  background: var(--depth-2);
}
</style>

<script setup lang="ts">
import { Ban } from '@lucide/vue'
import { computed } from 'vue'
import type { Node } from '../../../main/api/generated/types.ts'
import { referenceTo } from '../../shared/api/object.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { buildCommand } from '../../shared/commands/build-command.ts'
import Dashboard from '../../shared/design/Dashboard.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import StateMark from '../../shared/design/StateMark.vue'
import TabRow from '../../shared/design/TabRow.vue'
import KubeletPanel from './KubeletPanel.vue'
import NodeOverview from './NodeOverview.vue'
import PodLifecycle from './PodLifecycle.vue'
import ProxyPanel from './ProxyPanel.vue'
import RuntimePanel from './RuntimePanel.vue'

const cluster = useCluster()
const lab = useLab()
const navigation = useNavigation()
const terminals = useTerminals()

/** The lab's machines, except the cloud provider's, plus Nodes that have no machine. */
const names = computed(() => [
  ...new Set([
    ...lab.machines
      .filter(({ processes }) => !processes.some((process) => process.name === 'cloud-provider'))
      .map((machine) => machine.name),
    ...cluster.nodes.map((node) => node.metadata.name),
  ]),
])
const name = computed(() =>
  names.value.includes(navigation.place.path[0] ?? '') ? navigation.place.path[0]! : (names.value[0] ?? ''),
)
const node = computed(() => cluster.nodes.find((candidate) => candidate.metadata.name === name.value))
const machine = computed(() => lab.machines.find((candidate) => candidate.name === name.value))
const pods = computed(() => cluster.podsByNode.get(name.value) ?? [])
const facts = computed(() => {
  const { spec, status } = (node.value ?? {}) as Partial<Node>
  const taints = spec?.taints?.map(({ key, effect }) => `${key}:${effect}`).join(', ') || 'none'
  return `kubelet ${status?.nodeInfo?.kubeletVersion ?? '–'}, up to ${status?.allocatable?.['pods'] ?? 0} pods. Taints: ${taints}.`
})
const tabTitles = { kubelet: 'kubelet', proxy: 'kube-proxy', runtime: 'Runtime', lifecycle: 'Pod lifecycle' } as const
type Tab = keyof typeof tabTitles
const tab = computed<string>({
  get: () => tabTitles[(navigation.place.path[1] ?? 'kubelet') as Tab] ?? 'kubelet',
  set: (title) =>
    navigation.go(
      'nodes',
      name.value,
      Object.entries(tabTitles).find(([, value]) => value === title)?.[0] ?? 'kubelet',
    ),
})
const sentence = computed(() =>
  machine.value?.poweredOn === false
    ? 'The machine is powered off.'
    : node.value
      ? `${cluster.health(node.value).sentence}. ${facts.value}`
      : 'Its kubelet has not registered a node yet.',
)

const isCordoned = (candidate: string): boolean =>
  (cluster.nodes.find((known) => known.metadata.name === candidate)?.spec as { unschedulable?: boolean } | undefined)
    ?.unschedulable === true

function markOf(candidate: string) {
  if (lab.machines.find((known) => known.name === candidate)?.poweredOn === false) return 'failed' as const
  const object = cluster.nodes.find((known) => known.metadata.name === candidate)
  return object ? cluster.health(object).mark : ('pending' as const)
}
</script>

<template>
  <div class="nodes">
    <nav aria-label="Nodes">
      <ul>
        <li v-for="candidate in names" :key="candidate">
          <button
            :class="{ here: candidate === name }"
            :aria-current="candidate === name ? 'page' : undefined"
            @click="navigation.go('nodes', candidate, navigation.place.path[1] ?? 'kubelet')"
          >
            <StateMark :mark="markOf(candidate)" :size="10" /><span class="name"
              ><span class="fact clip">{{ candidate }}</span
              ><span
                v-if="isCordoned(candidate)"
                class="cordoned"
                title="New pods are not scheduled here (kubectl cordon)"
                ><Ban :size="11" aria-hidden="true" />cordoned</span
              ></span
            ><span class="third fact">{{ cluster.podsByNode.get(candidate)?.length ?? 0 }}</span>
          </button>
        </li>
      </ul>
    </nav>
    <EmptyState v-if="!name" title="No nodes yet">A node appears when its kubelet registers it.</EmptyState>
    <Dashboard v-else :title="name" :sentence="sentence">
      <template #badge
        ><span v-if="machine" class="third fact badge">{{ machine.address }}</span></template
      >
      <template #tools>
        <button v-if="node" class="button" @click="navigation.selectObject(referenceTo(node))">Inspect node</button>
        <button
          v-if="machine"
          class="button"
          :title="buildCommand('ssh', [name])"
          @click="terminals.openAndFocus({ kind: 'node', machine: name })"
        >
          Log in
        </button>
      </template>
      <TabRow v-model="tab" :tabs="Object.values(tabTitles)" label="Node sections" class="tabs" />
      <NodeOverview v-if="node && tab === 'kubelet'" :process-id="lab.runtimeOf(name)?.id" :node="node" :pods="pods" />
      <KubeletPanel v-if="tab === 'kubelet'" :key="`kubelet ${name}`" :machine="name" />
      <ProxyPanel v-else-if="tab === 'kube-proxy'" :key="`proxy ${name}`" :machine="name" />
      <PodLifecycle v-else-if="tab === tabTitles.lifecycle" :machine="name" :pods="pods" />
      <RuntimePanel v-else :key="`runtime ${name}`" :machine="name" />
    </Dashboard>
  </div>
</template>

<style scoped>
.nodes {
  display: grid;
  grid-template-columns: 168px minmax(0, 1fr);
  height: 100%;
}
nav {
  min-height: 0;
  padding: var(--space-3) var(--space-2);
  border-right: 1px solid var(--hairline);
  overflow: auto;
}
nav button {
  display: grid;
  grid-template-columns: 12px minmax(0, 1fr) auto;
  align-items: center;
  gap: 8px;
  width: 100%;
  min-height: 28px;
  padding: 3px 8px;
  border-radius: 5px;
  font-size: var(--size-2);
}
nav button:hover {
  background: var(--depth-hover);
}
.name {
  display: grid;
  min-width: 0;
}
.cordoned {
  display: flex;
  align-items: center;
  gap: 4px;
  color: var(--text-second);
  font-size: var(--size-1);
}
.here {
  background: var(--depth-chosen);
}
.badge {
  font-size: var(--size-2);
  font-weight: 400;
}
.tabs {
  margin: -4px -16px 0;
}
</style>

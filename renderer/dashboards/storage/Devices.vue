<script setup lang="ts">
import { computed } from 'vue'
import { nodeReference } from '../../../main/explain/objects/object.ts'
import { useCore } from '../../shared/api/collection.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { counted } from '../../../main/text/number.ts'
import { deviceRows, type DeviceRow } from './devices.ts'
import { isOffered } from '../../shared/bridge/availability.ts'

/** The devices of DRA drivers and device plugins, and the pods that use them. */
const navigation = useNavigation()
const slices = useCore('resourceSlices')
const claims = useCore('resourceClaims')
const nodes = useCore('nodes')
const pods = useCore('pods')
const rows = computed(() => deviceRows(slices.items.value, claims.items.value, nodes.items.value, pods.items.value))

const columns: readonly DataColumn<DeviceRow>[] = [
  { title: 'Device', text: ({ name }) => name, mark: ({ taken }) => (taken > 0 ? 'running' : 'unknown'), grows: true },
  { title: 'Driver', hint: 'A DRA driver, or a device plugin’s resource', text: ({ offeredBy }) => offeredBy },
  { title: 'Node', text: ({ node }) => node || 'any' },
  { title: 'In use', text: ({ taken, count }) => `${taken}/${count}`, align: 'right' },
  { title: 'Pods', text: ({ pods: users }) => users.join(', ') || '–' },
]

function open(row: DeviceRow): void {
  const [namespace = '', name = ''] = row.pods[0]?.split('/') ?? []
  if (name) navigation.selectObject({ group: '', kind: 'Pod', namespace, name })
  else if (row.node) navigation.selectObject(nodeReference(row.node))
}
</script>

<template>
  <Panel title="Devices" :note="counted(rows.length, 'entry', 'entries')" fill class="whole">
    <DataTable
      label="Devices"
      :columns="columns"
      :rows="rows"
      :row-key="({ offeredBy, node, name }) => `${offeredBy} ${node} ${name}`"
      @choose="open"
    >
      <template #empty
        ><EmptyState
          v-if="!isOffered('workspace.list')"
          :title="slices.error.value ? 'Devices could not be read' : 'No devices'"
          >{{ slices.error.value?.message }}</EmptyState
        ><EmptyState v-else title="No devices"
          >Two samples provide devices: <span class="fact">kubectl apply -f dra-gpu.yaml</span> installs a DRA driver
          with GPUs, and <span class="fact">sample-device-plugin.yaml</span> a device plugin.</EmptyState
        ></template
      >
    </DataTable>
  </Panel>
  <CommandHint command="kubectl get resourceslices,resourceclaims -A" />
</template>

<style scoped>
.whole {
  flex: 1;
  min-height: 200px;
}
</style>

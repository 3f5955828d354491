<script setup lang="ts">
import { ref } from 'vue'
import { nodeReference } from '../../../main/explain/objects/object.ts'
import type { CloudView, InstanceRow } from '../../../preload/contract/topics/cloud.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import Panel from '../../shared/design/Panel.vue'
import { counted } from '../../../main/text/number.ts'
import { code, prose } from '../../../main/text/marked-text.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { wayBackInCluster } from '../../shared/stores/branches.ts'
import { askFirst } from '../../shared/stores/confirmation.ts'

defineProps<{ view: CloudView }>()
const navigation = useNavigation()
const toasts = useToasts()
const chosen = ref('')

const instanceColumns: readonly DataColumn<InstanceRow>[] = [
  {
    title: 'Instance',
    text: (row) => row.name,
    mark: (row) => (row.state === 'running' ? 'running' : row.state === 'pending' ? 'pending' : 'failed'),
    grows: true,
  },
  { title: 'Zone', text: (row) => row.zone },
  { title: 'Type', text: (row) => row.type },
  { title: 'State', text: (row) => row.state },
  { title: 'Group', text: (row) => row.group || '–' },
]

async function terminate(instance: string): Promise<void> {
  const confirmed = await askFirst({
    title: 'Terminate the instance?',
    action: 'Terminate',
    text: prose`The cloud deletes instance ${code(instance)} with its disk. Its pods stop without a drain.`,
    wayBack: wayBackInCluster(),
  })
  await confirmed
    ?.call('faults.terminateInstance', { instance })
    .catch((error: unknown) => toasts.failure(`${instance} was not terminated`, error))
}
</script>

<template>
  <Panel
    title="Instances"
    :note="
      view.nodeGroups.map(({ name, min, max, target }) => `${name}: ${target} of ${min}–${max}`).join(', ') ||
      counted(view.zones.length, 'zone')
    "
    fill
  >
    <template v-if="chosen" #tools
      ><button class="button" @click="navigation.selectObject(nodeReference(chosen))">Inspect node</button
      ><button class="button" @click="terminate(chosen)">Terminate {{ chosen }}…</button></template
    >
    <DataTable
      label="Instances"
      :columns="instanceColumns"
      :rows="view.instances"
      :row-key="(row) => row.id"
      :chosen="view.instances.find(({ name }) => name === chosen)?.id"
      @choose="(row) => (chosen = row.name)"
    />
  </Panel>
</template>

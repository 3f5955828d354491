<script setup lang="ts">
import { computed } from 'vue'
import { formatYaml } from '../../../main/api/machinery/codec/yaml-format.ts'
import { usePath } from '../../shared/api/collection.ts'
import { useDiscovery } from '../../shared/api/discovery.ts'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { releaseMark } from '../../../main/api/kinds/status-words.ts'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import RehearseButton from '../../shared/components/RehearseButton.vue'
import { showRehearseMenu } from '../../shared/stores/rehearsal.ts'
import Dashboard from '../../shared/design/Dashboard.vue'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { clockText } from '../../../main/text/time.ts'
import { objectsOf, releasesOf, type Release, type Revision } from './releases.ts'

const navigation = useNavigation()
const discovery = useDiscovery()
const secrets = usePath(() => '/api/v1/secrets?labelSelector=owner%3Dhelm')
const releases = computed(() => releasesOf(secrets.items.value))

/** `helm/NAMESPACE/NAME/REVISION`. */
const path = computed(() => navigation.place.path)
const release = computed(
  () => releases.value.find(({ key }) => key === path.value.slice(0, 2).join('/')) ?? releases.value[0],
)
const revision = computed(
  () => release.value?.revisions.find(({ number }) => String(number) === path.value[2]) ?? release.value?.revisions[0],
)
const objects = computed(() => objectsOf(revision.value?.manifest ?? '', release.value?.namespace ?? ''))
const values = computed(() =>
  Object.keys(revision.value?.values ?? {}).length > 0 ? formatYaml(revision.value?.values) : '',
)
const command = computed(() => {
  const { name = '', namespace, revisions = [] } = release.value ?? {}
  return revision.value === revisions[0]
    ? buildCommand('helm history', [name], { '-n': namespace })
    : buildCommand('helm rollback', [name, String(revision.value?.number)], { '-n': namespace })
})

const markOf = ({ status }: Revision): HealthMark => releaseMark(status)

function open(object: ObjectReference): void {
  navigation.selectObject(discovery.forKind(object)?.namespaced === false ? { ...object, namespace: '' } : object)
}

const releaseColumns: readonly DataColumn<Release>[] = [
  { title: 'Release', text: ({ name }) => name, mark: ({ revisions }) => markOf(revisions[0]!), grows: true },
  { title: 'Namespace', text: ({ namespace }) => namespace, tone: () => 'quiet' },
  { title: 'Chart', text: ({ revisions }) => revisions[0]!.chart },
  { title: 'Status', text: ({ revisions }) => revisions[0]!.status },
]
const revisionColumns: readonly DataColumn<Revision>[] = [
  { title: 'Revision', text: ({ number }) => String(number), sort: ({ number }) => number, mark: markOf },
  { title: 'Time', text: ({ updated }) => (updated ? clockText(Date.parse(updated)) : ''), tone: () => 'quiet' },
  { title: 'Status', text: ({ status }) => status },
  { title: 'Description', text: ({ description }) => description, grows: true },
]
const objectColumns: readonly DataColumn<ObjectReference>[] = [
  { title: 'Kind', text: ({ kind }) => kind },
  { title: 'Name', text: ({ name }) => name, grows: true },
]
</script>

<template>
  <Dashboard
    title="Helm"
    sentence="A release is an installed chart. Each install, upgrade and rollback adds a revision."
  >
    <template #tools
      ><RehearseButton :target="release && { type: 'release', namespace: release.namespace, name: release.name }"
    /></template>
    <EmptyState v-if="secrets.error.value && !release" title="Releases could not be read">{{
      secrets.error.value.message
    }}</EmptyState>
    <EmptyState v-else-if="secrets.state.value === 'loading'" title="Reading releases" busy />
    <template v-else-if="!release || !revision">
      <EmptyState title="No releases yet">Create a chart and install it in the terminal.</EmptyState>
      <CommandHint command="helm create shop && helm install shop ./shop" />
    </template>
    <template v-else>
      <div class="panels">
        <Panel title="Releases" :note="String(releases.length)" fill>
          <DataTable
            label="Releases"
            :columns="releaseColumns"
            :rows="releases"
            :row-key="({ key }) => key"
            :chosen="release.key"
            @choose="({ namespace, name }) => navigation.go('helm', namespace, name)"
            @menu="({ namespace, name }, event) => showRehearseMenu(event, { type: 'release', namespace, name })"
          />
        </Panel>
        <Panel title="Revisions" :note="release.name" fill>
          <DataTable
            label="Revisions"
            :columns="revisionColumns"
            :rows="release.revisions"
            :row-key="({ number }) => String(number)"
            :chosen="String(revision.number)"
            @choose="({ number }) => navigation.go('helm', release!.namespace, release!.name, String(number))"
          />
        </Panel>
        <Panel title="Objects" :note="`revision ${revision.number}`" fill>
          <DataTable
            label="Objects of the release"
            :columns="objectColumns"
            :rows="objects"
            :row-key="(object) => Object.values(object).join('/')"
            @choose="open"
          />
        </Panel>
        <Panel title="Values" :note="`revision ${revision.number} · ${revision.chart}`" fill>
          <pre v-if="values" class="fact selectable" tabindex="0">{{ values }}</pre>
          <p v-else class="second">No values were given, so the chart's defaults apply.</p>
        </Panel>
      </div>
      <CommandHint :command="command" />
    </template>
  </Dashboard>
</template>

<style scoped>
.panels {
  display: grid;
  flex: 1;
  grid-template: repeat(2, minmax(150px, 1fr)) / repeat(2, minmax(0, 1fr));
  gap: var(--space-3);
  min-height: 312px;
}
pre,
p {
  margin: 0;
  padding: var(--space-2) var(--space-3);
}
@container main (max-width: 760px) {
  .panels {
    flex: none;
    grid-template: repeat(4, 170px) / minmax(0, 1fr);
  }
}
</style>

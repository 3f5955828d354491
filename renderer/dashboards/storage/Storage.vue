<script setup lang="ts">
import { computed, ref } from 'vue'
import { useCore } from '../../shared/api/collection.ts'
import { identityOf, nameKey, referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { counted } from '../../../main/text/number.ts'
import { bytesOf } from '../../../main/api/machinery/quantity.ts'
import ChartGrid from '../charts/ChartGrid.vue'
import type { Chart } from '../charts/series.ts'
import { useLocalSamples } from '../charts/use-samples.ts'
import PictureView from '../frame/PictureView.vue'
import ClaimLanes from './ClaimLanes.vue'
import { claimOf, claimRows, phaseOf, volumeLocation } from './claims.ts'

const navigation = useNavigation()
const claims = useCore('persistentVolumeClaims')
const volumes = useCore('persistentVolumes')
const classes = useCore('storageClasses')
const attachments = useCore('volumeAttachments')
const pods = useCore('pods')
const search = ref('')

/** By the first segment of their route. A path of two segments is a claim's namespace and name. */
const tabs = { claims: 'Claims', volumes: 'Volumes', metrics: 'Metrics' } as const
const place = computed(() =>
  navigation.place.path.length === 1 && navigation.place.path[0]! in tabs
    ? (navigation.place.path[0] as keyof typeof tabs)
    : 'claims',
)
const tab = computed<string>({
  get: () => tabs[place.value],
  set: (title) =>
    navigation.go(
      'storage',
      ...Object.entries(tabs).flatMap(([name, value]) => (value === title && name !== 'claims' ? [name] : [])),
    ),
})

const matches = (text: string): boolean => text.toLowerCase().includes(search.value.trim().toLowerCase())
const cluster = useCluster()
const rows = computed(() =>
  claimRows({
    claims: claims.items.value,
    volumes: volumes.items.value,
    classes: classes.items.value,
    classesUnknown: classes.state.value !== 'live',
    attachments: attachments.items.value,
    pods: pods.items.value,
  }).map((row) => ({ ...row, mark: cluster.health(row.claim, { mark: row.mark, sentence: '' }).mark })),
)
const shown = computed(() => rows.value.filter(({ claim, className }) => matches(`${nameKey(claim)} ${className}`)))
const shownVolumes = computed(() =>
  volumes.items.value.filter((volume) => matches(`${volume.metadata.name} ${claimOf(volume)}`)),
)

interface VolumeSpec {
  readonly capacity?: { readonly storage?: string }
  readonly storageClassName?: string
  readonly persistentVolumeReclaimPolicy?: string
}
const specOf = (volume: ApiObject): VolumeSpec => (volume.spec ?? {}) as VolumeSpec
const volumeColumns: readonly DataColumn<ApiObject>[] = [
  {
    title: 'Volume',
    text: (volume) => volume.metadata.name,
    mark: (volume) => cluster.health(volume).mark,
    grows: true,
  },
  { title: 'Phase', text: phaseOf },
  { title: 'Size', text: (volume) => specOf(volume).capacity?.storage ?? '', align: 'right' },
  { title: 'Class', text: (volume) => specOf(volume).storageClassName || '–' },
  { title: 'Claim', text: (volume) => claimOf(volume) || '–' },
  { title: 'Reclaim policy', text: (volume) => specOf(volume).persistentVolumeReclaimPolicy ?? '' },
  { title: 'Source', text: volumeLocation, tone: () => 'quiet' },
]

const inPhase = (phase: string): number => claims.items.value.filter((claim) => phaseOf(claim) === phase).length
const samples = useLocalSamples(() => ({
  bound: inPhase('Bound'),
  pending: inPhase('Pending'),
  capacity: volumes.items.value.reduce((sum, volume) => sum + bytesOf(specOf(volume).capacity?.storage), 0),
}))
const charts: readonly Chart[] = [
  { title: 'Claims', series: ['bound', 'pending'].map((key) => ({ label: key, key })) },
  { title: 'PersistentVolumes', bytes: true, series: [{ label: 'capacity', key: 'capacity' }] },
]
</script>

<template>
  <PictureView title="Storage" :tabs="Object.values(tabs)" :tab="tab" @choose="tab = $event">
    <template v-if="place === 'claims' || place === 'volumes'" #tools
      ><input v-model="search" class="field" type="search" placeholder="Search" aria-label="Search storage"
    /></template>
    <ChartGrid v-if="place === 'metrics'" :samples="samples" :charts="charts" />
    <EmptyState
      v-else-if="place === 'volumes' && volumes.error.value && !volumes.items.value.length"
      title="Volumes could not be read"
      >{{ volumes.error.value.message }}</EmptyState
    >
    <EmptyState v-else-if="claims.error.value && rows.length === 0" title="Claims could not be read"
      ><span class="fact">{{ claims.error.value.message }}</span></EmptyState
    >
    <EmptyState v-else-if="claims.state.value === 'loading'" title="Reading claims" busy />
    <Panel
      v-else-if="place === 'volumes'"
      title="Volumes"
      :note="counted(shownVolumes.length, 'volume')"
      fill
      class="whole"
    >
      <DataTable
        label="Volumes"
        :columns="volumeColumns"
        :rows="shownVolumes"
        :row-key="identityOf"
        :object-of="referenceTo"
        @choose="(volume) => navigation.selectObject(referenceTo(volume))"
      >
        <template #empty
          ><EmptyState title="No volumes"
            >They appear when a claim is provisioned, or when you create one.</EmptyState
          ></template
        >
      </DataTable>
    </Panel>
    <EmptyState v-else-if="rows.length === 0" title="No claims yet"
      >A pod requests persistent storage with a PersistentVolumeClaim. A StatefulSet creates one for each of its
      pods.</EmptyState
    >
    <EmptyState v-else-if="shown.length === 0" title="No claim matches the search" />
    <ClaimLanes v-else :rows="shown" :chosen="navigation.place.path.join('/')" />
    <CommandHint v-if="place === 'volumes'" command="kubectl get pv,storageclass" />
  </PictureView>
</template>

<style scoped>
.whole {
  flex: 1;
  min-height: 200px;
}
</style>

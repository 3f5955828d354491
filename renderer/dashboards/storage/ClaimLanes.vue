<script setup lang="ts">
import { Database, FileText } from '@lucide/vue'
import { computed } from 'vue'
import { nameKey, referenceTo } from '../../../main/explain/objects/object.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { counted } from '../../../main/text/number.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import LanePicture from '../picture/LanePicture.vue'
import PodChip from '../picture/PodChip.vue'
import ShortName from '../picture/ShortName.vue'
import type { Wire } from '../picture/wire.ts'
import { phaseOf, volumeLocation, type ClaimRow, type ClaimUser } from './claims.ts'
import { vDraws } from '../../shared/design/v-draws.ts'

/** Each claim, between the pods that mount it and the volume that holds its data. */
const props = defineProps<{ rows: readonly ClaimRow[]; chosen: string | undefined }>()
const cluster = useCluster()
const navigation = useNavigation()
const usersMax = 3
const stages = [
  { title: 'Pods', text: 'The kubelet mounts it in their containers' },
  { title: 'Claim', text: 'A PVC requests a size, access modes and a class' },
  { title: 'Volume', text: 'A PV is the storage, bound to one claim. A class can provision it' },
]
const keyOf = ({ claim }: ClaimRow): string => nameKey(claim)
const unbound = computed(() => props.rows.filter(({ problem }) => problem).length)
const mountText = ({ container, path, node }: ClaimUser): string =>
  [container ? `${container} at ${path}` : 'not mounted', node && `on ${node}`].filter(Boolean).join(' ')

function wiresOf(row: ClaimRow): Wire[] {
  const [pods = '', claim = '', volume = ''] = ['pods', 'claim', 'volume'].map((stage) => `${stage} ${keyOf(row)}`)
  return [
    { from: pods, to: claim, straight: true, tone: row.users.length > 0 ? 'quiet' : 'missing' },
    {
      from: claim,
      to: volume,
      straight: true,
      tone: row.volume ? 'quiet' : row.mark === 'failed' ? 'failed' : 'missing',
    },
  ]
}
</script>

<template>
  <LanePicture
    label="Claims"
    columns="minmax(0, 6fr) minmax(0, 6fr) minmax(0, 5fr)"
    :stages="stages"
    :lanes="rows"
    :key-of="keyOf"
    :wires-of="wiresOf"
    :chosen="chosen"
  >
    <template #caption
      ><b>{{ counted(rows.length, 'claim') }}{{ unbound > 0 ? `, ${unbound} without a volume` : '' }}.</b> A claim
      outlives the pods that use it.</template
    >
    <template #default="{ lane }">
      <div class="tile" :class="{ missing: lane.users.length === 0 }" :data-anchor="`pods ${keyOf(lane)}`">
        <span v-for="user in lane.users.slice(0, usersMax)" :key="`${user.pod} ${user.container}`" class="line user">
          <PodChip :pod="user.pod" :mark="cluster.health(user.object).mark" />
          <span class="second clip" :title="mountText(user)">{{ mountText(user) }}</span>
        </span>
        <MoreItems
          :count="lane.users.length - usersMax"
          label="Other mounts"
          :items="lane.users.slice(usersMax).map((user) => `${user.pod}: ${mountText(user)}`)"
        />
        <template v-if="lane.users.length === 0"
          >No pod uses it.
          {{ lane.volume ? 'Its data stays until the claim is deleted.' : 'Add it to a pod’s spec.volumes.' }}</template
        >
      </div>
      <button
        v-draws="lane.claim"
        class="tile"
        :class="lane.mark === 'failed' ? 'broken' : 'own'"
        :data-anchor="`claim ${keyOf(lane)}`"
        @click="navigation.selectObject(referenceTo(lane.claim))"
      >
        <span class="line">
          <FileText :size="16" aria-hidden="true" />
          <b class="line"><ShortName :name="lane.claim.metadata.name" :namespace="lane.claim.metadata.namespace" /></b>
          <StateMark :mark="lane.mark" :size="11" :label="lane.mark" />
        </span>
        <span class="second clip">{{ [lane.size, lane.modes, lane.className || 'no class'].join(' · ') }}</span>
      </button>
      <button
        v-if="lane.volume"
        v-draws="lane.volume"
        class="tile"
        :data-anchor="`volume ${keyOf(lane)}`"
        :title="[lane.volume.metadata.name, lane.provisioner, volumeLocation(lane.volume)].filter(Boolean).join('\n')"
        @click="navigation.selectObject(referenceTo(lane.volume))"
      >
        <span class="line"
          ><Database :size="16" aria-hidden="true" /><b class="line"><ShortName :name="lane.volume.metadata.name" /></b
        ></span>
        <ShortName class="second" :name="volumeLocation(lane.volume)" />
        <span v-for="{ node, attached, error } in lane.attachments" :key="node" class="line second" :title="error">
          <StateMark :mark="attached ? 'running' : error ? 'failed' : 'pending'" :size="10" />
          <span class="clip"
            >{{ attached ? 'Attached to' : 'Attaching to' }} {{ node }}{{ error && `: ${error}` }}</span
          >
        </span>
      </button>
      <button
        v-else-if="lane.reservedVolume"
        v-draws="lane.reservedVolume"
        class="tile"
        :data-anchor="`volume ${keyOf(lane)}`"
        @click="navigation.selectObject(referenceTo(lane.reservedVolume))"
      >
        <span class="line"
          ><Database :size="16" aria-hidden="true" /><b class="line"
            ><ShortName :name="lane.reservedVolume.metadata.name" /></b
        ></span>
        <span class="second">{{ phaseOf(lane.reservedVolume) }}, and not bound to this claim</span>
      </button>
      <div v-else class="tile missing" :data-anchor="`volume ${keyOf(lane)}`">
        {{ lane.problem || 'Bound to a volume that cannot be read.' }}
      </div>
    </template>
  </LanePicture>
</template>

<style scoped>
.lane .user {
  flex-wrap: wrap;
  row-gap: 0;
}
svg {
  flex: none;
}
</style>

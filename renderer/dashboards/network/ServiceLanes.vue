<script setup lang="ts">
import { computed } from 'vue'
import SendTraffic from '../../experiments/traffic/SendTraffic.vue'
import { nameKey, referenceTo } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import BreakableText from '../../shared/design/BreakableText.vue'
import MoreItems from '../../shared/design/MoreItems.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { counted } from '../../../main/text/number.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import LanePicture from '../picture/LanePicture.vue'
import PodChip from '../picture/PodChip.vue'
import ShortName from '../picture/ShortName.vue'
import type { Wire } from '../picture/wire.ts'
import { tracePath, type EndpointRow, type ServiceRow } from './services.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import { vDraws } from '../../shared/design/v-draws.ts'

/** Each Service, from its name to its endpoints. The user's own come first. */
const props = defineProps<{ rows: readonly ServiceRow[]; chosen: string | undefined }>()
const cluster = useCluster()
const lab = useLab()
const navigation = useNavigation()
const endpointsMax = 4
const stages = [
  { title: 'Name', text: 'DNS resolves it to the address' },
  { title: 'Address', text: 'kube-proxy’s rules pick an endpoint' },
  { title: 'Endpoints', text: 'The ready pods that it selects, if their NetworkPolicies allow' },
]
const keyOf = ({ service }: ServiceRow): string => nameKey(service)
const isOwn = (row: ServiceRow): boolean => !isSystem(row.service) && keyOf(row) !== 'default/kubernetes'
const lanes = computed(() => props.rows.toSorted((a, b) => Number(isOwn(b)) - Number(isOwn(a))))
const unserved = computed(() => props.rows.filter(({ mark }) => mark !== 'running').length)
const markOf = ({ terminating, ready }: EndpointRow): 'terminating' | 'running' | 'pending' =>
  terminating ? 'terminating' : ready ? 'running' : 'pending'
const isExternal = ({ type }: ServiceRow): boolean => type === 'ExternalName'

function wiresOf(row: ServiceRow): Wire[] {
  const [name = '', address = '', pods = ''] = ['name', 'address', 'pods'].map((stage) => `${stage} ${keyOf(row)}`)
  const last: Wire = { from: address, to: pods, straight: true, tone: row.ready > 0 ? 'quiet' : 'missing' }
  return [{ from: name, to: address, straight: true }, ...(isExternal(row) ? [] : [last])]
}

const domainOf = ({ service: { metadata } }: ServiceRow): string =>
  [metadata.name, metadata.namespace, 'svc', lab.clusterDomain].filter(Boolean).join('.')
</script>

<template>
  <LanePicture
    label="Services"
    columns="minmax(176px, 6fr) minmax(146px, 4fr) minmax(0, 8fr)"
    :stages="stages"
    :lanes="lanes"
    :key-of="keyOf"
    :wires-of="wiresOf"
    :chosen="chosen"
  >
    <template #caption
      ><b>{{ counted(rows.length, 'Service') }}{{ unserved > 0 ? `, ${unserved} without a ready endpoint` : '' }}.</b> A
      Service gives a set of pods a stable name and address.</template
    >
    <template #default="{ lane }">
      <button
        v-draws="lane.service"
        class="tile"
        :class="isOwn(lane) ? 'own' : 'muted'"
        :data-anchor="`name ${keyOf(lane)}`"
        :aria-label="`Service ${keyOf(lane)}`"
        @click="navigation.selectObject(referenceTo(lane.service))"
      >
        <span class="line">
          <StateMark :mark="cluster.health(lane.service, { mark: lane.mark, sentence: '' }).mark" :size="11" />
          <b class="line"><ShortName :name="lane.service.metadata.name" /></b>
        </span>
        <span class="fact second domain"><BreakableText :text="domainOf(lane)" /></span>
      </button>
      <div
        class="tile"
        :class="isOwn(lane) ? 'own' : 'muted'"
        :data-anchor="`address ${keyOf(lane)}`"
        :title="lane.ports"
      >
        <span class="fact clip selectable">{{ lane.addresses === 'None' ? 'none (headless)' : lane.addresses }}</span>
        <span class="second clip">{{ [lane.type, lane.ports].filter(Boolean).join(' · ') }}</span>
      </div>
      <div class="ends" :data-anchor="`pods ${keyOf(lane)}`">
        <div class="pods">
          <template v-for="each in lane.endpoints.slice(0, endpointsMax)" :key="`${each.address} ${each.ports}`">
            <PodChip v-if="each.pod" :pod="each.pod" :mark="markOf(each)" />
            <span v-else class="line fact second"><StateMark :mark="markOf(each)" :size="10" />{{ each.address }}</span>
          </template>
          <MoreItems
            :count="lane.endpoints.length"
            :text="lane.endpoints.length > endpointsMax ? `all ${lane.endpoints.length}` : 'addresses'"
            label="Endpoints"
            :items="lane.endpoints.map(({ address, ports, pod, node }) => `${address} port ${ports} ${pod} ${node}`)"
          />
          <span v-if="lane.endpoints.length === 0" class="second">{{
            isExternal(lane) ? 'None: DNS answers with that name' : 'No endpoints'
          }}</span>
        </div>
        <span v-if="isOffered('packet.trace') && (isOwn(lane) || keyOf(lane) === chosen)" class="line">
          <button
            class="button"
            title="Trace one connection to it"
            @click="navigation.go('network', ...tracePath(lane))"
          >
            Test reachability
          </button>
          <SendTraffic :reference="referenceTo(lane.service)" />
        </span>
      </div>
    </template>
  </LanePicture>
</template>

<style scoped>
.domain {
  overflow-wrap: anywhere;
}
.ends,
.pods {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 6px;
  min-width: 0;
}
.ends {
  justify-content: space-between;
  padding-left: 6px;
}
</style>

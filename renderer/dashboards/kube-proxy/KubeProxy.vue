<script setup lang="ts">
import { computed } from 'vue'
import { machineOf } from '../../../preload/contract/process-id.ts'
import { useCore } from '../../shared/api/collection.ts'
import { learnSystemNames } from '../../shared/api/system-names.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import { useComponents } from '../../shared/stores/components.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ComponentDashboard from '../frame/ComponentDashboard.vue'
import type { Suggestion } from '../frame/suggestion.ts'
import ConnectionsPanel from './ConnectionsPanel.vue'
import type { ProxyRecord } from './proxy-story.ts'
import ProxyNow from './ProxyNow.vue'
import ProxyPicture from './ProxyPicture.vue'
import RulesPanel from './RulesPanel.vue'
import { useProxyScene } from './use-proxy-scene.ts'
import { tabs } from './view.ts'

const services = useCore('services')
learnSystemNames('Service', () => services.items.value)
const navigation = useNavigation()
const proxy = useProxyScene()
const components = useComponents()
/** Without DNS, the kubelet fills in the address from the Service's variable. */
const shop = computed(() => (components.assembly && !components.stateOf('dns') ? "'$(SHOP_SERVICE_HOST)'" : 'shop'))
const suggestions = computed((): Suggestion[] => [
  {
    label: 'Create a Service',
    command: 'kubectl create svc clusterip shop --tcp=80 && kubectl create deploy shop --image=nginx --replicas=3',
  },
  {
    label: 'Connect to it',
    command: `kubectl run visitor --image=busybox --rm -i --restart=Never -- wget -qO- ${shop.value}`,
  },
  { label: 'Take its pods away', command: 'kubectl scale deploy shop --replicas=0' },
])

function showRule(key: string): void {
  proxy.port = key
  proxy.chosen = undefined
  navigation.adjust({ tab: undefined })
}

/** Draws it on its own node. */
function showConnection(record: ProxyRecord): void {
  const on = machineOf(record.process)
  proxy.port = undefined
  proxy.chosen = record
  navigation.adjust({ tab: undefined, on })
}
</script>

<template>
  <ComponentDashboard :instance="proxy.instance" :tabs="tabs" :suggestions="suggestions">
    <ProxyNow
      v-if="proxy.view && proxy.scene?.standing && proxy.instance.chosen"
      :view="proxy.view"
      :is-view-partial="proxy.isViewPartial"
      :scene="proxy.scene"
      :machine="proxy.machine"
      :is-all="proxy.instance.isAll"
      :is-chosen="proxy.port !== undefined"
      @choose="showRule"
    />
    <ProxyPicture
      v-else-if="proxy.view && proxy.scene && proxy.instance.chosen"
      :view="proxy.view"
      :is-view-partial="proxy.isViewPartial"
      :scene="proxy.scene"
      :proxy="proxy.instance.chosen"
      @choose="showRule"
    />
    <EmptyState v-else title="Loading" busy />
    <template #rules><RulesPanel :instance="proxy.instance" @choose="showRule" /></template>
    <template #connections
      ><ConnectionsPanel :machine="proxy.instance.isAll ? undefined : proxy.machine" @choose="showConnection"
    /></template>
  </ComponentDashboard>
</template>

<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import { usePart } from '../../shared/stores/part.ts'
import ComponentDashboard from '../frame/ComponentDashboard.vue'
import type { Suggestion } from '../frame/suggestion.ts'
import { useChoice } from '../node/use-choice.ts'
import { useNodeInstance, useWorkNode } from '../node/use-node-instance.ts'
import ImagesPanel from './ImagesPanel.vue'
import RuntimeNow from './RuntimeNow.vue'
import RuntimePanel from './RuntimePanel.vue'
import RuntimePicture from './RuntimePicture.vue'
import { tabs } from './view.ts'

const navigation = useNavigation()
const part = usePart('runtime', ['cri-call'], 10)
const { instance, machine, isTaught } = useNodeInstance('runtime', useWorkNode(part), ['containers', 'calls', 'images'])
const { value: view, state } = useTopic(
  () => (instance.isAll || instance.tabOffersAll ? undefined : instance.processId),
  'cri',
)
/** The node and the ID of the image whose layers are shown. */
const imageId = useChoice(() => machine.value)
/** The pod that the user opened. It is kept with its node, since a choice among all nodes also changes the route. */
const opened = shallowRef<{ readonly pod: string; readonly node: string }>()
watch([() => part.position, () => instance.isAll], ([position, isAll], [before]) => {
  if (isAll || position !== before) opened.value = undefined
})
const chosenPod = computed({
  get: () => (opened.value?.node === machine.value ? opened.value.pod : undefined),
  set: (pod) => (opened.value = pod === undefined ? undefined : { pod, node: machine.value }),
})
const suggestions: readonly Suggestion[] = [
  { label: 'Build a pod', command: 'kubectl run cache --image=redis' },
  { label: 'Add a container to it', command: 'kubectl debug cache --image=busybox -c tools -- sleep 3600' },
  { label: 'Take it apart', command: 'kubectl delete pod cache --now' },
]

function openPod(pod: string, node: string): void {
  opened.value = { pod, node }
  navigation.adjust({ on: node, path: [] })
}

function showImage(id: string | undefined): void {
  imageId.value = id && `${machine.value} ${id}`
  navigation.adjust({ tab: 'images' })
}
</script>

<template>
  <ComponentDashboard :instance="instance" :tabs="tabs" :suggestions="suggestions">
    <RuntimeNow v-if="instance.isAll" :machine="undefined" :view="undefined" @choose="openPod" />
    <RuntimePicture
      v-else
      :key="machine"
      v-model="chosenPod"
      :is-taught="isTaught"
      :part="part"
      :is-loading="state === 'loading'"
      :view="view"
      :machine="machine"
      :down="instance.chosen?.state === 'down'"
      @image="showImage"
    />
    <template #containers><RuntimePanel :instance="instance" table="containers" /></template>
    <template #calls><RuntimePanel :instance="instance" table="calls" /></template>
    <template #images
      ><ImagesPanel v-model="imageId" :instance="instance" style="flex: 1; min-height: 200px"
    /></template>
  </ComponentDashboard>
</template>

<script setup lang="ts">
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import { usePart } from '../../shared/stores/part.ts'
import ComponentDashboard from '../frame/ComponentDashboard.vue'
import type { Suggestion } from '../frame/suggestion.ts'
import { useChoice } from '../node/use-choice.ts'
import { useNodeInstance, useWorkNode } from '../node/use-node-instance.ts'
import ImagesPanel from './ImagesPanel.vue'
import RuntimePanel from './RuntimePanel.vue'
import RuntimePicture from './RuntimePicture.vue'
import { tabs } from './view.ts'

const navigation = useNavigation()
const part = usePart('runtime', ['cri-call'], 10)
const { instance, machine } = useNodeInstance('runtime', useWorkNode(part))
const { value: view, state } = useTopic(() => instance.processId, 'cri')
const imageId = useChoice(() => machine.value)
const suggestions: readonly Suggestion[] = [
  { label: 'Build a pod', command: 'kubectl run cache --image=redis' },
  { label: 'Add a container to it', command: 'kubectl debug cache --image=busybox -c tools -- sleep 3600' },
  { label: 'Take it apart', command: 'kubectl delete pod cache --now' },
]

function showImage(id: string | undefined): void {
  imageId.value = id
  navigation.adjust({ tab: 'images' })
}
</script>

<template>
  <ComponentDashboard :instance="instance" :tabs="tabs" :suggestions="suggestions">
    <RuntimePicture
      :key="machine"
      :part="part"
      :is-loading="state === 'loading'"
      :view="view"
      :machine="machine"
      :down="instance.chosen?.state === 'down'"
      @image="showImage"
    />
    <template #containers><RuntimePanel v-if="view" :view="view" table="containers" /></template>
    <template #calls><RuntimePanel v-if="view" :view="view" table="calls" /></template>
    <template #images
      ><ImagesPanel v-model="imageId" :images="view?.images ?? []" style="flex: 1; min-height: 200px"
    /></template>
  </ComponentDashboard>
</template>

<script setup lang="ts">
import { Ban, HardDrive, SprayCan } from '@lucide/vue'
import { computed } from 'vue'
import type { TrafficCounts } from '../../../preload/contract/traffic.ts'
import { nodeReference, type ApiObject, type ObjectReference } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { counted } from '../../../main/text/number.ts'
import { isCordoned } from '../../shared/stores/cluster.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useVersions } from '../../shared/stores/versions.ts'
import { place } from './geometry.ts'
import type { MachineBox } from './node-layout.ts'
import { taintsOf, taintText } from './node-tags.ts'
import { podColour } from './pod-colour.ts'
import { cutName } from './pod-layout.ts'
import { goCloser, useNodeHealth } from './use-node-health.ts'
import './tile.css'
import VersionTag from './VersionTag.vue'
import { vDraws } from '../../shared/design/v-draws.ts'

/** One node among many: its name, and a stripe for each of the user's pods. */
const props = defineProps<{
  box: MachineBox
  name: string
  node: ApiObject | undefined
  pods: readonly ApiObject[]
  claims: readonly ObjectReference[]
  off: boolean
  highlighted: ReadonlySet<ApiObject> | undefined
  load: TrafficCounts | undefined
}>()
const navigation = useNavigation()
const versions = useVersions()
const health = useNodeHealth(props)
const swatchesMax = 16
const userPods = computed(() => props.pods.filter((pod) => !isSystem(pod)))
const swatches = computed(() => userPods.value.slice(0, swatchesMax).map(podColour).sort())
const isTall = computed(() => props.box.rect.height >= 44)
const tags = computed(() =>
  [
    { icon: Ban, text: isCordoned(props.node) ? 'cordoned' : '' },
    {
      icon: SprayCan,
      text: taintsOf(props.node)
        .map((each) => `taint ${taintText(each)}`)
        .join(', '),
    },
    { icon: HardDrive, text: props.claims.length > 0 ? counted(props.claims.length, 'claim') : '' },
  ].filter(({ text }) => text),
)
const label = computed(() => [health.value.label, ...tags.value.map(({ text }) => text)].join(', '))
/** A low tile has the tags and the count beside its name. */
const nameWidth = computed(() => {
  const beside = tags.value.length * 14 + (userPods.value.length > 0 ? String(userPods.value.length).length * 8 + 8 : 0)
  return props.box.rect.width - 22 - (isTall.value ? 0 : beside)
})
const kubelet = computed(() => (isTall.value ? versions.of('kubelet', props.name) : undefined))
const isChosen = computed(
  () =>
    navigation.isSelected(nodeReference(props.name)) ||
    props.claims.some(navigation.isSelected) ||
    props.pods.some((pod) => props.highlighted?.has(pod)),
)
</script>

<template>
  <button
    v-draws="[nodeReference(name), ...pods]"
    class="map-tile"
    :class="[health.worst, { chosen: isChosen, serving: load, failing: load?.failed }]"
    :style="place(box.rect)"
    data-map-item
    tabindex="-1"
    :aria-label="label"
    :title="label"
    @click="goCloser(props)"
  >
    <StateMark :mark="health.worst" :size="10" />
    <span>{{ cutName(name, nameWidth) }}</span>
    <span v-if="userPods.length + tags.length > 0" class="second line" :class="{ beside: !isTall }">
      <template v-if="userPods.length > 0">{{ isTall ? counted(userPods.length, 'pod') : userPods.length }}</template>
      <component :is="icon" v-for="{ icon, text } in tags" :key="text" :size="12" aria-hidden="true" />
      <VersionTag v-if="kubelet?.skew" :of="kubelet" />
    </span>
    <span class="swatches"><i v-for="(background, index) in swatches" :key="index" :style="{ background }" /></span>
  </button>
</template>

<style scoped>
.line {
  align-items: center;
}
.map-tile .beside {
  position: absolute;
  inset: 0 5px 1px auto;
  grid-column: auto;
  gap: 2px;
}
.swatches {
  position: absolute;
  inset: auto 6px 0;
  display: flex;
  gap: 2px;
  height: 3px;
}
.swatches i {
  flex: 0 1 18px;
  border-radius: 2px 2px 0 0;
}
</style>

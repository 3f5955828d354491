<script setup lang="ts">
import { computed } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { nodeReference, type ApiObject } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { counted, countText } from '../../../main/text/number.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { rangeName } from './close-up.ts'
import { place } from './geometry.ts'
import type { Load } from './load.ts'
import type { MachineBox } from './node-layout.ts'
import { characterWidth, cutName } from './pod-layout.ts'
import './tile.css'
import { vDraws } from '../../shared/design/v-draws.ts'

/** Nodes that are too many to draw, with their count and what is wrong among them. It moves close to them. */
const props = defineProps<{
  box: MachineBox
  members: readonly string[]
  marks: ReadonlyMap<string, HealthMark>
  podsOf: (machine: string) => readonly ApiObject[]
  highlighted: ReadonlySet<ApiObject> | undefined
  load: Load | undefined
}>()
const navigation = useNavigation()
const pods = computed(() => props.members.flatMap(props.podsOf).filter((pod) => !isSystem(pod)))
const trouble = computed(() =>
  (['failed', 'unknown', 'pending'] as const)
    .map((mark) => ({ mark, count: props.members.filter((name) => props.marks.get(name) === mark).length }))
    .find(({ count }) => count > 0),
)
const name = computed(() => {
  const [whole, room] = [rangeName(props.members), props.box.rect.width - 36]
  return whole.length * characterWidth * 0.9 <= room ? whole : `From ${cutName(props.members[0]!, room - 24)}`
})
const counts = computed(() => {
  const detail = trouble.value
    ? `${countText(trouble.value.count)} ${trouble.value.mark}`
    : counted(pods.value.length, 'pod')
  return `${counted(props.members.length, 'node')} · ${detail}`
})
const loads = computed(() => props.members.flatMap((each) => props.load?.nodes.get(each) ?? []))
const isLit = computed(() => props.highlighted && pods.value.some((pod) => props.highlighted!.has(pod)))
</script>

<template>
  <button
    v-draws="[...members.map(nodeReference), ...pods]"
    class="map-tile group"
    :class="[trouble?.mark, { chosen: isLit, serving: loads.length, failing: loads.some(({ failed }) => failed) }]"
    :style="place(box.rect)"
    data-map-item
    tabindex="-1"
    :aria-label="`${rangeName(members)}: ${counts}`"
    :title="rangeName(members)"
    @click="navigation.goCloser({ view: 'map', path: ['nodes', box.name, String(members.length)] })"
  >
    <StateMark :mark="trouble?.mark ?? 'running'" :size="10" /><b>{{ name }}</b>
    <span class="second line">{{ counts }}</span>
  </button>
</template>

<style scoped>
/* A stack of cards. */
.group::before {
  position: absolute;
  inset: auto 6px -5px;
  height: 4px;
  border: inherit;
  border-top: 0;
  border-radius: 0 0 7px 7px;
  content: '';
}
b {
  font-weight: 600;
}
</style>

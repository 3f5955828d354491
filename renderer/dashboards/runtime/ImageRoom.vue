<script setup lang="ts">
import { computed } from 'vue'
import { bytesText, counted, countText } from '../../../main/text/number.ts'
import type { NodeUse } from '../../../preload/contract/topics/node-work.ts'
import type { CriImage } from '../../../preload/contract/topics/node.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import MeterBar from '../picture/MeterBar.vue'
import ShortName from '../picture/ShortName.vue'
import { fitting } from '../picture/use-size.ts'
import { imageLabels, imageName } from './runtime-story.ts'

/** The room that images take: each one's on one node, or else each node's, beside its running containers. */
const props = defineProps<{
  nodes: readonly NodeUse[]
  images: readonly CriImage[] | undefined
  width: number
  height: number
}>()
const emit = defineEmits<{ image: [id: string | undefined] }>()
const navigation = useNavigation()
const lines = computed(() => {
  const { images, nodes } = props
  const labels = imageLabels(images?.map(imageName) ?? [])
  const all = images
    ? images.map(({ id, sizeBytes }, index) => ({
        name: labels[index]!,
        bytes: sizeBytes,
        running: undefined,
        open: () => emit('image', id),
      }))
    : nodes.map(({ name, imageBytes, containers }) => ({
        name,
        running: containers.length,
        bytes: imageBytes,
        open: () => navigation.adjust({ on: name, path: [], tab: 'images' }),
      }))
  return images ? all.sort((a, b) => b.bytes - a.bytes) : all
})
const shown = computed(() => {
  const rooms = fitting(props.height - 40, 24)
  return lines.value.slice(0, lines.value.length > rooms ? rooms - 1 : rooms)
})
const hidden = computed(() => lines.value.slice(shown.value.length))
const lineText = ({ name, bytes, running }: (typeof lines.value)[number]): string =>
  `${name}: ${running === undefined ? '' : `${counted(running, 'container')}, `}${bytesText(bytes)}`
const total = (field: 'imageBytes' | 'diskBytes'): string =>
  bytesText(props.nodes.reduce((sum, node) => sum + node[field], 0))
</script>

<template>
  <div class="image-room" :class="{ 'of-nodes': !images }" data-part="images">
    <span v-if="images" class="heading">{{ counted(images.length, 'image') }}</span>
    <span v-else class="headings"
      ><span class="heading">Running containers</span><span class="heading">Images</span></span
    >
    <span class="second total" title="A layer that images share takes its room once on each node"
      >{{ total('imageBytes') }} of {{ total('diskBytes') }} on disk</span
    >
    <button v-for="({ name, bytes, running, open }, index) in shown" :key="index" class="line" @click="open">
      <ShortName :name="name" />
      <span v-if="running !== undefined" class="running">{{ countText(running) }}</span>
      <MeterBar
        v-else-if="width > 320"
        :label="bytesText(bytes)"
        :used="bytes"
        :total="lines[0]!.bytes"
        aria-hidden="true"
      />
      <span class="second">{{ bytesText(bytes) }}</span>
    </button>
    <MoreItems :count="hidden.length" :label="images ? 'Other images' : 'Other nodes'" :items="hidden.map(lineText)" />
  </div>
</template>

<style scoped>
.image-room {
  display: grid;
  grid-template-columns: minmax(0, max-content) minmax(min-content, 1fr) max-content;
  align-content: start;
  column-gap: var(--space-2);
  padding-top: 3px;
  font-variant-numeric: tabular-nums;
}
.image-room > * {
  grid-column: 1 / -1;
}
.of-nodes {
  grid-template-columns: minmax(0, 1fr) max-content max-content;
}
.headings {
  display: grid;
  grid-template-columns: subgrid;
  text-align: right;
}
.headings > :first-child {
  grid-column: 1 / 3;
}
.running,
.of-nodes .total {
  text-align: right;
}
.line {
  display: grid;
  grid-template-columns: subgrid;
  align-items: center;
  height: 24px;
}
.line:hover {
  color: var(--accent-text);
}
.line > :last-child {
  grid-column: 3;
  text-align: right;
}
.more-items :deep(> button) {
  min-height: 24px;
}
</style>

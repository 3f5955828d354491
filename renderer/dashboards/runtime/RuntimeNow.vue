<script setup lang="ts">
import { computed, ref } from 'vue'
import { containerChanges } from '../../../preload/contract/topics/node-work.ts'
import type { CriView } from '../../../preload/contract/topics/node.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import CpuTrend from '../node/CpuTrend.vue'
import { plainStory, type Story } from '../node/story.ts'
import StoryCard from '../node/StoryCard.vue'
import type { Resource } from '../node/use-figures.ts'
import { periodText } from '../now/counts.ts'
import { useTally } from '../now/use-tally.ts'
import ImageRoom from './ImageRoom.vue'
import { failureText, podFigures, useText } from './runtime-figures.ts'
import SandboxList from './SandboxList.vue'

/** What the containers of one node use, and how they came and went. Without a `machine`, those of all nodes. */
const props = defineProps<{ machine: string | undefined; view: CriView | undefined }>()
defineEmits<{ choose: [pod: string, node: string]; image: [id: string | undefined] }>()
const { value: use } = useLatest('observe.use', () => ({ machine: props.machine }))
const tally = useTally(containerChanges, () => ({ place: props.machine }))
const resource = ref<Resource>('cpu')
const pods = computed(() => podFigures(use.value?.nodes ?? [], tally.value?.rows ?? []))
const story = computed((): Story => {
  const failure = tally.value && failureText(pods.value, periodText(tally.value))
  if (failure) return { ...plainStory(failure), mark: 'failed' }
  if (use.value) return plainStory(useText(pods.value, resource.value))
  return plainStory(isAvailable('observe.use') ? 'Loading…' : 'CPU, memory and images are shown only for the present.')
})

/** In px. The images and the trend stand beside the sandboxes, or else below them if they fit there. */
function layOut(width: number, height: number) {
  const [innerWidth, innerHeight] = [width - 24, height - 17]
  const side = Math.round(Math.min(380, Math.max(230, 0.26 * innerWidth)))
  const list = { width: innerWidth - side - 24, height: innerHeight }
  if (list.width < 560) {
    const below = innerHeight > 300 ? 144 : 0
    return {
      shape: 'below',
      list: { width: innerWidth, height: innerHeight - below },
      images: below ? { width: innerWidth / 2 - 12, height: below - 8 } : undefined,
      hasTrend: below > 0,
    }
  }
  // One node has fewer pods than images.
  if (props.machine !== undefined && innerHeight > 400)
    return {
      shape: 'around',
      list: { ...list, height: innerHeight - 116 },
      images: { width: side, height: innerHeight },
      hasTrend: true,
    }
  const hasTrend = innerHeight > 240
  return { shape: 'beside', list, images: { width: side, height: innerHeight - (hasTrend ? 130 : 0) }, hasTrend }
}
</script>

<template>
  <StoryCard v-slot="{ width, height }" label="What the containers use" :story="story">
    <div
      v-for="({ shape, list, images, hasTrend }, index) in [layOut(width, height)]"
      :key="index"
      class="runtime-now"
      :class="shape"
      :style="{ '--side': `${images?.width ?? 0}px` }"
    >
      <SandboxList
        v-model="resource"
        style="grid-area: list"
        :pods="pods"
        :tally="tally"
        :is-measured="use !== undefined"
        :names-nodes="machine === undefined"
        v-bind="list"
        @choose="({ pod, node }) => $emit('choose', pod, node)"
      />
      <ImageRoom
        v-if="use && images"
        style="grid-area: images"
        :nodes="use.nodes"
        :images="view?.images"
        v-bind="images"
        @image="$emit('image', $event)"
      />
      <CpuTrend v-if="use && hasTrend" class="cpu" :view="use" />
    </div>
  </StoryCard>
</template>

<style scoped>
.runtime-now {
  display: grid;
  column-gap: 24px;
}
.below {
  grid-template: 'list list' 1fr 'images trend' auto / minmax(0, 1fr) minmax(0, 1fr);
}
.beside {
  grid-template: 'list images' auto 'list trend' 1fr / minmax(0, 1fr) var(--side);
}
.around {
  grid-template: 'list images' auto 'trend images' 1fr / minmax(0, 1fr) var(--side);
}
.cpu {
  grid-area: trend;
  margin-top: 8px;
}
</style>

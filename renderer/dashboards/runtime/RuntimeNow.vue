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

/** In px. In a narrow room, the images and the trend go below the sandboxes if they fit there. */
function layOut(width: number, height: number) {
  const [innerWidth, innerHeight] = [width - 24, height - 17]
  const side = Math.round(Math.min(380, Math.max(230, 0.26 * innerWidth)))
  const isBeside = innerWidth - side > 560
  const below = !isBeside && innerHeight > 300 ? 144 : 0
  const hasTrend = !isBeside || innerHeight > 220
  return {
    isBeside,
    hasTrend,
    hasAside: isBeside || below > 0,
    side: `${side}px`,
    list: { width: isBeside ? innerWidth - side - 24 : innerWidth, height: innerHeight - below },
    imagesHeight: isBeside ? innerHeight - (hasTrend ? 116 : 0) : below - 8,
  }
}
</script>

<template>
  <StoryCard v-slot="{ width, height }" label="What the containers use" :story="story">
    <div
      v-for="({ isBeside, hasAside, hasTrend, side, list, imagesHeight }, index) in [layOut(width, height)]"
      :key="index"
      class="runtime-now"
      :class="{ beside: isBeside }"
      :style="{ '--side': side }"
    >
      <SandboxList
        v-model="resource"
        :pods="pods"
        :tally="tally"
        :is-measured="use !== undefined"
        :names-nodes="machine === undefined"
        :width="list.width"
        :height="list.height"
        @choose="({ pod, node }) => $emit('choose', pod, node)"
      />
      <div v-if="use && hasAside" class="aside">
        <ImageRoom
          :nodes="use.nodes"
          :images="machine === undefined ? undefined : view?.images"
          :height="imagesHeight"
          @image="$emit('image', $event)"
        />
        <CpuTrend v-if="hasTrend" :view="use" />
      </div>
    </div>
  </StoryCard>
</template>

<style scoped>
.runtime-now {
  display: grid;
  grid-template: 1fr auto / minmax(0, 1fr);
}
.beside {
  grid-template: 1fr / minmax(0, 1fr) var(--side);
  column-gap: 24px;
}
.aside {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: 12px 24px;
}
.beside > .aside {
  grid-template: auto 1fr / minmax(0, 1fr);
}
</style>

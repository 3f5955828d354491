<script setup lang="ts">
import type { CriImage } from '../../../preload/contract/topics/node.ts'
import { bytesText, counted } from '../../../main/text/number.ts'
import { imageName, shortImage } from './runtime-story.ts'

/** An image as a pile of layers, with its base at the bottom. Layers that other images share are grey. */
defineProps<{ image: CriImage }>()
const layersMax = 7
</script>

<template>
  <button class="image" :title="image.repoTags.join(', ')">
    <svg viewBox="0 0 44 44" aria-hidden="true">
      <path
        v-for="(layer, index) in image.layers.slice(0, layersMax)"
        :key="index"
        :class="{ shared: layer.users > 1 }"
        :d="`M2 ${20 + 2 * Math.min(layersMax, image.layers.length) - 4 * index}l20 -8l20 8l-20 8z`"
      />
    </svg>
    <span class="text">
      <b class="clip">{{ shortImage(imageName(image)) }}</b>
      <span class="second"
        >{{ counted(image.layers.length, 'layer')
        }}<template v-if="image.layers.some(({ users }) => users > 1)"
          >, {{ image.layers.filter(({ users }) => users > 1).length }} shared</template
        ></span
      >
      <span class="third">{{ bytesText(image.sizeBytes) }}</span>
    </span>
  </button>
</template>

<style scoped>
.image {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
}
.image:hover b {
  color: var(--accent-text);
}
svg {
  flex: none;
  width: clamp(30px, 4.4cqw, 52px);
  fill: var(--accent-quiet);
  stroke: var(--accent);
  stroke-linejoin: round;
}
.shared {
  fill: var(--hairline);
  stroke: var(--text-third);
}
.text {
  display: grid;
}
</style>

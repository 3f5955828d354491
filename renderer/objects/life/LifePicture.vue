<script setup lang="ts">
import { clockText, dateText } from '../../../main/text/time.ts'
import type { Storyboard } from '../../../preload/contract/storyboard.ts'
import StoryboardPicture from '../../shared/components/storyboard/StoryboardPicture.vue'
import { useTime } from '../../shared/stores/time.ts'

/** An object's life, with times of day. It is as high as its rows need. */
defineProps<{ board: Storyboard }>()
const time = useTime()
const dayMs = 86_400_000
const timeText = (at: number): string => (time.moment() - at < dayMs ? clockText(at) : dateText(at))
</script>

<template>
  <div class="life" role="group" aria-label="Recent life">
    <StoryboardPicture :board="board" :time-text="timeText" />
  </div>
</template>

<style scoped>
.life {
  display: flex;
  flex: none;
  min-width: 0;
}
</style>

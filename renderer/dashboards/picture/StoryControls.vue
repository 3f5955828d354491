<script setup lang="ts">
import { Pause, Play, X } from '@lucide/vue'
import { computed } from 'vue'
import { usePlayer } from '../../shared/stores/player.ts'
import StepArrows from './StepArrows.vue'

/** Steps through the stages of a picture, or through the story that is open in it. */
const player = usePlayer()
const isInStages = computed(() => player.stage !== undefined)
const position = computed(() => {
  if (player.stage !== undefined) return `${player.stage + 1} of ${player.stages.length}`
  return player.isAside ? 'Also' : `${player.index + 1} of ${player.chapters.length}`
})
const playText = computed(() => (player.playing ? 'Pause the story' : 'Play the story'))
const closeText = computed(() => (isInStages.value ? 'Back to the whole picture' : 'Close the story'))
</script>

<template>
  <span class="controls" role="group" aria-label="Player" data-part="following">
    <StepArrows
      :position="position"
      :noun="isInStages ? 'stage' : 'chapter'"
      :is-at-start="player.isAtStart"
      @previous="player.previous()"
      @next="player.next()"
    />
    <button class="icon-button" :aria-label="playText" :title="playText" @click="player.toggle()">
      <component :is="player.playing ? Pause : Play" :size="12" />
    </button>
    <button v-if="!isInStages" class="button" title="Back to the story (↑)" @click="player.back()">
      Back to the story
    </button>
    <button class="icon-button" :aria-label="closeText" :title="`${closeText} (Esc)`" @click="player.close()">
      <X :size="15" />
    </button>
  </span>
</template>

<script setup lang="ts">
import { Pause, Play, X } from '@lucide/vue'
import { computed, onMounted, useTemplateRef } from 'vue'
import { usePlayer } from '../../shared/stores/player.ts'
import StepArrows from './StepArrows.vue'

/** Steps through the stages of a picture, or through the story that is open in it. */
const player = usePlayer()
const isInStages = computed(() => player.stage !== undefined)
const position = computed(() => {
  if (player.stage !== undefined) return `${player.stage + 1} of ${player.stages.length}`
  if (!player.step) return 'End'
  return player.isAside ? 'Also' : `${player.index + 1} of ${player.chapters.length}`
})
const playText = computed(() => (player.playing ? 'Pause the story' : 'Play the story'))
const closeText = computed(() => (isInStages.value ? 'Back to the whole picture' : 'Close the story'))

const root = useTemplateRef('root')
// The control that had the focus went with the previous picture, which left the focus on something around this one.
onMounted(() => document.activeElement?.contains(root.value) && root.value?.focus())
</script>

<template>
  <span
    ref="root"
    class="controls"
    role="group"
    tabindex="-1"
    aria-label="Player"
    data-part="following"
    @keydown.home.prevent="isInStages || player.go(player.chapters[0])"
    @keydown.end.prevent="isInStages || player.go()"
  >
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

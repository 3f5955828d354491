<script setup lang="ts">
import { computed } from 'vue'
import { componentDeclarations } from '../../../preload/contract/components.ts'
import { useCountdowns } from '../../shared/stores/countdowns.ts'
import { useNextEvent } from '../../shared/stores/next-event.ts'
import { usePlayer } from '../../shared/stores/player.ts'

/** The story's controls. One that cannot be used keeps its place and the focus. */
const countdowns = useCountdowns()
const player = usePlayer()
const next = useNextEvent()
const component = computed(() => player.step?.component && componentDeclarations[player.step.component])
</script>

<template>
  <div class="controls" role="group" aria-label="Player">
    <button class="button" title="Back (←)" :aria-disabled="player.isAtStart" data-repeats @click="player.previous()">
      Back
    </button>
    <button
      class="button"
      :aria-disabled="!component && !player.step?.leads?.route"
      :title="component && `Show this in the picture of ${component.title} (↓)`"
      @click="player.deeper()"
    >
      Look closer
    </button>
    <button
      v-if="next && countdowns.isInReach(next)"
      class="button"
      :aria-disabled="!countdowns.canSkip"
      :aria-label="`Skip to ${next.event}`"
      :title="`Skip to ${next.event}`"
      @click="countdowns.skipTo(next)"
    >
      Skip {{ countdowns.remainingText(next) }}
    </button>
    <button class="button primary" title="Next (→)" :aria-disabled="!player.step" data-repeats @click="player.next()">
      Next
    </button>
  </div>
</template>

<style scoped>
.controls {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  gap: 6px;
  padding: 0 14px 10px;
}
.button {
  min-height: 30px;
  font-variant-numeric: tabular-nums;
}
.primary {
  margin-left: auto;
}
[aria-disabled='true'] {
  opacity: 0.5;
  cursor: default;
}
</style>

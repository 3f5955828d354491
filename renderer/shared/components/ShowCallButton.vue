<script setup lang="ts">
import { isAvailable } from '../bridge/availability.ts'
import { usePlayer } from '../stores/player.ts'

/** Opens the picture of a call that the lab has kept under this key. */
defineProps<{ callKey: string }>()
</script>

<template>
  <button
    v-if="isAvailable('observe.callStory')"
    class="button"
    aria-label="Look closer at the call"
    @click="usePlayer().openCall(callKey)"
  >
    Look closer
  </button>
</template>

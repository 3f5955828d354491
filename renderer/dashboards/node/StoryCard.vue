<script setup lang="ts">
import type { TargetId } from '../../../preload/contract/debugger.ts'
import HoldControls from '../debugger/HoldControls.vue'
import StepPanel from '../debugger/StepPanel.vue'
import type { DrawnRecord } from '../picture/drawn-record.ts'
import PictureCard from '../picture/PictureCard.vue'
import type { Playback } from '../picture/use-playback.ts'
import type { Wire } from '../picture/wire.ts'
import CauseNote from './CauseNote.vue'
import type { Story } from './story.ts'
import MarkedText from '../picture/MarkedText.vue'

/** A picture that a story captions. */
defineProps<{
  label: string
  story: Story
  record?: DrawnRecord | undefined
  isLoading?: boolean
  isLastKnown?: boolean
  playback?: Playback
  wires?: readonly Wire[]
  /** The loop that the debugger can hold. */
  target?: TargetId
  /** The pod whose present trouble the story's cause tells, as `namespace/name`. */
  causePod?: string | undefined
}>()
</script>

<template>
  <PictureCard
    :label="label"
    :mark="story.mark"
    :record="record"
    :is-loading="isLoading"
    :is-last-known="isLastKnown"
    :wires="wires"
    :playback="playback"
  >
    <template #caption><MarkedText :text="story.text" /></template>
    <template #default="size"><slot :width="size.width" :height="size.height" /></template>
    <template #tools><slot name="tools" /></template>
    <template v-if="target" #debugger><HoldControls :target="target" /></template>
    <template #footer>
      <CauseNote v-if="story.cause" class="foot" :text="story.cause" :pod="causePod" />
      <StepPanel v-if="target" :target="target" />
    </template>
  </PictureCard>
</template>

<style scoped>
.foot {
  margin: 0 var(--space-3) var(--space-2);
}
</style>

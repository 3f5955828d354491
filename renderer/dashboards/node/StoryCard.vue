<script setup lang="ts">
import { computed, inject, provide, ref } from 'vue'
import type { TargetId } from '../../../preload/contract/debugger.ts'
import HoldControls from '../debugger/HoldControls.vue'
import StepPanel from '../debugger/StepPanel.vue'
import type { DrawnRecord } from '../picture/drawn-record.ts'
import { lastKnownKey } from '../picture/last-known.ts'
import PictureCard from '../picture/PictureCard.vue'
import type { Playback } from '../picture/use-playback.ts'
import type { Wire } from '../picture/wire.ts'
import type { Story } from './story.ts'

/** A picture that a story captions. */
const props = defineProps<{
  label: string
  story: Story
  record?: DrawnRecord | undefined
  isLoading?: boolean
  playback: Playback
  wires?: readonly Wire[]
  /** The story is current although the component is down, because another part recorded it. */
  live?: boolean
  /** The loop that the debugger can hold. */
  target?: TargetId
}>()
const isDown = inject(lastKnownKey, ref(false))
provide(
  lastKnownKey,
  computed(() => isDown.value && !props.live),
)
</script>

<template>
  <PictureCard
    :label="label"
    :mark="story.mark"
    :record="record"
    :is-loading="isLoading"
    :wires="wires"
    :playback="playback"
  >
    <template #caption>
      <b>{{ story.headline }}</b> {{ story.reason }}
    </template>
    <template #default="size"><slot :width="size.width" :height="size.height" /></template>
    <template v-if="target" #debugger><HoldControls :target="target" /></template>
    <template v-if="target" #footer><StepPanel :target="target" /></template>
  </PictureCard>
</template>

<style scoped>
b {
  font-weight: 600;
}
</style>

<script setup lang="ts">
import { computed, shallowRef, useTemplateRef } from 'vue'
import { groupOf } from '../../../../main/explain/objects/object.ts'
import { layOut, type LayoutOptions } from '../../../../main/explain/story/storyboard/layout.ts'
import type { BoardRow, Storyboard } from '../../../../preload/contract/storyboard.ts'
import { onResize } from '../../design/on-resize.ts'
import { useNavigation } from '../../stores/navigation.ts'
import { objectOf } from '../../stores/story.ts'
import StoryboardDrawing from './StoryboardDrawing.vue'

/** A storyboard that fills its place, and scrolls if it needs more. Without a height, it takes what it needs. */
const props = defineProps<{
  board: Storyboard
  chosen?: string | undefined
  upcoming?: LayoutOptions['upcoming']
  timeText?: LayoutOptions['timeText']
}>()
const emit = defineEmits<{ choose: [chapter: string] }>()
const navigation = useNavigation()
const frame = useTemplateRef('frame')
const size = shallowRef<{ width: number; height: number }>()
/** The picture grows with the window, text included. */
const plain = { width: 1_000, height: 560, scaleMax: 1.5 }
onResize(
  () => [frame.value],
  () => (size.value = frame.value ? { width: frame.value.clientWidth, height: frame.value.clientHeight } : undefined),
)
const scale = computed(() => {
  const { width = 0, height = 0 } = size.value ?? {}
  return Math.max(1, Math.min(plain.scaleMax, width / plain.width, height / plain.height))
})
const drawing = computed(() => {
  if (!size.value?.width) return undefined
  const [width, height] = [size.value.width, size.value.height].map((each) => Math.floor(each / scale.value) - 1)
  return layOut(props.board, {
    width: width!,
    height: height!,
    chosen: props.chosen,
    upcoming: props.upcoming,
    timeText: props.timeText,
  })
})

function inspect({ object }: BoardRow): void {
  if (object) navigation.selectObject({ group: groupOf(object.apiVersion), ...objectOf(object.key) })
}
</script>

<template>
  <div ref="frame" class="storyboard-frame" data-part="storyboard">
    <StoryboardDrawing
      v-if="drawing"
      :drawing="drawing"
      :chosen="chosen"
      :style="{ zoom: scale }"
      @choose="emit('choose', $event)"
      @inspect="inspect"
    />
  </div>
</template>

<style scoped>
.storyboard-frame {
  flex: 1;
  min-width: 0;
  min-height: 0;
  overflow: auto;
}
</style>

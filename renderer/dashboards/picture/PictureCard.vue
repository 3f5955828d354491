<script setup lang="ts">
import { History } from '@lucide/vue'
import { inject, ref, useTemplateRef } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { clockText } from '../../../main/text/time.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { usePictureParts } from '../../shared/stores/picture-parts.ts'
import { lastKnownKey } from './last-known.ts'
import { otherSubjectKey } from './other-subject.ts'
import './picture.css'
import type { Playback } from './use-playback.ts'
import { useSize } from './use-size.ts'
import WholePictureButton from './WholePictureButton.vue'
import type { Wire } from './wire.ts'
import WireLayer from './WireLayer.vue'
import { withheldCaption } from './withheld.ts'

/** A picture under a caption that says what happened and why. The default slot gets the room that it has, in px. */
defineProps<{
  label: string
  /** How the action in the caption ended. */
  mark?: HealthMark | undefined
  /** When it happened. */
  time?: number | undefined
  wires?: readonly Wire[]
  playback?: Playback
}>()
const isLastKnown = inject(lastKnownKey, ref(false))
const otherSubject = inject(otherSubjectKey, ref())
const diagnosis = useDiagnosisVisibility()
const parts = usePictureParts()
const size = useSize(useTemplateRef('room'))
</script>

<template>
  <figure class="picture" :class="{ 'last-known': isLastKnown }" :aria-label="label">
    <figcaption data-part="caption">
      <span v-if="isLastKnown" class="badge"><History :size="12" /> Last known</span>
      <span v-else-if="otherSubject && (time || mark === 'running')" class="badge"
        ><History :size="12" /> {{ otherSubject }}</span
      >
      <StateMark v-else-if="mark && playback?.step === undefined && !diagnosis.awaitsPrediction" :mark="mark" />
      <p class="selectable" :aria-live="playback?.step === undefined ? 'off' : 'polite'">
        <span v-if="diagnosis.awaitsPrediction" class="second">{{ withheldCaption }}</span>
        <template v-else-if="playback?.step !== undefined">
          <span class="third">{{ playback.step + 1 }} of {{ playback.steps.length }}</span>
          {{ playback.steps[playback.step] }}
        </template>
        <slot v-else name="caption" />
      </p>
      <time v-if="time" class="fact third">{{ clockText(time) }}</time>
      <WholePictureButton />
      <slot name="tools" />
      <button
        v-if="playback?.steps.length && !diagnosis.awaitsPrediction"
        class="button"
        data-part="replay"
        title="Go through the stages of this picture (↓)"
        @click="playback.play()"
      >
        Look inside
      </button>
      <slot name="debugger" />
    </figcaption>
    <div ref="room" class="room">
      <!-- A playback goes through every stage. -->
      <div class="drawing" :data-shown="playback?.step === undefined ? parts.shown : undefined">
        <slot :width="size.width" :height="size.height" />
        <WireLayer v-if="wires" :wires="wires" />
      </div>
    </div>
    <slot name="footer" />
  </figure>
</template>

<style scoped>
.picture {
  display: flex;
  flex: 1;
  flex-direction: column;
  margin: 0;
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
}
figcaption {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-2);
  min-height: 34px;
  padding: 3px 6px 3px var(--space-3);
  border-bottom: 1px solid var(--hairline);
}
figcaption p {
  flex: 1;
  min-width: 0;
  line-height: 1.25;
  overflow-wrap: anywhere;
}
figcaption :deep(.button) {
  min-height: 24px;
  padding: 0 var(--space-2);
}
.badge {
  display: flex;
  flex: none;
  align-items: center;
  gap: 4px;
  padding: 1px 7px;
  border-radius: 10px;
  background: var(--text-second);
  color: var(--depth-0);
  font-weight: 600;
}
.last-known {
  border: 1px dashed var(--text-third);
  --accent: var(--text-third);
  --accent-text: var(--text-second);
  --accent-quiet: var(--hairline);
  --depth-chosen: var(--depth-hover);
}
.room {
  flex: 1;
  min-height: 180px;
  overflow: auto;
  container: picture / size;
}
.drawing {
  position: relative;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  min-height: 100%;
  padding: var(--space-2) var(--space-3);
  line-height: 1.3;
  isolation: isolate;
}
/*
 * Without a given basis and minimum, the browser measures the drawing at its least height before each layout, which
 * takes three times as long. A footer or a wrapped caption needs that measurement.
 */
@container main (min-width: 861px) {
  .picture:has(> .room:last-child) {
    flex-basis: 0;
    min-height: 216px;
  }
  .room:last-child {
    flex-basis: 0;
    min-height: 0;
  }
}
@container main (min-width: 1500px) and (min-height: 620px) {
  .room,
  figcaption {
    zoom: 1.3;
  }
}
@container main (min-width: 1880px) and (min-height: 760px) {
  .room,
  figcaption {
    zoom: 1.55;
  }
}
@container main (max-width: 960px) {
  time {
    display: none;
  }
}
/* The buttons would leave the caption no width, so it goes under them. */
@container main (max-width: 520px) {
  figcaption {
    flex-wrap: wrap;
    gap: 2px 4px;
    padding-left: 6px;
  }
  figcaption p {
    flex-basis: 100%;
    order: 1;
  }
}
</style>

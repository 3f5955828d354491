<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { usePictureParts } from '../../shared/stores/picture-parts.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import type { DrawnRecord } from './drawn-record.ts'
import IdleNote from './IdleNote.vue'
import NowSwitch from './NowSwitch.vue'
import { pictureState } from './picture-state.ts'
import './picture.css'
import SentenceLead from './SentenceLead.vue'
import StoryControls from './StoryControls.vue'
import type { Playback } from './use-playback.ts'
import { useSize } from './use-size.ts'
import WholePictureButton from './WholePictureButton.vue'
import type { Wire } from './wire.ts'
import WireLayer from './WireLayer.vue'
import { withheldCaption } from './withheld.ts'
import WorkControls from './WorkControls.vue'
import MarkedText from './MarkedText.vue'

/** A picture under one sentence that says what it shows. The default slot gets the room that it has, in px. */
const props = defineProps<{
  label: string
  /** How the work ended, or how things stand. Only trouble is marked. */
  mark?: HealthMark | undefined
  /** The work that is drawn. Without it, the picture is of the present. */
  record?: DrawnRecord | undefined
  /** It is not yet known what to draw. */
  isLoading?: boolean
  /** What it draws as the present comes from a source that has stopped, or that cannot be reached. */
  isLastKnown?: boolean
  wires?: readonly Wire[]
  playback?: Playback
}>()
const diagnosis = useDiagnosisVisibility()
const parts = usePictureParts()
const subject = useSubject()
const size = useSize(useTemplateRef('room'))
/** Only a component's dashboard has states. */
const state = computed(() => (subject.component && !props.isLoading ? pictureState(props.record) : undefined))
const stage = computed(() => props.playback?.step)
const isPlaying = computed(() => stage.value !== undefined || subject.isOpen)
const isGrey = computed(() => props.isLastKnown && !props.record)
</script>

<template>
  <figure
    class="picture"
    :class="{ 'last-known': isGrey }"
    :data-state="state"
    :data-record="record && `${record.kind} ${record.key}`"
    :aria-label="label"
  >
    <figcaption data-part="caption">
      <p class="selectable" :aria-live="stage === undefined && !subject.isOpen ? 'off' : 'polite'">
        <span v-if="diagnosis.awaitsPrediction" class="second">{{ withheldCaption }}</span>
        <span v-else-if="stage !== undefined" class="sentence"
          ><MarkedText :text="playback?.steps[stage] ?? ''"
        /></span>
        <template v-else>
          <SentenceLead v-if="state" :record="record" :is-last-known="isLastKnown" />
          <StateMark v-if="mark === 'failed'" :mark="mark" :size="10" />
          <span class="sentence"><slot name="caption" /></span>
          <IdleNote v-if="state && !record && parts.shown === undefined" />
        </template>
      </p>
      <StoryControls v-if="isPlaying" />
      <WorkControls v-else-if="state && record" :record="record" />
      <WholePictureButton />
      <slot name="tools" />
      <button
        v-if="playback?.steps.length && !diagnosis.awaitsPrediction"
        class="button"
        data-part="replay"
        title="Go through the stages of this picture (↓)"
        @click="playback.play()"
      >
        Look closer
      </button>
      <slot name="debugger" />
      <!-- It comes last, so that it stays under the pointer when the other controls come and go. -->
      <NowSwitch v-if="subject.component && !isPlaying" :record="record" :is-loading="isLoading" />
    </figcaption>
    <div ref="room" class="room" :class="{ standing: state && !record && !isGrey }">
      <!-- A playback goes through every stage. -->
      <div class="drawing" :data-shown="stage === undefined ? parts.shown : undefined">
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
  padding: 3px var(--space-3) 3px var(--space-4);
}
figcaption p {
  flex: 1;
  min-width: 0;
  line-height: 1.25;
  overflow-wrap: anywhere;
}
/* The controls keep their place when the sentence takes another line. */
figcaption :deep(:is(.button, .controls):not(.controls *)) {
  align-self: flex-start;
  margin-top: 2px;
}
figcaption :deep(.button) {
  min-height: 24px;
  padding: 0 var(--space-2);
}
figcaption p > .mark {
  display: inline-block;
  margin-right: 6px;
}
figcaption :deep(.controls) {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-2);
  white-space: nowrap;
}
figcaption :deep(.icon-button) {
  width: 24px;
  height: 24px;
}
figcaption .sentence :deep(code) {
  font-family: var(--face-facts);
  font-size: inherit;
}
/* Gold is for work, so what merely stands is blue. */
.standing {
  --accent: var(--traffic-user);
  --accent-text: var(--traffic-user);
  --accent-quiet: color-mix(in srgb, var(--traffic-user) 28%, var(--depth-1));
  --depth-chosen: color-mix(in srgb, var(--traffic-user) 9%, var(--depth-2));
}
/* An earlier moment must not be taken for the present. */
[data-state='earlier'] > .room {
  outline: 1.5px dashed var(--text-third);
  outline-offset: -3px;
  border-radius: var(--radius-large);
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
/* The buttons would leave the caption no width, so it goes under them. */
@container main (max-width: 600px) {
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

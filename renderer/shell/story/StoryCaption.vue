<script setup lang="ts">
import { ChevronLeft, ChevronRight, Pause, Play, X } from '@lucide/vue'
import { computed, useTemplateRef } from 'vue'
import { captionText, titleBeside } from '../../../main/explain/story/share/caption.ts'
import { componentDeclarations } from '../../../preload/contract/components.ts'
import type { Outcome } from '../../../preload/contract/story.ts'
import { outcomeMarks } from '../../shared/design/outcome-marks.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { useCountdowns } from '../../shared/stores/countdowns.ts'
import { useNextEvent } from '../../shared/stores/next-event.ts'
import { troubleOfStory, useNotice } from '../../shared/stores/notices.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { lengthOf, prose, unmarked } from '../../../main/text/marked-text.ts'
import CauseText from '../../shared/design/CauseText.vue'
import ChapterTrack from './ChapterTrack.vue'
import { lineResults, placeInLine } from './line-words.ts'
import SubjectButton from './SubjectButton.vue'
import { sentencesOf } from '../../../main/text/sentences.ts'
import { useWholeSentences } from './whole-sentences.ts'

/** A story's outcome, in up to two lines. While the story is open outside the panel, it has the chapter and the controls. */
const countdowns = useCountdowns()
const player = usePlayer()
const subject = useSubject()
const next = useNextEvent()
const story = computed(() => subject.offered.story)
const hasBegun = computed(() => subject.isOpen)
const isEmpty = computed(() => story.value?.chapters.length === 0)
const isRepeat = useNotice('caption', () =>
  player.step ? [] : troubleOfStory(story.value?.outcome, subject.offered.command?.id),
)
useNotice('caption', () => (story.value ? [{ actionId: subject.offered.command?.id }] : []))
const shortened = (outcome: Outcome): Outcome => ({
  ...outcome,
  title: titleBeside(outcome, subject.offered.command),
  ...(isRepeat.value && { sentence: '', ended: undefined }),
})
const outcomeText = computed(() => {
  if (!story.value) return ''
  const { lineParts, offered, canRelease: isChosen } = subject
  const results = isChosen || next.value || story.value.outcome.problem ? undefined : lineResults(lineParts)
  const told = { ...story.value, outcome: shortened(story.value.outcome) }
  return (
    results ??
    prose`${placeInLine(lineParts, offered.command?.id)}${captionText(told, next.value, countdowns.remainingText)}`
  )
})
const mark = computed(() => {
  const state = story.value?.outcome.state
  if (state !== 'done') return state && outcomeMarks[state]
  if (next.value) return 'pending'
  // A tick is for the whole line.
  return subject.lineParts.every((part) => part.state === 'done') ? outcomeMarks.done : undefined
})
const text = computed(() => player.step?.sentence ?? outcomeText.value)
const paragraph = useTemplateRef('paragraph')
useWholeSentences(
  () => paragraph.value,
  () => text.value,
)
const isOutcome = computed(() => !player.step)
const hasSkip = computed(() => isOutcome.value && next.value !== undefined && countdowns.isInReach(next.value))
const playText = computed(() => {
  if (player.playing) return 'Pause'
  return hasBegun.value || player.playsByItself ? 'Play' : 'Look closer'
})
const playLabel = computed(() => `${playText.value} ${playText.value === 'Look closer' ? 'at ' : ''}the story`)
const charactersPerLine = 92
/** Of the longest text, so that the map and the controls stay in place from one chapter to the next. */
const lines = computed(() =>
  Math.ceil(
    Math.max(lengthOf(outcomeText.value), ...player.walked.map(({ sentence }) => lengthOf(sentence))) /
      charactersPerLine,
  ),
)
const picture = computed(() => subject.isOnMap && player.step?.component)
</script>

<template>
  <section
    class="caption"
    :class="{ open: subject.isOnMap }"
    :style="{ '--lines': lines }"
    aria-label="The story that you are following"
    data-part="following"
  >
    <template v-if="subject.offered.subject && !subject.isOnMap">
      <SubjectButton />
      <button
        v-if="subject.canRelease && !hasBegun"
        class="icon-button"
        aria-label="Back to the newest story"
        title="Back to the newest story"
        @click="subject.release()"
      >
        <X :size="13" />
      </button>
    </template>
    <StateMark v-if="isOutcome && mark && !isEmpty" :mark="mark" :size="11" />
    <p
      ref="paragraph"
      class="selectable"
      :class="{ brief: !subject.isOnMap, long: lengthOf(text) > 170 }"
      :role="hasBegun && !(isOutcome && next) ? 'status' : undefined"
      :aria-label="hasBegun && !(isOutcome && next) ? 'Current chapter' : undefined"
      :title="unmarked(text)"
    >
      <CauseText v-if="subject.isOnMap" :text="text" />
      <CauseText
        v-for="(sentence, index) in sentencesOf(text)"
        v-else
        :key="index"
        :text="index > 0 ? prose` ${sentence}` : sentence"
      />
    </p>
    <ChapterTrack v-if="story && !isEmpty" />
    <!-- After the track, which grows, so that it stays under the pointer. -->
    <button
      v-if="next && hasSkip"
      class="button skip-ahead"
      aria-label="Skip"
      :disabled="!countdowns.canSkip"
      :title="`Skip to ${next.event}`"
      @click="countdowns.skipTo(next)"
    >
      Skip {{ countdowns.remainingText(next) }}
    </button>
    <div v-if="hasBegun || (story && !isEmpty)" class="player" role="group" aria-label="Player">
      <button
        v-if="hasBegun"
        class="icon-button"
        aria-label="Previous"
        title="Previous (←)"
        :aria-disabled="player.isAtStart"
        data-repeats
        @click="player.previous()"
      >
        <ChevronLeft :size="16" />
      </button>
      <button
        :class="hasBegun ? 'icon-button' : 'button play'"
        :aria-label="playLabel"
        :title="playLabel"
        @click="player.toggle()"
      >
        <component :is="player.playing ? Pause : Play" v-if="playText !== 'Look closer'" :size="12" />{{
          hasBegun ? '' : playText
        }}
      </button>
      <button
        v-if="hasBegun"
        class="icon-button"
        aria-label="Next"
        title="Next (→)"
        :aria-disabled="isOutcome"
        data-repeats
        @click="player.next()"
      >
        <ChevronRight :size="16" />
      </button>
    </div>
    <button
      v-if="subject.isOnMap && !hasSkip"
      class="button inside"
      :disabled="!picture"
      :title="picture ? `Show this in the picture of ${componentDeclarations[picture].title} (↓)` : undefined"
      @click="player.deeper()"
    >
      Look closer
    </button>
    <button
      v-if="hasBegun"
      class="icon-button close"
      aria-label="Close the story"
      title="Close the story (Esc)"
      @click="player.close()"
    >
      <X :size="15" />
    </button>
  </section>
</template>

<style scoped>
.caption {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  height: 34px;
  margin: -2px 0;
  padding: 0 var(--space-1);
  border-radius: var(--radius-large);
  background: var(--depth-2);
}
p[data-cut]::after {
  content: '\a0[…]';
}
/* Room for three lines, so that the map keeps its size from chapter to chapter. */
.open {
  display: grid;
  grid-template:
    'mark text track track close' 1fr 'mark text player inside inside' 1fr / auto minmax(0, 1fr)
    auto auto auto;
  gap: 0 var(--space-1);
  height: clamp(64px, 12px + var(--lines) * 1.3 * var(--size-text), 124px);
  margin: 0;
  padding: 2px var(--space-2) 4px var(--space-3);
}
.open > .mark {
  grid-area: mark;
  margin-right: var(--space-1);
}
.open > .track {
  grid-area: track;
  justify-self: start;
  max-width: 140px;
  margin-left: 5px;
}
.open > .player {
  grid-area: player;
}
.inside,
.open > .skip-ahead {
  grid-area: inside;
}
.open > .close {
  grid-area: close;
  justify-self: end;
}
.caption > :not(p, .subject, .track) {
  flex: none;
}
/* The terminal shows the command too, so it gives up its room before the reason is dropped. */
.caption[data-crowded] > :deep(.subject) {
  max-width: 160px;
}
p {
  flex: 1 1 0;
  min-width: 0;
}
.brief {
  display: -webkit-box;
  overflow: hidden;
  line-height: 16px;
  overflow-wrap: anywhere;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}
.open p {
  grid-area: text;
  max-height: 100%;
  padding-right: var(--space-2);
  overflow: auto;
  font-size: var(--size-lead);
  line-height: 1.3;
  overflow-wrap: anywhere;
}
.open p.long {
  font-size: var(--size-text);
}
@container caption (width < 780px) {
  .open p,
  .open p.long {
    font-size: var(--size-text);
    line-height: 1.07;
  }
}
.player {
  display: flex;
  align-items: center;
}
.icon-button {
  width: 24px;
  height: 24px;
}
.button {
  min-height: 24px;
  height: 24px;
  font-variant-numeric: tabular-nums;
}
.play {
  border-color: var(--accent);
  color: var(--accent-text);
}
[aria-disabled='true'] {
  color: var(--text-third);
}
</style>

<script setup lang="ts">
import { Pause, Play } from '@lucide/vue'
import { computed, onScopeDispose, watchEffect } from 'vue'
import { countdownSentence, outcomeText, titleBeside } from '../../../main/explain/story/share/caption.ts'
import BranchBeforeButton from '../../experiments/branch/BranchBeforeButton.vue'
import CauseText from '../../shared/design/CauseText.vue'
import DiagnosisGate from '../../objects/diagnosis/DiagnosisGate.vue'
import SecretsButton from '../../shared/components/SecretsButton.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import { useCommands } from '../../shared/stores/commands.ts'
import { useCountdowns } from '../../shared/stores/countdowns.ts'
import { useHints } from '../../shared/stores/hints.ts'
import { useNextEvent } from '../../shared/stores/next-event.ts'
import { troubleOfHint, troubleOfStory, useNotice } from '../../shared/stores/notices.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import SidePanel from '../canvas/SidePanel.vue'
import ShareButton from '../share/ShareButton.vue'
import { unmarked } from '../../../main/text/marked-text.ts'
import CallWays from './CallWays.vue'
import ChapterList from './ChapterList.vue'
import ChapterSteps from './ChapterSteps.vue'
import LineCommands from './LineCommands.vue'
import StoryAlso from './StoryAlso.vue'
import StoryFooter from './StoryFooter.vue'
import StoryLinks from './StoryLinks.vue'
import StoryOutcome from './StoryOutcome.vue'

/** The open story, beside the map. A route can also name a command by one of its requests, as `rootId`. */
const props = defineProps<{ rootId: number }>()
const commands = useCommands()
const countdowns = useCountdowns()
const hints = useHints()
const next = useNextEvent()
const player = usePlayer()
const subject = useSubject()
watchEffect(() => {
  const routed = props.rootId !== 0 && commands.all.find(({ rootIds }) => rootIds.includes(props.rootId))
  if (routed) player.open(routed.id, undefined, subject.picture)
})
const story = computed(() =>
  props.rootId === 0 && (player.chapters.length > 0 || player.story?.call) && !subject.offered.isWithheld
    ? player.story
    : undefined,
)
const hint = computed(() => subject.command && hints.hintOf(subject.command.id))
/** A plain refusal only quotes the API server, as the command's output does. The hint explains it, and takes its place. */
const hintAsReason = computed(() => {
  const { outcome, call } = story.value ?? {}
  return outcome?.type === 'refused' && !outcome.isDiagnosis && !call?.picture ? hint.value : undefined
})
useNotice('story', () =>
  story.value?.outcome.isDiagnosis
    ? troubleOfStory(story.value.outcome, subject.command?.id)
    : troubleOfHint(hintAsReason.value),
)
useNotice('story', () => (story.value ? [{ actionId: subject.command?.id }] : []))
const isHintRepeat = useNotice('story-hint', () => troubleOfHint(hint.value))
/** The terminal's line offers the correction for as long as it has the hint. */
const hasCorrection = computed(() => hintAsReason.value?.correction && hints.current?.id !== hintAsReason.value.id)
onScopeDispose(() => (subject.showsSecrets = false))

function keydown(event: KeyboardEvent): void {
  const target = event.target as HTMLElement
  if (event.defaultPrevented || event.altKey || target.matches('select, input')) return
  // Space presses a focused button instead of pausing the cluster.
  if (event.key === ' ' && target.matches('button, summary')) return event.stopPropagation()
  if (event.key === 'Home') player.go(player.chapters[0])
  else if (event.key === 'End') player.go()
  else if (event.key === ' ' && player.playsByItself) player.toggle()
  else if (event.key === 'Enter' && target === event.currentTarget) player.deeper()
  else return
  event.preventDefault()
}
</script>

<template>
  <SidePanel
    class="story-panel"
    label="Story"
    :has-title="story !== undefined"
    close-label="Close the story"
    data-part="chain"
    @keydown="keydown"
  >
    <template v-if="story" #heading>
      <h2 class="selectable"><CauseText :text="titleBeside(story.outcome, subject.command)" /></h2>
      <button
        v-if="player.playsByItself"
        class="icon-button"
        :aria-label="player.playing ? 'Pause the story' : 'Play the story'"
        :title="player.playing ? 'Pause the story' : 'Play the story'"
        @click="player.toggle()"
      >
        <component :is="player.playing ? Pause : Play" :size="14" />
      </button>
    </template>
    <LineCommands v-if="subject.lineParts.length > 0 && !subject.offered.isWithheld" />
    <template v-if="story">
      <p class="visually-hidden" role="status" aria-label="Current chapter">
        {{ unmarked(player.step?.sentence ?? outcomeText(story.outcome)) }}
      </p>
      <div class="notes selectable">
        <p v-if="story.partial" class="partial">
          Part of this story was dropped, or is older than this run of the lab. Steps may be missing and counts low.
        </p>
        <p v-if="hint && (hasCorrection || (!isHintRepeat && !story.call?.picture))">
          <b>{{ hintAsReason ? 'Try:' : 'Hint:' }}</b> <CauseText :text="hintAsReason ? '' : hint.text" />
          <template v-if="hint.hasSecrets && !subject.showsSecrets">
            The corrected command holds a secret value. <SecretsButton v-model="subject.showsSecrets" />
          </template>
          <code v-else-if="hint.correction" class="fact">{{ hint.correction }}</code>
        </p>
      </div>
      <ChapterSteps v-if="player.chapter && player.inner" :chapter="player.chapter" :step="player.inner" />
      <div v-else class="whole">
        <StoryOutcome :outcome="story.outcome" :reason="hintAsReason?.text" />
        <CallWays v-if="story.call" :call="story.call" />
        <ChapterList
          :chapters="story.chapters"
          :upcoming="next && countdownSentence(next, countdowns.remainingText(next))"
        />
        <StoryAlso v-if="story.also" :key="subject.command?.id ?? subject.text" :also="story.also" />
        <StoryLinks :outcome="story.outcome" />
        <SecretsButton
          v-if="story.hasSecrets || (hint?.hasSecrets && subject.showsSecrets)"
          v-model="subject.showsSecrets"
        />
      </div>
      <div class="notes selectable">
        <p v-if="player.step?.nearestRule"><b>Nearest rule:</b> {{ player.step.nearestRule }}</p>
        <DiagnosisGate v-else-if="player.step?.isDiagnosis" />
      </div>
      <div class="actions">
        <ShareButton />
        <BranchBeforeButton v-if="subject.command?.rootIds.length" :command="subject.command" />
      </div>
      <StoryFooter />
    </template>
    <EmptyState v-else-if="subject.offered.isWithheld" title="Make your prediction first"
      >The story could give the answer away.</EmptyState
    >
    <EmptyState v-else-if="!commands.isLoaded || (subject.current && !player.story)" title="Loading the story" busy />
    <EmptyState
      v-else-if="rootId || !subject.current || player.story?.partial"
      :title="subject.object && !rootId ? 'No history of this object' : 'No story of this command'"
      >The history begins when the lab starts, and drops its oldest records.</EmptyState
    >
    <EmptyState v-else title="No component took part">It sent no request to the API server.</EmptyState>
  </SidePanel>
</template>

<style scoped>
h2 {
  flex: 1;
  min-width: 0;
  padding: 12px 0 2px;
  font-size: var(--size-heading);
  line-height: 24px;
  text-wrap: balance;
  overflow-wrap: anywhere;
}
/* test/transcripts/support/panel-fit.ts repeats the measures of this panel and its parts. */
.whole {
  flex: 1;
  min-height: 0;
  overflow: auto;
  line-height: 20px;
}
.whole > :first-child {
  margin-bottom: 6px;
}
.whole > .secrets {
  margin: 4px 14px;
}
.actions {
  display: flex;
  flex: none;
  padding: var(--space-1) 6px;
  border-top: 1px solid var(--hairline);
}
.actions :deep(.button) {
  min-height: 24px;
  height: 24px;
  padding: 0 8px;
  border-color: transparent;
  color: var(--text-second);
}
.actions :deep(.button:not(:hover)) {
  background: none;
}
.notes {
  display: grid;
  flex: none;
  gap: var(--space-1);
  max-height: 40%;
  overflow: auto;
  overflow-wrap: anywhere;
}
.notes:has(*) {
  padding: var(--space-2) 14px;
}
code {
  display: block;
}
.partial {
  color: var(--warning);
}
</style>

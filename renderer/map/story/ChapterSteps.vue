<script setup lang="ts">
import { ChevronLeft } from '@lucide/vue'
import { computed, useTemplateRef, watch } from 'vue'
import { commandStepKey, type Chapter, type StoryStep } from '../../../preload/contract/story.ts'
import { soughtAt } from '../../shared/bridge/past.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import CauseText from '../../shared/design/CauseText.vue'
import CommandAnatomy from './CommandAnatomy.vue'
import StepDetail from './StepDetail.vue'

/** The inside of a chapter: its steps, with the detail of one. */
const props = defineProps<{ chapter: Chapter; step: StoryStep }>()
const player = usePlayer()
const subject = useSubject()
const list = useTemplateRef('list')
const commandId = computed(() => (props.step.key === commandStepKey ? subject.command?.id : undefined))
const { value: anatomy } = useLatest('observe.anatomy', () =>
  commandId.value ? { commandId: commandId.value, at: soughtAt.value } : undefined,
)
/** A program that declares nothing and sends no API request, such as curl, has none. */
const hasAnatomy = computed(() => {
  const { parts, requests, discovery } = anatomy.value ?? {}
  return [parts, requests, discovery].some((each) => each?.length)
})
watch(
  () => props.step.key,
  () => {
    const button = list.value?.querySelector<HTMLElement>('[aria-current=step]')
    button?.scrollIntoView?.({ block: 'nearest' })
    if (document.activeElement === document.body || document.activeElement?.matches('[data-chapter]')) button?.focus()
  },
  { flush: 'post' },
)
</script>

<template>
  <div class="inside">
    <button class="back" title="Back to the chapters (↑)" @click="player.go(chapter)">
      <ChevronLeft :size="15" /><b class="clip"
        >{{ player.isAside ? 'Also' : `Chapter ${player.index + 1}` }}: {{ chapter.title }}</b
      >
    </button>
    <ul ref="list" aria-label="Steps">
      <li v-for="each in chapter.steps" :key="each.key">
        <button
          data-chapter
          :class="{ failed: each.failed }"
          :aria-current="each.key === step.key && 'step'"
          :tabindex="each.key === step.key ? 0 : -1"
          @click="player.go(each)"
        >
          <span>{{ each.title }}</span><span class="third">{{ each.actor }}</span>
        </button>
        <template v-if="each.key === step.key">
          <p class="step-text selectable"><CauseText :text="step.sentence" /></p>
          <StepDetail v-if="!commandId" :step="step" />
          <CommandAnatomy v-else-if="anatomy && hasAnatomy" :key="commandId" :anatomy="anatomy" />
        </template>
      </li>
    </ul>
  </div>
</template>

<style scoped>
.inside {
  display: flex;
  flex: 1;
  flex-direction: column;
  min-height: 0;
}
.back {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-1);
  height: 32px;
  padding: 0 var(--space-2);
}
.back svg {
  flex: none;
}
b {
  font-weight: 600;
}
.step-text {
  padding: var(--space-1) 14px;
  overflow-wrap: anywhere;
}
ul {
  overflow: auto;
}
[data-chapter] {
  display: flex;
  justify-content: space-between;
  gap: var(--space-2);
  width: 100%;
  padding: 3px 14px;
  color: var(--text-second);
  text-align: left;
  outline-offset: -2px;
}
[data-chapter] .third {
  text-align: right;
}
button:hover {
  background: var(--depth-hover);
}
[data-chapter][aria-current='step'] {
  background: var(--depth-chosen);
  color: var(--text);
}
[data-chapter].failed {
  color: var(--danger);
}
</style>

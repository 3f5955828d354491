<script setup lang="ts">
import { computed, useTemplateRef, watch } from 'vue'
import type { Chapter } from '../../../preload/contract/story.ts'
import type { Prose } from '../../../main/text/marked-text.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import CauseText from '../../shared/design/CauseText.vue'
import HopLeads from './HopLeads.vue'

/** Chapters' sentences. Only those of the path have numbers, and end with what comes next. */
const props = defineProps<{ chapters: readonly Chapter[]; isAside?: boolean; upcoming?: Prose | undefined }>()
const navigation = useNavigation()
const player = usePlayer()
const list = useTemplateRef('list')
const current = computed(() => props.chapters.findIndex(({ key }) => key === player.chapter?.key))

watch(
  [() => player.chapter?.key, list],
  () => {
    const button = list.value?.querySelector<HTMLElement>('[aria-current=step]')
    // A story that has just opened keeps its outcome in view.
    if (navigation.following.step !== undefined) button?.parentElement?.scrollIntoView?.({ block: 'nearest' })
    if (document.activeElement === document.body || document.activeElement?.matches('[data-chapter]'))
      button?.focus({ preventScroll: true })
  },
  { flush: 'post' },
)
</script>

<template>
  <ol ref="list" :class="{ aside: isAside }" :aria-label="isAside ? 'Also' : 'Chapters'">
    <li v-for="(chapter, index) in chapters" :key="chapter.key" :class="{ failed: chapter.failed }">
      <button
        data-chapter
        :title="chapter.title"
        :aria-current="index === current && 'step'"
        :tabindex="index === Math.max(0, current) ? 0 : -1"
        @click="player.go(chapter)"
      >
        <i>{{ isAside ? '' : index + 1 }}</i>
        <span><CauseText :text="chapter.sentence" /></span>
      </button>
      <button v-if="index === current" class="link" @click="player.go(chapter.steps[0])">
        {{ chapter.steps.length === 1 ? 'Detail' : `${chapter.steps.length} steps` }}
      </button>
      <HopLeads v-if="index === current && chapter.leads" class="hop" :leads="chapter.leads" />
    </li>
    <li v-if="upcoming" class="next">
      <i>{{ chapters.length + 1 }}</i>
      <p><CauseText :text="upcoming" /></p>
    </li>
  </ol>
</template>

<style scoped>
ol {
  margin: 0;
  padding: 0;
  list-style: none;
}
li {
  position: relative;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
}
.hop {
  padding: 0 14px 6px;
  background: var(--depth-chosen);
}
[data-chapter],
.next {
  display: grid;
  grid-template-columns: 22px minmax(0, 1fr);
  align-items: start;
  gap: 10px;
  width: 100%;
  padding: 4px 14px;
  color: var(--text-second);
  text-align: left;
  outline-offset: -2px;
  overflow-wrap: anywhere;
}
[data-chapter]:hover {
  background: var(--depth-hover);
}
[data-chapter][aria-current='step'] {
  background: var(--depth-chosen);
  color: var(--text);
}
/* Room for the link. */
[aria-current='step'] > span::after {
  content: '';
  display: inline-block;
  width: 56px;
}
i {
  display: grid;
  place-items: center;
  width: 22px;
  height: 22px;
  margin: -1px 0;
  border: 1px solid var(--text-third);
  border-radius: 50%;
  font-style: normal;
  line-height: 1;
}
.aside i {
  width: 8px;
  height: 8px;
  margin: 6px auto;
}
.next i {
  border-style: dashed;
}
.failed i {
  border-color: var(--danger);
  border-radius: 25%;
  color: var(--danger);
}
[aria-current='step'] i {
  border-color: var(--accent);
  background: var(--accent);
  color: var(--on-accent);
}
.link {
  position: absolute;
  grid-row: 1 / 2;
  right: 8px;
  bottom: 2px;
  min-height: 24px;
  padding: 0 6px;
  color: var(--accent-text);
}
.link:hover {
  text-decoration: underline;
}
</style>

<script setup lang="ts">
import { ChevronDown, ChevronRight } from '@lucide/vue'
import { ref, watch } from 'vue'
import type { Aside } from '../../../preload/contract/story.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import CauseText from '../../shared/design/CauseText.vue'
import ChapterList from './ChapterList.vue'

/** What happened beside the path. It is closed until the reader opens it, or goes to one of its chapters. */
defineProps<{ also: Aside }>()
const player = usePlayer()
const isOpen = ref(false)
watch(
  () => player.isAside,
  (isAside) => (isOpen.value ||= isAside),
  { immediate: true },
)

function toggle(): void {
  isOpen.value = !isOpen.value
  if (player.isAside) player.go()
}
</script>

<template>
  <div>
    <button class="also" data-also :aria-expanded="isOpen" @click="toggle">
      <component :is="isOpen ? ChevronDown : ChevronRight" :size="14" aria-hidden="true" />
      <span>Also: <CauseText :text="also.summary" /></span>
    </button>
    <ChapterList v-if="isOpen" :chapters="also.chapters" is-aside />
  </div>
</template>

<style scoped>
.also {
  display: grid;
  grid-template-columns: 22px minmax(0, 1fr);
  gap: 10px;
  width: 100%;
  padding: 4px 14px;
  color: var(--text-second);
  text-align: left;
  outline-offset: -2px;
  overflow-wrap: anywhere;
}
.also:hover {
  background: var(--depth-hover);
}
svg {
  margin: 3px auto 0;
}
</style>

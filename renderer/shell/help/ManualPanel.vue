<script setup lang="ts">
import { ArrowLeft, List, Maximize2, X } from '@lucide/vue'
import { computed, shallowRef, useTemplateRef, watchPostEffect } from 'vue'
import { placeOf } from '../../shared/stores/navigation.ts'
import ManualArticle, { type Visit } from './ManualArticle.vue'
import { currentPlace } from './moved.ts'
import { indexPage, pages, type ManualPage } from './pages.ts'
import { useManual } from './store.ts'

/** A page of the manual in the window's panel. Its links stay in the panel, and leave the route alone. */
const manual = useManual()
const content = useTemplateRef('content')
const pageNamed = (name: string): ManualPage => pages.get(currentPlace(name).name) ?? indexPage
const visit = shallowRef<Visit>({ page: pageNamed(manual.bookmark.page), position: manual.bookmark.position })
const page = computed(() => visit.value.page)

watchPostEffect(() => {
  if (!manual.wantsFocus || !content.value) return
  content.value.focus()
  manual.wantsFocus = false
})

function show(next: Visit): void {
  visit.value = next
  manual.mark({ page: next.page.name, position: next.position ?? 0 })
  content.value?.focus()
}

function open(name = indexPage.name, anchor?: string): void {
  manual.trail.push(manual.bookmark)
  show({ page: pageNamed(name), anchor })
}

function goBack(): void {
  const place = manual.trail.pop()
  if (place) show({ page: pageNamed(place.page), position: place.position })
}

function followLink(event: MouseEvent): void {
  const link = (event.target as Element).closest('a[href^="#"]')
  if (!link) return
  event.preventDefault()
  const [name, anchor] = placeOf(link.getAttribute('href')!).path
  open(name, anchor)
}
</script>

<template>
  <section class="panel-part manual" tabindex="-1" aria-label="Manual">
    <header>
      <button
        v-if="manual.trail.length > 0"
        class="icon-button"
        aria-label="Previous page"
        title="Previous page"
        @click="goBack"
      >
        <ArrowLeft :size="15" />
      </button>
      <span class="second clip">Manual</span>
      <button class="icon-button" aria-label="Contents" title="Contents" :disabled="page === indexPage" @click="open()">
        <List :size="15" />
      </button>
      <button
        class="icon-button"
        aria-label="Open at full size"
        title="Open at full size, with search"
        @click="manual.openAsView"
      >
        <Maximize2 :size="15" />
      </button>
      <button class="icon-button" aria-label="Close the manual" title="Close (F1 returns here)" @click="manual.close">
        <X :size="15" />
      </button>
    </header>
    <div
      ref="content"
      class="content"
      role="group"
      tabindex="0"
      aria-label="Manual page"
      data-instructions
      @click="followLink"
    >
      <ManualArticle :visit="visit" is-narrow @moved="manual.mark({ position: $event })" />
    </div>
  </section>
</template>

<style scoped>
.manual {
  display: flex;
  flex: 1 1 0;
  flex-direction: column;
  min-height: 0;
  outline: none;
  border-left: 1px solid var(--hairline);
}
header {
  display: flex;
  flex: none;
  align-items: center;
  gap: 2px;
  height: 36px;
  padding: 0 6px;
  border-bottom: 1px solid var(--hairline);
}
header span {
  flex: 1;
  padding-left: var(--space-2);
}
.content {
  flex: 1;
  padding: var(--space-3) 14px;
  outline-offset: -2px;
  overflow: hidden auto;
}
</style>

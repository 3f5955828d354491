<script setup lang="ts">
import { ArrowLeft, List, PanelRight } from '@lucide/vue'
import { computed, ref, shallowRef, useTemplateRef, watch, watchPostEffect } from 'vue'
import { provideCommands } from '../../shared/stores/app-commands.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import ManualArticle, { type Visit } from './ManualArticle.vue'
import { currentPlace } from './moved.ts'
import { groups, indexPage, pages, tutorialPages } from './pages.ts'
import { manualLink } from './render.ts'
import { searchManual } from './search.ts'
import { useManual } from './store.ts'

/** The manual: the pages of docs/. The route is `manual/PAGE/ANCHOR`. */
const navigation = useNavigation()
const manual = useManual()
const searchBox = useTemplateRef('searchBox')
const contents = useTemplateRef('contents')
const query = ref('')
const place = computed(() => currentPlace(navigation.place.path[0] ?? indexPage.name, navigation.place.path[1]))
const name = computed(() => place.value.name)
const page = computed(() => pages.get(name.value))
const isSearching = computed(() => query.value.trim() !== '')
const results = computed(() => searchManual(query.value))

const visit = shallowRef<Visit>()
watch(
  [page, () => place.value.anchor, isSearching],
  ([page, anchor]) => {
    if (navigation.place.view !== 'manual') return
    const position = page?.name === manual.bookmark.page ? manual.bookmark.position : 0
    visit.value = page && { page, anchor, position }
    // A look at the contents does not lose the place.
    if (!page || page === indexPage) return
    // The tutorial tells its reader to go to other views, so it comes along.
    const comesAlong = tutorialPages.includes(page) && !manual.whyNoRun
    manual.mark({ page: page.name, position, shownIn: comesAlong ? 'panel' : 'view' })
  },
  { immediate: true },
)
watch(
  () => navigation.place,
  () => (query.value = ''),
)
watch([contents, name], () => contents.value?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' }), {
  flush: 'post',
})
watchPostEffect(() => {
  if (!manual.wantsSearch || !searchBox.value) return
  if (!navigation.hasMovedOn()) searchBox.value.focus()
  manual.wantsSearch = false
})
provideCommands({ 'table.search': { run: () => searchBox.value?.focus() } })

/** Navigates back, because the desktop app has no browser buttons. */
function goBack(): void {
  if (isSearching.value) query.value = ''
  else history.back()
}

function onMoved(position: number): void {
  if (name.value === manual.bookmark.page) manual.mark({ position })
}

function openBeside(): void {
  if (name.value !== manual.bookmark.page) manual.mark({ page: name.value, position: 0 })
  manual.openBeside()
  manual.wantsFocus = true
}

function openFirstResult(): void {
  const [first] = results.value
  if (!first) return
  location.hash = first.link
  query.value = ''
}
</script>

<template>
  <div class="manual">
    <div class="side">
      <div class="tools">
        <button class="icon-button" aria-label="Back" title="Back" data-repeats @click="goBack">
          <ArrowLeft :size="15" />
        </button>
        <a
          class="icon-button to-contents"
          aria-label="Contents"
          title="Contents"
          :href="manualLink(indexPage.name)"
          @click="query = ''"
          ><List :size="15"
        /></a>
        <input
          ref="searchBox"
          v-model="query"
          class="field"
          type="search"
          placeholder="Search the manual"
          aria-label="Search the manual"
          maxlength="200"
          spellcheck="false"
          @keydown.enter="openFirstResult"
        />
      </div>
      <button class="button beside" :disabled="!page" @click="openBeside">
        <PanelRight :size="15" aria-hidden="true" />Open beside the map
      </button>
      <nav ref="contents" aria-label="Manual pages">
        <a
          :href="manualLink(indexPage.name)"
          :aria-current="page === indexPage ? 'page' : undefined"
          @click="query = ''"
          >{{ indexPage.title }}</a
        >
        <template v-for="group in groups" :key="group.title">
          <p class="label">{{ group.title }}</p>
          <a
            v-for="each in group.pages"
            :key="each.name"
            :href="manualLink(each.name)"
            :aria-current="each === page ? 'page' : undefined"
            @click="query = ''"
            >{{ each.title }}</a
          >
        </template>
      </nav>
    </div>
    <section v-if="isSearching" :key="query" class="content" aria-label="Search results">
      <ul v-if="results.length > 0">
        <li v-for="{ link, title, excerpt } in results" :key="link">
          <a :href="link" @click="query = ''">{{ title }}</a>
          <p class="second">
            <component :is="index % 2 ? 'mark' : 'span'" v-for="(part, index) in excerpt" :key="index">{{
              part
            }}</component>
          </p>
        </li>
      </ul>
      <EmptyState v-else title="No matches">No section contains any of these words.</EmptyState>
    </section>
    <section v-else class="content" tabindex="0" aria-label="Manual page">
      <ManualArticle v-if="visit" :visit="visit" @moved="onMoved" />
      <EmptyState v-else title="No such page">Choose a page from the list, or search.</EmptyState>
    </section>
  </div>
</template>

<style scoped>
.manual {
  display: flex;
  height: 100%;
}
.side {
  display: flex;
  flex: none;
  flex-direction: column;
  width: min(232px, 32%);
  border-right: 1px solid var(--hairline);
}
.tools {
  display: flex;
  gap: var(--space-1);
  margin: var(--space-3) var(--space-3) var(--space-1) 6px;
}
.field {
  flex: 1;
  min-width: 0;
}
.beside {
  flex: none;
  justify-content: center;
  margin: var(--space-1) var(--space-3) var(--space-2);
}
nav {
  padding: 0 6px var(--space-3);
  overflow-y: auto;
}
nav p {
  padding: var(--space-3) var(--space-2) var(--space-1);
}
nav a {
  display: block;
  padding: 3px var(--space-2);
  border-radius: var(--radius);
  color: var(--text-second);
}
nav a:hover {
  background: var(--depth-hover);
  text-decoration: none;
}
nav a[aria-current] {
  background: var(--depth-chosen);
  color: var(--accent-text);
}
.content {
  flex: 1;
  min-width: 0;
  padding: var(--space-5) 32px;
  outline-offset: -2px;
  overflow: auto;
}
.content > :deep(*) {
  max-width: 860px;
}
li {
  margin-bottom: var(--space-4);
  overflow-wrap: anywhere;
}
li a {
  font-size: var(--size-lead);
}
mark {
  border-radius: 2px;
  background: var(--accent-quiet);
  color: var(--text);
}
.to-contents {
  display: none;
}
/* Between a lesson and the panel, the page needs the whole width. The first page lists the others. */
@container main (width < 720px) {
  .manual {
    flex-direction: column;
  }
  .side {
    flex-flow: row wrap;
    align-items: center;
    gap: var(--space-1) var(--space-2);
    width: auto;
    padding: var(--space-1) var(--space-2);
    border-right: 0;
    border-bottom: 1px solid var(--hairline);
  }
  .tools {
    flex: 1 1 220px;
    min-width: 0;
    margin: 0;
  }
  .beside {
    margin: 0;
  }
  .to-contents {
    display: inline-grid;
  }
  nav {
    display: none;
  }
  .content {
    padding: var(--space-3) var(--space-4);
  }
}
</style>

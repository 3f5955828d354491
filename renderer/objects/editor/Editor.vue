<script setup lang="ts">
import { PanelLeft, Plus } from '@lucide/vue'
import { computed, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useShells } from '../../shared/stores/shells.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import { call } from '../../shared/bridge/bridge.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import BreakableText from '../../shared/design/BreakableText.vue'
import { useCodeCommand } from './code-command.ts'
import DocumentPane from './DocumentPane.vue'
import { draftKey, drafts, reloadDrafts, shortName, type DraftSource } from './drafts.ts'
import { fileName, fileOf, sourceOf } from './file-source.ts'
import { openManifest } from './new-manifest.ts'
import { useOpenedFiles } from './opened-files.ts'
import { usePictureTurn } from './picture-turn.ts'

const lab = useLab()
const lesson = useLesson()
const navigation = useNavigation()
const [code, opened, shells] = [useCodeCommand(), useOpenedFiles(), useShells()]
const files = shallowRef<readonly string[]>([])
const error = ref('')

const fileSource = (name: string): DraftSource => ({ type: 'file', lab: lab.state?.name ?? '', name })
const nodeFileSource = (name: string): DraftSource => sourceOf(fileOf({ ...fileSource(name), type: 'node-file' })!)
const source = computed<DraftSource | undefined>((previous) => {
  const [type, name] = navigation.place.path
  if (!lab.state || !name) return undefined
  if (type === 'file') return fileSource(name)
  if (type === 'node-file') {
    const found = nodeFileSource(name)
    const isOver = fileOf(found)!.isTemporary && code.waitsFor(found).length === 0
    return isOver ? undefined : found
  }
  // Undoing every change removes the draft, and must not close its editor.
  return previous && draftKey(previous) === name ? previous : drafts.get(name)
})
const openKey = computed(() => source.value && draftKey(source.value))
const root = useTemplateRef('root')
const resume = usePictureTurn(
  () => source.value,
  () => root.value,
)
/** In a narrow view, the list folds away while a document is open. */
const isListUnfolded = ref(false)
watch(openKey, () => (isListUnfolded.value = false))
const groups = computed(() => {
  const waiting = code.waits.map(({ file }) => sourceOf(file))
  const lessonFiles = (lesson.state?.files ?? []).map(nodeFileSource)
  const workspace = files.value.map(fileSource)
  const except = (sources: Iterable<DraftSource>, ...listed: DraftSource[]): DraftSource[] =>
    [...sources].filter((each) => !listed.some((other) => draftKey(other) === draftKey(each)))
  return [
    { title: 'A terminal waits for', sources: waiting },
    { title: 'Lesson files', sources: lessonFiles },
    { title: 'Drafts', sources: except(drafts.values(), ...waiting, ...lessonFiles, ...opened.sources, ...workspace) },
    { title: 'Files on nodes', sources: except(opened.sources, ...waiting, ...lessonFiles) },
    { title: 'Workspace files', sources: except(workspace, ...waiting) },
  ].filter(({ sources }) => sources.length > 0)
})

function labelOf(each: DraftSource): string {
  const file = fileOf(each)
  return file?.isTemporary ? fileName(file) : shortName(each)
}

function open(next: DraftSource): void {
  const file = fileOf(next)
  const named = file && sourceOf(file)
  // A stored draft may have a second name for a file that has a draft already.
  if (!named || (drafts.has(draftKey(next)) && draftKey(named) !== draftKey(next)))
    navigation.go('editor', 'draft', draftKey(next))
  else navigation.go('editor', named.type, named.name)
}

async function list(): Promise<void> {
  if (!lab.connected || !lab.state || !isOffered('workspace.list')) return
  try {
    files.value = await call('workspace.list', null)
    error.value = ''
  } catch (cause) {
    error.value = (cause as Error).message
  }
}
reloadDrafts()
watch([openKey, () => drafts.size, () => shells.endedLines, () => lab.connected, () => lab.state?.phase], list, {
  immediate: true,
})
</script>

<template>
  <div ref="root" class="editor" :class="{ folds: source && !isListUnfolded }" @pointerenter="list" @focusin="resume">
    <nav aria-label="Files and drafts">
      <button class="button" @click="openManifest('New manifest', '')" @focus="list">
        <Plus :size="13" />New manifest
      </button>
      <section v-for="group in groups" :key="group.title" :aria-label="group.title">
        <h2 class="label">{{ group.title }}</h2>
        <button
          v-for="each in group.sources"
          :key="draftKey(each)"
          class="entry"
          :title="each.name"
          :aria-current="draftKey(each) === openKey"
          @click="open(each)"
        >
          <BreakableText :text="labelOf(each)" />
          <span v-if="each.lab && each.lab !== lab.state?.name" class="third">in lab {{ each.lab }}</span>
          <span v-else-if="group.title !== 'Drafts' && drafts.has(draftKey(each))" class="third"> unsaved</span>
        </button>
      </section>
      <p v-if="error" class="third">The workspace cannot be listed: {{ error }}</p>
    </nav>
    <DocumentPane v-if="source" :key="draftKey(source)" :source="source">
      <button class="button files" :aria-expanded="isListUnfolded" @click="isListUnfolded = !isListUnfolded">
        <PanelLeft :size="13" aria-hidden="true" />Files
      </button>
    </DocumentPane>
    <EmptyState v-else-if="!isOffered('workspace.list')" title="Start a manifest"
      >Applying it changes the real cluster.</EmptyState
    >
    <EmptyState v-else title="Open a file or start a manifest">
      These are the files in the terminal's <code class="fact">~/workspace</code>. To open any file of a node, type
      <code class="fact">code FILE</code> there. To start from an example, select New manifest.
    </EmptyState>
  </div>
</template>

<style scoped>
.editor {
  display: grid;
  grid-template: minmax(0, 1fr) / min(200px, 28%) minmax(0, 1fr);
  height: 100%;
}
@container main (width < 1000px) {
  .folds {
    grid-template-columns: minmax(0, 1fr);
  }
  .folds > nav {
    display: none;
  }
}
@container main (width >= 1000px) {
  .files {
    display: none;
  }
}
nav {
  padding: 4px var(--space-2) var(--space-3);
  border-right: 1px solid var(--hairline);
  overflow: auto;
}
nav button {
  width: 100%;
}
h2 {
  padding: var(--space-3) 8px 2px;
  font-weight: 400;
}
.entry {
  padding: 4px 8px;
  border-radius: 5px;
  color: var(--text-second);
  overflow-wrap: anywhere;
}
.entry:hover {
  background: var(--depth-hover);
}
.entry[aria-current='true'] {
  background: var(--depth-chosen);
  color: var(--accent-text);
}
</style>

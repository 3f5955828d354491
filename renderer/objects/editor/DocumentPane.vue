<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { computed, nextTick, onMounted, ref, useTemplateRef, watch } from 'vue'
import { resourceName, useDiscovery } from '../../shared/api/discovery.ts'
import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import { vFocus } from '../../shared/design/v-focus.ts'
import DocumentFrame from './DocumentFrame.vue'
import DraftEditor from './DraftEditor.vue'
import { draftKey, drafts, nodeFileOf, setDraft, shortName, type DraftSource } from './drafts.ts'
import { isManifestFile } from './manifest.ts'

/** Edits one workspace file, lesson file or draft. Use the source as the Vue `key`. */
const props = defineProps<{ source: DraftSource }>()
const [lab, navigation, toasts, discovery] = [useLab(), useNavigation(), useToasts(), useDiscovery()]
const editor = useTemplateRef('editor')

const draft = computed(() => drafts.get(draftKey(props.source)))
const foreign = props.source.lab !== '' && props.source.lab !== lab.state?.name
const lesson = useLesson()
const isLessonFile = props.source.type === 'node-file' && lesson.state?.files?.includes(props.source.name) === true
const fixedFile = foreign ? undefined : nodeFileOf(props.source)
const onNode = isLessonFile || fixedFile !== undefined
const isFile = onNode || (props.source.type === 'file' && !foreign)
const saved = ref(draft.value?.base)
const readError = ref('')
const saveError = ref('')
/** Set while the Save as form is open. */
const newPath = ref<string>()
const nodePath = onNode ? props.source.name : `/root/workspace/${props.source.name}`
const command = buildCommand('kubectl apply', [], { '-f': isFile ? nodePath : '-' })
const sentence = computed(() => {
  if (lab.remote) return `Draft. Applying it changes the real cluster ${lab.remote.context}.`
  if (foreign) return `Draft from lab ${props.source.lab}. Applying or saving it changes lab ${lab.state?.name}.`
  const place = onNode ? `On ${fixedFile?.machine ?? lab.state?.nodes[0]}` : '~/workspace'
  return isFile ? `${place} · ${draft.value ? 'unsaved changes' : 'saved'}` : 'Draft, not applied yet'
})

async function read(): Promise<void> {
  try {
    if (fixedFile) saved.value = await call('fix.readFile', fixedFile)
    else if (isFile)
      saved.value = await call(onNode ? 'lesson.readFile' : 'workspace.read', { path: props.source.name })
  } catch (error) {
    readError.value = (error as Error).message
  }
}
const refresh = (): void => void read()

async function write(path: string): Promise<void> {
  const { text, base } = draft.value ?? { text: saved.value ?? '', base: saved.value ?? '' }
  const inPlace = isFile && path === props.source.name
  try {
    if (fixedFile) await call('fix.writeFile', { ...fixedFile, text, base })
    else if (onNode) await call('lesson.writeFile', { path, text, base })
    else await call('workspace.write', { path, text, ...(inPlace && { base }) })
  } catch (error) {
    saveError.value = `Not saved. ${(error as Error).message}`
    return
  }
  saveError.value = ''
  newPath.value = undefined
  if (inPlace) saved.value = text
  // Keeps any edits typed while the save was in progress.
  if (!draft.value || draft.value.text === text) setDraft(props.source)
  else if (inPlace) setDraft(props.source, { base: text, text: draft.value.text })
  if (onNode) return
  if (!inPlace) toasts.note('Saved', path)
  navigation.go('editor', 'file', path)
}

function save(): void {
  if (isFile) void write(props.source.name)
  else newPath.value = 'manifest.yaml'
}

function cancel(): void {
  newPath.value = undefined
  saveError.value = ''
  editor.value?.edit()
}

function discarded(): void {
  saveError.value = ''
  if (isFile) refresh()
  else navigation.go('editor')
}

function showApplied(objects: readonly ApiObject[]): void {
  // A lesson checks the file as well as the object.
  if (onNode && draft.value) save()
  if (isFile || draft.value) return
  // The first object is the subject, and the rest serve it. Only these two kinds must come before their subject.
  const subject = objects.find(({ kind }) => !['Namespace', 'CustomResourceDefinition'].includes(kind ?? ''))
  const reference = referenceTo(subject ?? objects.at(-1)!)
  const resource = discovery.forKind(reference)
  if (navigation.foreign(reference.namespace)) navigation.widenTables()
  navigation.go('objects', resource ? resourceName(resource) : 'pods')
  navigation.selectObject(reference)
}

useEventListener('focus', refresh)
// The learner's command or a step's setup may have changed the file. Both are followed by a new state of the page.
if (isLessonFile) watch(() => lesson.state?.page, refresh)
onMounted(async () => {
  await read()
  await nextTick()
  // A step opens its file unasked, perhaps while the learner types a command.
  if (isLessonFile && document.activeElement?.closest('.xterm')) return
  // The Editor's code and the file both take time to load.
  if (!navigation.hasMovedOn()) editor.value?.edit()
})
</script>

<template>
  <DocumentFrame :title="shortName(source)" :sentence="sentence" @focusin="refresh">
    <template #start><slot /></template>
    <template v-if="saved !== undefined && !lab.remote" #tools>
      <form v-if="newPath !== undefined" @submit.prevent="write(newPath.trim())" @keydown.esc.stop="cancel">
        <input v-model="newPath" v-focus class="field" aria-label="File name" required spellcheck="false" />
        <button class="button primary">Save</button>
        <button class="button" type="button" @click="cancel">Cancel</button>
      </form>
      <template v-else>
        <button v-if="isFile" class="button" :disabled="!draft" @click="save">Save</button>
        <button v-if="!onNode" class="button" @click="newPath = isFile ? source.name : 'manifest.yaml'">
          Save as…
        </button>
      </template>
    </template>
    <p v-if="saveError" class="failure selectable" role="alert">{{ saveError }}</p>
    <DraftEditor
      v-if="saved !== undefined"
      ref="editor"
      :source="source"
      :saved="saved"
      :command="command"
      :plain="!!fixedFile || (source.type.endsWith('file') && !/\.(ya?ml|json)$/i.test(source.name))"
      :save-only="source.type.endsWith('file') && !isManifestFile(source.name, saved)"
      @save="save"
      @applied="showApplied"
      @discarded="discarded"
    />
    <EmptyState v-else-if="readError" title="The file cannot be opened">{{ readError }}</EmptyState>
    <EmptyState v-else title="Reading the file" busy />
  </DocumentFrame>
</template>

<style scoped>
form {
  display: flex;
  gap: 6px;
}
.failure {
  padding: 4px var(--space-4);
  color: var(--danger);
}
</style>

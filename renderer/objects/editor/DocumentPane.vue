<script setup lang="ts">
import { computed, nextTick, onMounted, ref, useTemplateRef, watch } from 'vue'
import { resourceName, useDiscovery } from '../../shared/api/discovery.ts'
import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import { commandKeyText, keyText } from '../../shared/design/keys.ts'
import { vFocus } from '../../shared/design/v-focus.ts'
import { useCodeCommand } from './code-command.ts'
import DocumentFrame from './DocumentFrame.vue'
import DraftEditor from './DraftEditor.vue'
import { draftKey, drafts, setDraft, shortName, type DraftSource } from './drafts.ts'
import FileConflict from './FileConflict.vue'
import { useFileContents } from './file-contents.ts'
import { fileName, fileOf } from './file-source.ts'
import { useFollowedFile } from './followed-file.ts'
import { useOpenedFiles } from './opened-files.ts'

/** Edits one file or draft. Use the source as the Vue `key`. */
const props = defineProps<{ source: DraftSource }>()
const [lab, navigation, toasts, discovery] = [useLab(), useNavigation(), useToasts(), useDiscovery()]
const [lesson, terminals] = [useLesson(), useTerminals()]
const [contents, opened, code] = [useFileContents(), useOpenedFiles(), useCodeCommand()]
const editor = useTemplateRef('editor')

const key = draftKey(props.source)
const draft = computed(() => drafts.get(key))
const file = fileOf(props.source)
const onNode = file !== undefined && props.source.type === 'node-file'
const isLessonFile = (): boolean => file !== undefined && lesson.state?.files?.includes(file.path) === true
const { content, readError, wasDeleted, kind, refusals, read } = useFollowedFile(props.source)
const firstBase = draft.value?.base
const saved = computed(() => (content.value === undefined ? firstBase : (content.value ?? '')))
const conflict = computed(() => {
  const [theirs, base] = [content.value, draft.value?.base]
  return theirs === undefined || base === undefined || (theirs ?? '') === base ? undefined : { theirs, base }
})
const isUnsaved = computed(() => draft.value !== undefined || content.value === null)
const wait = computed(() => code.waitsFor(props.source)[0])
const line = ref<number>()
const saveError = ref('')
/** Set while the Save as form is open. */
const newPath = ref<string>()
const command = buildCommand('kubectl apply', [], { '-f': file?.path ?? '-' })
const title = onNode
  ? shortName({ ...props.source, name: file.isTemporary ? fileName(file) : file.path })
  : shortName(props.source)
const sentence = computed(() => {
  if (lab.remote) return `Draft. Applying it changes the real cluster ${lab.remote.context}.`
  if (!file && props.source.lab !== '' && props.source.lab !== lab.state?.name)
    return `Draft from lab ${props.source.lab}. Applying or saving it changes lab ${lab.state?.name}.`
  if (!file) return 'Draft, not applied yet'
  const place = onNode ? `On ${file.machine}` : '~/workspace'
  if (draft.value) return `${place} · unsaved changes`
  if (content.value === null) return `${place} · ${wasDeleted.value ? 'deleted' : 'new file'}, saving creates it`
  return content.value === undefined ? place : `${place} · saved`
})

/** Resolves with whether the file was saved. `overwrites` is the other side of a conflict. */
async function saveFile(overwrites?: string): Promise<boolean> {
  // Until a read succeeds, the editor would go back to the draft's base after the save.
  if (content.value === undefined) await read()
  try {
    await contents.save(props.source, overwrites)
    saveError.value = ''
    return true
  } catch (error) {
    await read()
    saveError.value = conflict.value ? 'Not saved. Choose a version first.' : `Not saved. ${(error as Error).message}`
    return false
  }
}

async function saveAs(path: string): Promise<void> {
  const text = draft.value?.text ?? saved.value ?? ''
  if (file && path === props.source.name) return void ((await saveFile()) && cancel())
  try {
    await call('workspace.write', { path, text })
  } catch (error) {
    saveError.value = `Not saved. ${(error as Error).message}`
    return
  }
  // Keeps any edits typed while the save was in progress.
  if (draft.value?.text === text) setDraft(props.source)
  toasts.note('Saved', path)
  navigation.go('editor', 'file', path)
}

function save(): void {
  if (file) void saveFile()
  else newPath.value = 'manifest.yaml'
}

async function endWait(isCancelled: boolean): Promise<void> {
  if (!wait.value || (!isCancelled && !(await saveFile()))) return
  await code.end(props.source, isCancelled).catch(reportFailure('The terminal still waits'))
}

function keepMine(): void {
  editor.value?.edit()
  void saveFile(conflict.value?.theirs ?? '')
}

function cancel(): void {
  newPath.value = undefined
  saveError.value = ''
  editor.value?.edit()
}

function discarded(): void {
  saveError.value = ''
  if (file) void read()
  else navigation.go('editor')
}

function showApplied(objects: readonly ApiObject[]): void {
  // A lesson checks the file as well as the object.
  if ((onNode || isLessonFile()) && draft.value) save()
  if (file || draft.value) return
  // The first object is the subject, and the rest serve it. Only these two kinds must come before their subject.
  const subject = objects.find(({ kind }) => !['Namespace', 'CustomResourceDefinition'].includes(kind ?? ''))
  const reference = referenceTo(subject ?? objects.at(-1)!)
  const resource = discovery.forKind(reference)
  if (navigation.foreign(reference.namespace)) navigation.widenTables()
  navigation.go('objects', resource ? resourceName(resource) : 'pods')
  navigation.selectObject(reference)
}

/** Reads the file, and then takes the focus and goes to the line that was asked for. */
async function arrive(): Promise<void> {
  const wanted = opened.wanted?.key === key ? opened.wanted : undefined
  if (wanted) opened.wanted = undefined
  line.value = undefined
  await read()
  await nextTick()
  line.value = wanted?.line
  // A lesson's step opens its file unasked, perhaps while the learner types a command.
  if (!wanted && isLessonFile() && document.activeElement?.closest('.xterm')) return
  // The Editor's code and the file both take time to load.
  if (!navigation.hasMovedOn()) editor.value?.edit()
}
onMounted(arrive)
watch(
  () => opened.wanted,
  (wanted) => wanted?.key === key && arrive(),
)
</script>

<template>
  <DocumentFrame
    :title="title"
    :sentence="sentence"
    @focusin="read"
    @keydown.ctrl.enter.exact="endWait(false)"
    @keydown.meta.enter.exact="endWait(false)"
  >
    <template #start><slot /></template>
    <template v-if="saved !== undefined && !lab.remote" #tools>
      <form v-if="newPath !== undefined" @submit.prevent="saveAs(newPath.trim())" @keydown.esc.stop="cancel">
        <input v-model="newPath" v-focus class="field" aria-label="File name" required spellcheck="false" />
        <button class="button primary">Save</button>
        <button class="button" type="button" @click="cancel">Cancel</button>
      </form>
      <template v-else-if="!wait">
        <button v-if="file" class="button" :class="{ primary: isUnsaved }" :disabled="!isUnsaved" @click="save">
          Save <kbd aria-hidden="true">{{ keyText('mod+s') }}</kbd>
        </button>
        <button v-if="!onNode" class="button" @click="newPath = file ? source.name : 'manifest.yaml'">Save as…</button>
        <button v-if="file" class="button" @click="terminals.focus()">
          To the prompt <kbd aria-hidden="true">{{ commandKeyText('terminal.leave') }}</kbd>
        </button>
      </template>
    </template>
    <div v-if="wait" class="waiting">
      <p role="status">
        The terminal waits until you select “Save and return” ({{ keyText('mod+Enter') }}).
        <template v-if="wait.liveObject">Only then does kubectl apply your change.</template>
      </p>
      <button class="button" @click="endWait(true)">Cancel</button>
      <button class="button primary" @click="endWait(false)">
        Save and return <kbd aria-hidden="true">{{ keyText('mod+Enter') }}</kbd>
      </button>
    </div>
    <p v-if="saveError" class="failure selectable" role="alert">{{ saveError }}</p>
    <p v-else-if="readError && saved !== undefined" class="failure selectable" role="alert">
      The file cannot be read now. {{ readError }}
    </p>
    <FileConflict v-if="conflict" v-bind="conflict" @keep-mine="keepMine" @take-theirs="editor?.discard()" />
    <DraftEditor
      v-if="saved !== undefined"
      ref="editor"
      :source="source"
      :saved="saved"
      :command="command"
      :plain="kind === 'text'"
      :save-only="kind !== 'manifest' || wait !== undefined"
      :is-manifest="kind.endsWith('manifest')"
      :live-object="wait?.liveObject"
      :line="line"
      :refusals="refusals"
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
.waiting {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
  padding: 6px var(--space-4);
  border-bottom: 1px solid var(--hairline);
  background: var(--depth-chosen);
}
.waiting p {
  flex: 1 1 200px;
}
.button kbd {
  padding: 0;
  border: 0;
  background: none;
  color: inherit;
  font-weight: 400;
}
.failure {
  padding: 4px var(--space-4);
  color: var(--danger);
}
</style>

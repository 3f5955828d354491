<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, onBeforeUnmount, ref, shallowRef, useTemplateRef, watch } from 'vue'
import type { ManifestMistake } from '../../../preload/contract/manifest-check.ts'
import { useDiscovery } from '../../shared/api/discovery.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useLabSignal } from '../../shared/stores/lab-signal.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import { counted } from '../../../main/text/number.ts'
import { vFocus } from '../../shared/design/v-focus.ts'
import { askFirst, waysBack } from '../../shared/stores/confirmation.ts'
import { apply, dryRun, type Change } from './apply.ts'
import ChangeList from './ChangeList.vue'
import { useCurrentNamespace } from './current-namespace.ts'
import { draftKey, drafts, setDraft, unstored, useDraftText, type DraftSource } from './drafts.ts'
import YamlEditor from './YamlEditor.vue'

const ExamplePicker = defineAsyncComponent(() => import('./examples/ExamplePicker.vue'))

/** The edit, dry-run and apply workflow. Use the source as the Vue `key`. */
const props = defineProps<{
  source: DraftSource
  saved: string
  command: string
  notice?: string
  plain?: boolean
  /** The file is not for `kubectl apply`, although it may be YAML. */
  saveOnly?: boolean
  field?: string | undefined
  line?: number | undefined
  refusals?: readonly ManifestMistake[] | undefined
}>()
const emit = defineEmits<{ save: []; applied: [objects: readonly ApiObject[]]; discarded: [] }>()
const { writesFromNow } = useCommands()
const [lab, time, toasts, discovery, signal] = [useLab(), useTime(), useToasts(), useDiscovery(), useLabSignal()]
const editor = useTemplateRef('editor')

const key = draftKey(props.source)
const text = useDraftText(props.source, () => props.saved)
const namespace = useCurrentNamespace(props.source.type.endsWith('file') ? 'file' : 'draft')
const changes = shallowRef<readonly Change[]>()
const errors = shallowRef<readonly string[]>([])
const busy = ref(false)
let closed = false

const offline = computed(() => !lab.connected || !['ready', 'degraded'].includes(lab.state?.phase ?? ''))
const editsObject = computed(() => props.source.type === 'object' && props.source.lab === lab.state?.name)
const base = computed(() => (editsObject.value ? drafts.get(key)?.base : undefined))
const canApply = computed(() => !props.plain && !props.saveOnly)
const canReview = computed(() => canApply.value && (drafts.has(key) || props.source.type.endsWith('file')))
const status = computed(() => {
  if (unstored.get(key) === 'failed') return 'This draft is not stored yet. Keep the window open, or copy the text.'
  if (unstored.get(key) === 'secret')
    return 'This draft may hold a secret of a real cluster, so it is not written to disk. It lasts until Orrery quits.'
  if (offline.value && drafts.has(key)) return 'The lab is not running. Your draft is kept.'
  if (busy.value && time.paused) return 'The clock is paused. The request waits until you resume.'
  return props.notice
})

function edit(): void {
  changes.value = undefined
  void nextTick(() => editor.value?.focus())
}

async function attempt(work: () => Promise<void>): Promise<void> {
  if (busy.value || offline.value || !canReview.value) return
  busy.value = true
  errors.value = []
  try {
    await work()
  } catch (error) {
    if (closed) toasts.failure(`${props.source.name} was not applied`, error)
    errors.value = [(error as Error).message]
    edit()
  } finally {
    busy.value = false
  }
}

const review = (): Promise<void> =>
  attempt(async () => {
    const reviewed = text.value
    const result = await dryRun(reviewed, base.value, signal)
    errors.value = result
      .filter(({ outcome }) => outcome === 'Rejected')
      .map(({ title, message }) => `${title}: ${message}`)
    if (errors.value.length === 0 && reviewed === text.value) changes.value = result
  })

const submit = (): Promise<void> =>
  attempt(async () => {
    const sent = text.value
    const writes = writesFromNow()
    const objects = await apply(sent, base.value, signal)
    const only = objects.length === 1 && objects[0]
    toasts.note('Applied', only ? `${only.kind} ${only.metadata.name}` : counted(objects.length, 'object'), writes)
    if (objects.some(({ kind }) => kind === 'CustomResourceDefinition')) await discovery.refresh()
    // Only object and new-manifest drafts are cleared. A file's draft, or another lab's, is still unsaved.
    if ((editsObject.value || props.source.type === 'new') && drafts.get(key)?.text === sent) setDraft(props.source)
    edit()
    emit('applied', objects)
  })

async function discard(): Promise<void> {
  const confirmed = await askFirst({
    title: 'Discard the draft?',
    action: 'Discard',
    text: `This deletes your unsaved edits of \`${props.source.name}\`.`,
    wayBack: unstored.get(key) ? waysBack.none : waysBack.trash,
  })
  if (!confirmed) return
  try {
    if (!unstored.has(key)) await confirmed.call('drafts.discard', props.source)
  } catch (error) {
    return toasts.failure('The draft was not discarded', error)
  }
  setDraft(props.source)
  errors.value = []
  edit()
  emit('discarded')
}

watch(text, () => (changes.value = undefined))
onBeforeUnmount(() => (closed = true))
defineExpose({ edit, review })
</script>

<template>
  <div class="draft-editor" @keydown.esc="changes && ($event.stopPropagation(), edit())">
    <YamlEditor
      v-show="!changes"
      ref="editor"
      v-model="text"
      :plain="plain"
      :field="field"
      :line="line"
      :namespace="namespace"
      :base="base"
      :syntax-only="saveOnly"
      :refusals="refusals"
      @save="emit('save')"
      @review="review"
    >
      <!-- The picker would cover a third line. -->
      <template v-if="canApply && text.length < 2" #empty="{ startFrom }">
        <ExamplePicker :file-name="source.type.endsWith('file') ? source.name : undefined" @choose="startFrom" />
      </template>
    </YamlEditor>
    <ChangeList v-if="changes" :changes="changes" />
    <div v-if="errors.length" class="error selectable" role="alert" tabindex="0">
      <p v-for="(error, index) in errors" :key="index">
        {{ error.length > 2000 ? `${error.slice(0, 2000)}…` : error }}
      </p>
    </div>
    <p v-if="status" class="status" role="status">{{ status }}</p>
    <div class="foot">
      <CommandHint v-if="canApply" class="command" :command="command" />
      <div v-if="changes" class="buttons">
        <button class="button" @click="edit">Back to editing</button>
        <button v-focus class="button primary" :disabled="offline" @click="submit">
          {{ busy ? 'Applying…' : 'Apply' }}
        </button>
      </div>
      <div v-else class="buttons">
        <button v-if="drafts.has(key)" class="button" @click="discard">Discard…</button>
        <button v-if="canReview" class="button" :class="{ primary: !offline }" :disabled="offline" @click="review">
          {{ busy ? 'Checking…' : 'Review and apply' }}
        </button>
      </div>
    </div>
  </div>
</template>

<style scoped>
.draft-editor {
  display: flex;
  flex: 1;
  flex-direction: column;
  min-height: 0;
}
.error,
.status,
.foot {
  flex: none;
  padding: 6px var(--space-4);
  border-top: 1px solid var(--hairline);
}
.error {
  max-height: 100px;
  background: var(--danger-quiet);
  color: var(--danger);
  overflow: auto;
  overflow-wrap: anywhere;
}
.status {
  color: var(--warning);
}
.foot,
.buttons {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: flex-end;
  gap: 2px 6px;
}
.foot .command {
  flex: 1 1 260px;
}
</style>

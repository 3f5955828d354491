<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, onBeforeUnmount, ref, shallowRef, useTemplateRef, watch } from 'vue'
import type { ManifestMistake } from '../../../preload/contract/manifest-check.ts'
import { useDiscovery } from '../../shared/api/discovery.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import { code, prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { askFirst, waysBack } from '../../shared/stores/confirmation.ts'
import { useApplyCommand } from './apply-command.ts'
import { ApplyError } from './apply.ts'
import ChangeList from './ChangeList.vue'
import { useCurrentNamespace } from './current-namespace.ts'
import { draftKey, drafts, setDraft, unstored, useDraftText, type DraftSource } from './drafts.ts'
import { parseEdit, parseManifests } from './parse-manifests.ts'
import { placeError } from './place-errors.ts'
import { useReview } from './use-review.ts'
import { Refused } from './write.ts'
import YamlEditor from './YamlEditor.vue'

const ExamplePicker = defineAsyncComponent(() => import('./examples/ExamplePicker.vue'))

interface Failure {
  readonly error: unknown
  /** The index of the object that it concerns. */
  readonly object?: number
  /** What to say if the error has no line. */
  readonly message: string
  /** What to say beside its line. */
  readonly summary?: string
}

/** The edit, dry-run and apply workflow. Use the source as the Vue `key`. */
const props = defineProps<{
  source: DraftSource
  saved: string
  command: string
  notice?: string
  plain?: boolean
  /** The file is not for `kubectl apply`, although it may be YAML. */
  saveOnly?: boolean
  /** It is checked as a manifest although it is `saveOnly`: as an edit of `liveObject`, if that is given. */
  isManifest?: boolean
  liveObject?: string | undefined
  field?: string | undefined
  line?: number | undefined
  refusals?: readonly ManifestMistake[] | undefined
}>()
const emit = defineEmits<{ save: []; applied: [objects: readonly ApiObject[]]; discarded: [] }>()
const { writesFromNow } = useCommands()
const lab = useLab()
const time = useTime()
const toasts = useToasts()
const discovery = useDiscovery()
const root = useTemplateRef('root')
const editor = useTemplateRef('editor')
const applyButton = useTemplateRef('applyButton')

const key = draftKey(props.source)
const text = useDraftText(props.source, () => props.saved)
const isFile = props.source.type.endsWith('file')
const namespace = useCurrentNamespace(isFile ? 'file' : 'draft')
const applyCommand = useApplyCommand(() => props.command, text, namespace)
const review = useReview(() => namespace.value)
/** A rejection is shown in the text instead. */
const changes = computed(() => (review.changes.value?.some(({ error }) => error) ? undefined : review.changes.value))
const ownRefusals = shallowRef<readonly ManifestMistake[]>([])
const allRefusals = computed(() => [...(props.refusals ?? []), ...ownRefusals.value])
/** What has gone wrong, and has no line. */
const failure = ref('')
/** Says that a review has failed, since its mistake may have been underlined already. It lasts until the next edit. */
const verdict = ref('')
const busy = ref(false)
let closed = false
/** What had the focus when the last review or apply began. */
let askedFrom: Element | null = null

const offline = computed(() => !lab.connected || !['ready', 'degraded'].includes(lab.state?.phase ?? ''))
const editsObject = computed(() => props.source.type === 'object' && props.source.lab === lab.state?.name)
const base = computed(() => (editsObject.value ? drafts.get(key)?.base : undefined))
const canApply = computed(() => !props.plain && !props.saveOnly)
const canReview = computed(() => canApply.value && (drafts.has(key) || isFile))
const shownCommand = computed(() => (editsObject.value ? props.command : applyCommand.value))
const status = computed(() => {
  if (unstored.get(key) === 'failed') return 'This draft is not stored yet. Keep the window open, or copy the text.'
  if (unstored.get(key) === 'secret')
    return 'This draft may hold a secret of a real cluster, so it is not written to disk. It lasts until Orrery quits.'
  if (offline.value && drafts.has(key)) return 'The lab is not running. Your draft is kept.'
  if (busy.value && time.paused) return 'The clock is paused. The request waits until you resume.'
  // A review says more about what has changed.
  return changes.value ? undefined : props.notice
})

function edit(): void {
  review.close()
  void nextTick(() => editor.value?.focus())
}

/** An answer can come while the user types elsewhere, where an Enter must not reach Apply, nor a key the text. */
function mayTakeFocus(): boolean {
  const focused = document.activeElement
  return focused === document.body || focused === askedFrom || root.value?.contains(focused) === true
}

function endReview(): void {
  if (mayTakeFocus()) edit()
  else review.close()
}

function leaveReview(): void {
  failure.value = ''
  edit()
}

/** Returns to the text, and shows each error on its line. */
async function showErrors(sent: string, failures: readonly Failure[]): Promise<void> {
  endReview()
  const question = { text: sent, namespace: namespace.value, base: base.value }
  const placed = await Promise.all(failures.map(({ error, object }) => placeError(question, error, object)))
  // The lines refer to the text that was sent.
  if (sent === text.value && placed.flat().length > 0) {
    ownRefusals.value = placed.flat()
    const isRefused = failures.some(({ error }) => error instanceof Refused)
    verdict.value = `${isRefused ? 'The API server refused this' : 'The text has a mistake'}. Nothing was applied.`
  }
  const messages = failures.map(({ message, summary }, index) => (placed[index]!.length > 0 ? summary : message))
  failure.value = messages.find(Boolean) ?? ''
}

async function showRejections(): Promise<void> {
  const failures = (review.changes.value ?? []).flatMap(({ error, title }, object) =>
    error ? [{ error, object, message: `${title}: ${error.message}` }] : [],
  )
  if (failures.length > 0) await showErrors(text.value, failures)
}

async function attempt(work: (sent: string) => Promise<void>): Promise<void> {
  if (busy.value || offline.value || !canReview.value) return
  const sent = text.value
  askedFrom = document.activeElement
  busy.value = true
  failure.value = verdict.value = ''
  ownRefusals.value = []
  try {
    await work(sent)
  } catch (error) {
    const { message } = error as Error
    if (closed) toasts.failure(`${props.source.name} was not applied`, error)
    else if (!(error instanceof ApplyError)) await showErrors(sent, [{ error, message }])
    else if (error.cause instanceof Refused) {
      const { cause, applied, summary } = error
      await showErrors(sent, [{ error: cause, object: applied.length, message, summary }])
    } else {
      await showRejections()
      failure.value = message
    }
  } finally {
    busy.value = false
  }
}

const openReview = (): Promise<void> =>
  attempt(async (sent) => {
    const original = base.value === undefined ? undefined : parseManifests(base.value)[0]
    await review.open(original ? [parseEdit(sent, original)] : parseManifests(sent), original)
    await showRejections()
  })

const submit = (): Promise<void> =>
  attempt(async (sent) => {
    const writes = writesFromNow()
    const objects = await review.apply()
    const only = objects.length === 1 && objects[0]
    toasts.note('Applied', only ? `${only.kind} ${only.metadata.name}` : counted(objects.length, 'object'), writes)
    if (objects.some(({ kind }) => kind === 'CustomResourceDefinition')) await discovery.refresh()
    // Only object and new-manifest drafts are cleared. A file's draft, or another lab's, is still unsaved.
    if ((editsObject.value || props.source.type === 'new') && drafts.get(key)?.text === sent) setDraft(props.source)
    endReview()
    emit('applied', objects)
  })

async function discard(): Promise<void> {
  const confirmed = await askFirst({
    title: 'Discard the draft?',
    action: 'Discard',
    text: prose`This deletes your unsaved edits of ${code(props.source.name)}.`,
    wayBack: unstored.get(key) ? waysBack.none : waysBack.trash,
  })
  if (!confirmed) return
  try {
    if (!unstored.has(key)) await confirmed.call('drafts.discard', props.source)
  } catch (error) {
    return toasts.failure('The draft was not discarded', error)
  }
  setDraft(props.source)
  ownRefusals.value = []
  leaveReview()
  emit('discarded')
}

watch(text, review.close)
watch(text, () => (verdict.value = ''))
watch(review.changes, () => busy.value || showRejections())
watch(applyButton, (button) => mayTakeFocus() && button?.focus(), { flush: 'post' })
onBeforeUnmount(() => (closed = true))
defineExpose({ edit, discard, review: openReview })
</script>

<template>
  <div ref="root" class="draft-editor" @keydown.esc="changes && ($event.stopPropagation(), leaveReview())">
    <YamlEditor
      v-show="!changes"
      ref="editor"
      v-model="text"
      :plain="plain"
      :field="field"
      :line="line"
      :namespace="namespace"
      :base="liveObject ?? base"
      :syntax-only="saveOnly && !isManifest"
      :refusals="allRefusals"
      @save="emit('save')"
      @review="openReview"
    >
      <!-- The picker would cover a third line. -->
      <template v-if="canApply && text.length < 2" #empty="{ startFrom }">
        <ExamplePicker :file-name="isFile ? source.name : undefined" @choose="startFrom" />
      </template>
    </YamlEditor>
    <ChangeList v-if="changes" :changes="changes" :namespace="review.usedNamespace.value" />
    <p v-if="failure || verdict" class="failure selectable" role="alert">{{ failure || verdict }}</p>
    <p v-if="status" class="status" role="status">{{ status }}</p>
    <div class="foot">
      <CommandHint v-if="canApply && shownCommand" class="command" :command="shownCommand" />
      <div v-if="changes" class="buttons">
        <button class="button" @click="leaveReview">Back to editing</button>
        <button ref="applyButton" class="button primary" :disabled="offline" @click="submit">
          {{ busy ? 'Applying…' : 'Apply' }}
        </button>
      </div>
      <div v-else class="buttons">
        <button v-if="drafts.has(key)" class="button" @click="discard">Discard…</button>
        <button
          v-if="canReview"
          class="button"
          :class="{ primary: !offline && !isFile }"
          :disabled="offline"
          @click="openReview"
        >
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
.failure,
.status,
.foot {
  flex: none;
  padding: 6px var(--space-4);
  border-top: 1px solid var(--hairline);
}
.failure {
  color: var(--danger);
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

<script setup lang="ts">
import { acceptCompletion, autocompletion } from '@codemirror/autocomplete'
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands'
import { yaml } from '@codemirror/lang-yaml'
import { indentUnit } from '@codemirror/language'
import { search, searchKeymap } from '@codemirror/search'
import { EditorState, Transaction } from '@codemirror/state'
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view'
import { computed, onBeforeUnmount, onMounted, shallowRef, useTemplateRef, watch } from 'vue'
import type { ManifestMistake } from '../../../preload/contract/manifest-check.ts'
import { useDiscovery, type Resource } from '../../shared/api/discovery.ts'
import { isThirdLevel } from '../../shared/design/keys.ts'
import { schemaCompletion } from './completion.ts'
import { enterKey } from './enter-key.ts'
import { exampleCompletion, insertExample } from './examples/insert.ts'
import { fieldRange } from './field-range.ts'
import FieldHelp from './FieldHelp.vue'
import { applyFix, goToMark, runMarkKey, stepToMark } from './marks/commands.ts'
import MistakeNote from './marks/MistakeNote.vue'
import type { Mark } from './marks/mistakes.ts'
import { useMarks } from './marks/use-marks.ts'
import { SchemaReader } from './schema.ts'
import { theme } from './theme.ts'

/** A YAML editor with completion, field help and marked mistakes. The slot `empty` is shown while the text is blank. */
const props = defineProps<{
  /** The text is not YAML. */
  plain?: boolean
  readOnly?: boolean
  /** The path of a field to select. */
  field?: string | undefined
  /** The line to put the cursor on, from 1. To go to the same line again, unset it for a tick. */
  line?: number | undefined
  /** For objects that name none. */
  namespace?: string | undefined
  /** The text that an edit of a live object began with. */
  base?: string | undefined
  /** The text is YAML, but is not for `kubectl apply`. */
  syntaxOnly?: boolean
  /** Their offsets refer to the text as it is when they are set. */
  refusals?: readonly ManifestMistake[] | undefined
}>()
const text = defineModel<string>({ required: true })
const emit = defineEmits<{ save: []; review: [] }>()
const discovery = useDiscovery()
const host = useTemplateRef('host')
const help = useTemplateRef('help')
const schemas = new SchemaReader()
const view = shallowRef<EditorView>()
const { extension: marking, all: marks, current: mark } = useMarks(view, props)
const isChecked = !props.plain && !props.readOnly
const isBlank = computed(() => !/\S/.test(text.value))
/** The view's text, kept so that a key turns the document into a string only once. */
let viewText = text.value

const focus = (): void => view.value?.focus()
const startFrom = (resource: Resource): Promise<void> => insertExample(view.value!, resource, props.namespace)

/** CodeMirror binds Ctrl+Alt+\, which is how many Windows layouts type a backslash. */
function keepFromKeymaps(event: KeyboardEvent): void {
  if (isThirdLevel(event)) event.stopPropagation()
}

/** The keys of the mistakes also work from the note's buttons. */
function onKey(event: KeyboardEvent): void {
  if (!isChecked || !runMarkKey(view.value!, event)) return
  event.preventDefault()
  focus()
}

function showMark(): void {
  goToMark(view.value!, mark.value!)
  focus()
}

/** Steps from the mistake that the note shows, which need not be at the cursor. */
function step(direction: 1 | -1): void {
  stepToMark(view.value!, direction, mark.value)
}

function fix(fixed: Mark): void {
  applyFix(view.value!, fixed)
  focus()
}

function selectField(): void {
  if (!view.value || !props.field) return
  const [head, anchor] = fieldRange(view.value.state.doc.toString(), props.field)
  view.value.dispatch({ selection: { anchor, head }, effects: EditorView.scrollIntoView(head, { yMargin: 100 }) })
}

function goToLine(number: number | undefined): void {
  if (!view.value || number === undefined) return
  const { doc } = view.value.state
  const line = doc.line(Math.max(1, Math.min(number, doc.lines)))
  const anchor = line.from + line.text.search(/\S|$/)
  view.value.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) })
}

onMounted(() => {
  const completion = autocompletion({
    override: [schemaCompletion(schemas, () => discovery.resources), exampleCompletion(() => props)],
    icons: false,
    interactionDelay: 0,
  })
  view.value = new EditorView({
    parent: host.value!,
    doc: text.value,
    extensions: [
      lineNumbers(),
      history(),
      drawSelection(),
      highlightActiveLine(),
      highlightSpecialChars({ addSpecialChars: /\u00a0/ }),
      search({ top: true }),
      indentUnit.of('  '),
      theme,
      EditorState.readOnly.of(props.readOnly),
      props.plain ? [] : [yaml(), enterKey, completion],
      isChecked ? marking : [],
      EditorView.contentAttributes.of({ 'aria-label': props.plain ? 'Text' : 'YAML', tabindex: '0' }),
      keymap.of([
        { key: 'Mod-s', run: () => (emit('save'), true) },
        { key: 'Mod-Enter', run: () => (emit('review'), true) },
        { key: 'Tab', run: acceptCompletion },
        ...defaultKeymap,
        ...historyKeymap,
        ...searchKeymap,
        indentWithTab,
      ]),
      EditorView.updateListener.of((update) => {
        const external = update.transactions.some((transaction) => transaction.annotation(Transaction.remote))
        if (update.docChanged && !external) text.value = viewText = update.state.doc.toString()
        if (update.selectionSet) help.value?.follow(update.state)
      }),
    ],
  })
  selectField()
  goToLine(props.line)
})
watch(() => props.field, selectField)
watch(() => props.line, goToLine, { flush: 'post' })
onBeforeUnmount(() => view.value?.destroy())

// Preserves the cursor's line and column when a live object updates.
watch(text, (next) => {
  const isShown = next === viewText
  viewText = next
  if (!view.value || isShown) return
  const { doc, selection } = view.value.state
  const insert = view.value.state.toText(next)
  const before = doc.lineAt(selection.main.head)
  const after = insert.line(Math.min(before.number, insert.lines))
  const top = view.value.scrollDOM.scrollTop
  view.value.dispatch({
    changes: { from: 0, to: doc.length, insert },
    selection: { anchor: Math.min(after.to, after.from + selection.main.head - before.from) },
    annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
  })
  view.value.scrollDOM.scrollTop = top
})
defineExpose({ focus })
</script>

<template>
  <div class="yaml-editor" @keydown="onKey">
    <div class="parts">
      <div class="text">
        <div ref="host" class="host" @keydown.capture="keepFromKeymaps" />
        <slot v-if="isBlank" name="empty" :start-from="startFrom" />
      </div>
      <div v-if="!plain" class="side">
        <MistakeNote
          v-if="mark"
          class="mistake"
          :mark="mark"
          :index="marks.indexOf(mark)"
          :count="marks.length"
          @show="showMark"
          @step="step"
          @fix="fix"
        />
        <FieldHelp ref="help" class="field-help" :schemas="schemas" />
      </div>
    </div>
  </div>
</template>

<style scoped>
.yaml-editor {
  container: yaml-editor / size;
  flex: 1;
  min-height: 140px;
}
.parts,
.side {
  display: flex;
  flex-direction: column;
}
.parts {
  height: 100cqh;
}
.text {
  position: relative;
  flex: 1;
  min-width: 0;
  min-height: 0;
}
.host {
  height: 100%;
  overflow: hidden;
}
.side {
  flex: none;
  max-height: 55%;
  border-top: 1px solid var(--hairline);
}
.mistake,
.field-help {
  padding: 5px var(--space-3);
}
.mistake {
  min-height: 58px;
}
.field-help {
  height: 58px;
}
.mistake + .field-help {
  display: none;
}
@container yaml-editor ((min-width: 760px) or ((min-width: 560px) and (max-height: 260px))) {
  .parts {
    flex-direction: row;
  }
  .side {
    width: clamp(240px, 32%, 400px);
    max-height: none;
    border-top: 0;
    border-left: 1px solid var(--hairline);
  }
  .mistake,
  .field-help {
    padding-block: var(--space-2);
  }
  .mistake {
    min-height: 0;
  }
  /* Here the note grows downwards, and the steps must stay under the pointer. */
  .mistake :deep(.actions) {
    display: contents;
  }
  .mistake :deep(.steps) {
    order: -1;
    margin-block: -4px;
  }
  .mistake :deep(.fix) {
    flex: none;
    align-self: start;
  }
  .field-help {
    flex: 1 1 0;
    min-height: 0;
  }
  .mistake + .field-help {
    display: block;
    border-top: 1px solid var(--hairline);
  }
}
</style>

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
import { onBeforeUnmount, onMounted, shallowRef, useTemplateRef, watch } from 'vue'
import type { ManifestMistake } from '../../../preload/contract/manifest-check.ts'
import { useDiscovery, type Resource } from '../../shared/api/discovery.ts'
import { coalesce } from '../../shared/api/shared.ts'
import { isThirdLevel } from '../../shared/design/keys.ts'
import { schemaCompletion } from './completion.ts'
import { cursorContext } from './cursor-context.ts'
import { exampleCompletion, insertExample } from './examples/insert.ts'
import { SchemaReader, type Field } from './schema.ts'
import { syntaxErrors } from './syntax-errors.ts'
import { theme } from './theme.ts'
import { fieldRange } from './field-range.ts'

/** A YAML editor with completion and help for the field at the cursor. The slot `empty` is shown while the text is blank. */
const props = defineProps<{
  /** The text is not YAML. */
  plain?: boolean
  readOnly?: boolean
  /** The path of a field to select. */
  field?: string | undefined
  /** The line to put the cursor on, from 1. */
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
const schemas = new SchemaReader()
const help = shallowRef<Field>()
let view: EditorView | undefined

async function updateHelp(): Promise<void> {
  const { doc, selection } = view!.state
  const { apiVersion, kind, parents, key } = cursorContext(doc, selection.main.head)
  const path = key ? [...parents, key] : [...parents]
  // Keys of a map, such as labels, have no schema, so this falls back to the map's description.
  for (; path.length > 0; path.pop()) {
    const fields = await schemas.fields(apiVersion, kind, path.slice(0, -1))
    if (fields.length === 0) continue
    const unknown: Field = {
      name: '',
      type: '',
      required: false,
      hasFields: false,
      values: [],
      description: 'Not in the schema.',
    }
    help.value = { ...(fields.find(({ name }) => name === path.at(-1)) ?? unknown), name: path.join('.') }
    return
  }
  help.value = undefined
}
const helpSoon = coalesce(150, () => void updateHelp())

/** CodeMirror binds Ctrl+Alt+\, which is how many Windows layouts type a backslash. */
function keepFromKeymaps(event: KeyboardEvent): void {
  if (isThirdLevel(event)) event.stopPropagation()
}

function selectField(): void {
  if (!view || !props.field) return
  const [head, anchor] = fieldRange(view.state.doc.toString(), props.field)
  view.dispatch({ selection: { anchor, head }, effects: EditorView.scrollIntoView(head, { yMargin: 100 }) })
}

onMounted(() => {
  const completion = autocompletion({
    override: [schemaCompletion(schemas, () => discovery.resources), exampleCompletion(() => props)],
    icons: false,
    interactionDelay: 0,
  })
  view = new EditorView({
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
      props.plain ? [] : [yaml(), completion, syntaxErrors],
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
        if (update.docChanged && !external) text.value = update.state.doc.toString()
        if (update.selectionSet && !props.plain) helpSoon.schedule()
      }),
    ],
  })
  selectField()
})
watch(() => props.field, selectField)
onBeforeUnmount(() => {
  helpSoon.cancel()
  view?.destroy()
})

// Preserves the cursor's line and column when a live object updates.
watch(text, (next) => {
  if (!view || view.state.doc.toString() === next) return
  const { doc, selection } = view.state
  const insert = view.state.toText(next)
  const before = doc.lineAt(selection.main.head)
  const after = insert.line(Math.min(before.number, insert.lines))
  const top = view.scrollDOM.scrollTop
  view.dispatch({
    changes: { from: 0, to: doc.length, insert },
    selection: { anchor: Math.min(after.to, after.from + selection.main.head - before.from) },
    annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
  })
  view.scrollDOM.scrollTop = top
})
const startFrom = (resource: Resource): Promise<void> => insertExample(view!, resource, props.namespace)
defineExpose({ focus: (): void => view?.focus() })
</script>

<template>
  <div class="yaml-editor">
    <div class="text">
      <div ref="host" class="host" @keydown.capture="keepFromKeymaps" />
      <slot v-if="!/\S/.test(text)" name="empty" :start-from="startFrom" />
    </div>
    <section v-if="!plain" class="help selectable" aria-label="Field help" tabindex="0">
      <template v-if="help">
        <p>
          <strong class="fact"
            ><template v-for="(step, index) in help.name.split(/(?=[.])/)" :key="index">{{ step }}<wbr /></template
          ></strong>
          <span class="third">{{ help.type }}{{ help.required ? ', required' : '' }}</span>
        </p>
        <p class="second">{{ help.description.replaceAll('`', '') }}</p>
      </template>
      <p v-else class="third">
        Move the cursor to a field for help. <kbd>Ctrl</kbd> <kbd>Space</kbd> completes. <kbd>Esc</kbd> then
        <kbd>Tab</kbd> leaves the editor.
      </p>
    </section>
  </div>
</template>

<style scoped>
.yaml-editor {
  display: flex;
  flex: 1;
  flex-direction: column;
  min-height: 140px;
}
.text {
  position: relative;
  display: flex;
  min-width: 0;
}
.text,
.host {
  flex: 1;
  min-height: 0;
  overflow: hidden;
}
.help {
  flex: none;
  height: 58px;
  padding: 5px var(--space-4);
  border-top: 1px solid var(--hairline);
  outline-offset: -2px;
  overflow: auto;
  overflow-wrap: anywhere;
}
.help strong {
  margin-right: 6px;
}
.help .second {
  white-space: pre-line;
}
@container editor (min-width: 960px) {
  .yaml-editor {
    flex-direction: row;
  }
  .help {
    width: 32%;
    height: auto;
    padding: var(--space-2) var(--space-3);
    border-top: 0;
    border-left: 1px solid var(--hairline);
  }
}
</style>

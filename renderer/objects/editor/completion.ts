import {
  insertCompletionText,
  pickedCompletion,
  type Completion,
  type CompletionSource,
} from '@codemirror/autocomplete'
import type { Text } from '@codemirror/state'
import { apiVersionOf, type Resource } from '../../shared/api/discovery.ts'
import { cursorContext, type CursorContext } from './cursor-context.ts'
import type { Field, SchemaReader } from './schema.ts'

/** The text that a completion replaces. */
interface Target {
  readonly from: number
  readonly to: number
  /** If the text is an existing key, what follows its colon. */
  readonly value?: string
}

/** Completes field names, enum values, kinds and API versions. */
export function schemaCompletion(schemas: SchemaReader, resources: () => readonly Resource[]): CompletionSource {
  const values = async ({ apiVersion, kind }: CursorContext, path: readonly string[]): Promise<readonly string[]> => {
    const creatable = resources().filter((resource) => resource.verbs.includes('create'))
    if (path.join() === 'apiVersion') return creatable.filter((each) => !kind || each.kind === kind).map(apiVersionOf)
    if (path.join() === 'kind') {
      return creatable.filter((each) => !apiVersion || apiVersionOf(each) === apiVersion).map((each) => each.kind)
    }
    const fields = await schemas.fields(apiVersion, kind, path.slice(0, -1))
    const field = fields.find(({ name }) => name === path.at(-1))
    return field?.values.length ? field.values : describedValues(field?.description ?? '')
  }
  const valueOptions = async (at: CursorContext, path: readonly string[]): Promise<Completion[]> =>
    [...new Set(await values(at, path))].map((label) => ({ label, apply: replaceTarget(() => label) }))

  const keyOptions = async (at: CursorContext): Promise<Completion[]> => {
    const fields = await schemas.fields(at.apiVersion, at.kind, at.parents)
    if (fields.length > 0) return fields.map((field) => fieldOption(field, at))
    if (at.parents.length > 0) return valueOptions(at, at.parents)
    return ['apiVersion', 'kind'].map((label) => ({ label, apply: insertKey(label, 'string', at) }))
  }

  return async ({ state, pos, explicit }) => {
    const typed = /^ *(?:- +)*(?:([\w-]+): +)?([\w./]*)$/.exec(state.sliceDoc(state.doc.lineAt(pos).from, pos))
    const [, key, word = ''] = typed ?? []
    if (!typed || (!word && !explicit) || !targetAt(state.doc, pos)) return null
    const at = cursorContext(state.doc, pos)
    const options = key
      ? await valueOptions(at, [...at.parents, key])
      : (await keyOptions(at)).filter(({ label }) => !at.siblings.includes(label))
    // Enter after a complete value must start a new line.
    if (key && !explicit && options.some(({ label }) => label === word)) return null
    return { from: pos - word.length, options }
  }
}

/** Reads the values of a field that has no enum in the schema, such as a label selector's `operator`. */
function describedValues(description: string): string[] {
  const list = /Valid (?:operators|values) are ((?:[A-Z]\w*,? )+(?:and|or) [A-Z]\w*)\./.exec(description)?.[1]
  return list?.match(/[A-Z]\w*/g) ?? []
}

/** Finds the whole key or value at the cursor, or after it. There is none where a completion would run into other text. */
function targetAt(doc: Text, position: number): Target | undefined {
  const line = doc.lineAt(position)
  if (!line.text.trim()) return { from: position, to: position }
  const [, lead = '', key, colon = '', rest = ''] = /^( *(?:- +)*)(?:([^\s:#]+)(:(?: +|$)))?(.*)/s.exec(line.text)!
  const start = line.from + lead.length
  if (key && position <= start + key.length) return { from: start, to: start + key.length, value: rest }
  const word = /^(?:[^\s#]+(?=\s+#|\s*$)|$)/.exec(rest)?.[0]
  const from = line.to - rest.length
  if (word !== undefined) return { from, to: from + word.length }
  // Only a comment follows, and a space must stay before it.
  return rest.startsWith('#') && colon && position < from ? { from: position, to: position } : undefined
}

function replaceTarget(
  textFor: (target: Target, old: string, cursor: number) => string,
): Required<Completion>['apply'] {
  return (view, completion) => {
    const { state } = view
    const cursor = state.selection.main.head
    const target = targetAt(state.doc, cursor)
    if (!target) return
    const text = textFor(target, state.sliceDoc(target.from, target.to), cursor)
    view.dispatch({
      ...insertCompletionText(state, text, target.from, target.to),
      annotations: pickedCompletion.of(completion),
    })
  }
}

function insertKey(name: string, type: string, { column }: CursorContext): Required<Completion>['apply'] {
  const newLine = `\n${' '.repeat(column)}`
  const opening = `${name}:${type.startsWith('[]') ? `${newLine}- ` : type === 'object' ? `${newLine}  ` : ' '}`
  return replaceTarget(({ from, value }, old, cursor) => {
    if (value === undefined) return opening
    // An object cannot take the line's plain value, so the line moves into it: `app: api` into `matchLabels`.
    return type === 'object' && cursor <= from && /^[\w"']/.test(value) ? `${opening}${old}` : name
  })
}

function fieldOption({ name, type, required, description }: Field, at: CursorContext): Completion {
  return {
    label: name,
    apply: insertKey(name, type, at),
    detail: required ? `${type}, required` : type,
    boost: required ? 1 : 0,
    ...(description && { info: description }),
  }
}

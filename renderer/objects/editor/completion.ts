import type { Completion, CompletionSource } from '@codemirror/autocomplete'
import { apiVersionOf, type Resource } from '../../shared/api/discovery.ts'
import { cursorContext, type CursorContext } from './cursor-context.ts'
import type { Field, SchemaReader } from './schema.ts'

/** Completes field names, enum values, kinds and API versions. */
export function schemaCompletion(schemas: SchemaReader, resources: () => readonly Resource[]): CompletionSource {
  const values = async ({ apiVersion, kind }: CursorContext, path: readonly string[]): Promise<readonly string[]> => {
    const creatable = resources().filter((resource) => resource.verbs.includes('create'))
    if (path.join() === 'apiVersion') return creatable.filter((each) => !kind || each.kind === kind).map(apiVersionOf)
    if (path.join() === 'kind') {
      return creatable.filter((each) => !apiVersion || apiVersionOf(each) === apiVersion).map((each) => each.kind)
    }
    const fields = await schemas.fields(apiVersion, kind, path.slice(0, -1))
    return fields.find(({ name }) => name === path.at(-1))?.values ?? []
  }
  const valueOptions = async (at: CursorContext, path: readonly string[]): Promise<Completion[]> =>
    [...new Set(await values(at, path))].map((label) => ({ label }))

  const keyOptions = async (at: CursorContext): Promise<Completion[]> => {
    const fields = await schemas.fields(at.apiVersion, at.kind, at.parents)
    if (fields.length > 0) return fields.map((field) => fieldOption(field, at))
    if (at.parents.length > 0) return valueOptions(at, at.parents)
    return ['apiVersion', 'kind'].map((label) => ({ label, apply: `${label}: ` }))
  }

  return async ({ state, pos, explicit }) => {
    const typed = /^ *(?:- +)*(?:([\w-]+): +)?([\w./]*)$/.exec(state.sliceDoc(state.doc.lineAt(pos).from, pos))
    const [, key, word = ''] = typed ?? []
    if (!typed || (!word && !explicit)) return null
    const at = cursorContext(state.doc, pos)
    const options = key
      ? await valueOptions(at, [...at.parents, key])
      : (await keyOptions(at)).filter(({ label }) => !at.siblings.includes(label))
    // Enter after a complete value must start a new line.
    if (key && !explicit && options.some(({ label }) => label === word)) return null
    return { from: pos - word.length, options }
  }
}

function fieldOption({ name, type, required, description }: Field, { column, key }: CursorContext): Completion {
  const newLine = `\n${' '.repeat(column)}`
  const rest = type.startsWith('[]') ? `${newLine}- ` : type === 'object' ? `${newLine}  ` : ' '
  return {
    label: name,
    apply: key ? name : `${name}:${rest}`,
    detail: required ? `${type}, required` : type,
    boost: required ? 1 : 0,
    ...(description && { info: description }),
  }
}

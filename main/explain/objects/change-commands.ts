/** Turns a difference between two versions of an object into kubectl commands. */
import type { Node } from '../../api/generated/types.ts'
import type { JsonPatchOperation } from '../../api/machinery/json-patch.ts'
import { byIndex, changesBetween, type FieldDifference, type Pairing } from '../../api/machinery/object-changes.ts'
import { fieldAt, type FieldPath } from './field-path.ts'
import { groupOf, type ApiObject } from './object.ts'

type Target = Pick<ApiObject, 'apiVersion' | 'kind'> & { readonly metadata: { name?: string; namespace?: string } }

export interface ChangeCommand {
  readonly words: readonly string[]
}

/** What kubectl calls the object's type. */
export function typeWord({ apiVersion, kind }: Target): string {
  const group = groupOf(apiVersion)
  return kind.toLowerCase() + (group.includes('.') && !group.endsWith('.k8s.io') ? `.${group}` : '')
}

export function onObject(verb: string, object: Target, ...rest: string[]): ChangeCommand {
  const { name = '', namespace } = object.metadata
  const scope = namespace ? ['-n', namespace] : []
  return { words: ['kubectl', ...verb.split(' '), typeWord(object), name, ...scope, ...rest] }
}

export const patchCommand = (object: Target, patch: readonly JsonPatchOperation[]): ChangeCommand =>
  onObject('patch', object, '--type=json', '-p', JSON.stringify(patch))

/** For a node's shell only, where plain single quotes are safe and easier to read than `quoteWord`'s escapes. */
export const scriptLine = ({ words }: ChangeCommand): string =>
  words.map((word) => (/^[\w./:=@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)).join(' ')

const pointerTo = (path: FieldPath): string =>
  path.map((key) => `/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('')

/** The JSON patch that gives these fields of `current` their values `before`. */
export function reversePatch(edits: readonly FieldDifference[], current: object): JsonPatchOperation[] {
  const patch: JsonPatchOperation[] = []
  for (const { path, before, after } of edits) {
    const [parent, field] = [pointerTo(path.slice(0, -1)), pointerTo(path)]
    // A map that has lost its last entry is gone.
    if (!fieldAt(current, path.slice(0, -1)) && !patch.some((each) => each.path === parent))
      patch.push({ op: 'add', path: parent, value: {} })
    if (before === undefined) patch.push({ op: 'remove', path: field })
    else patch.push({ op: after === undefined ? 'add' : 'replace', path: field, value: before })
  }
  return patch
}

const pairing: Pairing = (before, after, path) =>
  Array.isArray(before) && Array.isArray(after) && before.length !== after.length
    ? undefined
    : byIndex(before, after, path)

/** The script lines that make `current` like `wanted`, except in fields with the `ignored` names. */
export function changeCommands(current: Target, wanted: Target, ignored: readonly unknown[] = []): string[] {
  const edits = changesBetween(wanted, current, { pairing, isIgnored: (path) => ignored.includes(path.at(-1)) })
  const verbOf = ({ path: [section, field], before }: FieldDifference): string => {
    if (section === 'spec' && current.kind === 'Node' && (field === 'taints' || field === 'unschedulable')) return field
    if (section !== 'metadata' || /\p{Cc}/u.test(String(before))) return 'patch'
    return field === 'labels' ? 'label' : field === 'annotations' ? 'annotate' : 'patch'
  }
  const using = (verb: string, write: (own: FieldDifference[]) => ChangeCommand | ChangeCommand[]): ChangeCommand[] => {
    const own = edits.filter((edit) => verbOf(edit) === verb)
    return own.length > 0 ? [write(own)].flat() : []
  }
  return [
    // First, because it may create the map of annotations.
    ...using('patch', (own) => patchCommand(current, reversePatch(own, current))),
    ...['label', 'annotate'].flatMap((verb) => using(verb, (own) => onObject(verb, current, ...entryWords(own)))),
    ...using('taints', () => taintCommands(current as Node, wanted as Node)),
    ...using('unschedulable', ([own]) => ({
      words: ['kubectl', own?.before ? 'cordon' : 'uncordon', current.metadata.name ?? ''],
    })),
  ].map(scriptLine)
}

function entryWords(edits: readonly FieldDifference[]): string[] {
  const words = edits.map(({ path, before }) => `${path[2]}${before === undefined ? '-' : `=${before as string}`}`)
  return edits.some((it) => it.before !== undefined && it.after !== undefined) ? [...words, '--overwrite'] : words
}

/** A patch would overwrite the taints that controllers add. */
function taintCommands(current: Node, wanted: Node): ChangeCommand[] {
  const [old = [], next = []] = [current, wanted].map(({ spec }) =>
    spec?.taints?.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`),
  )
  const removals = old.filter((taint) => !next.includes(taint)).map((taint) => `${taint}-`)
  return [...removals, ...next.filter((taint) => !old.includes(taint))].map((word) => onObject('taint', current, word))
}

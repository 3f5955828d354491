import type { Random } from '../../../../main/kernel/random.ts'
import {
  fieldsOf,
  isClient,
  isLeaf,
  pathText,
  type Application,
  type Field,
  type Manifest,
  type Path,
} from './application.ts'

export interface Mutant {
  readonly sound: Manifest
  readonly mutated: Manifest
  readonly path: Path
  /** What the mutation removed: a value, one word of a text, or a list item. */
  readonly lost: unknown
  readonly label: string
}

interface Edit {
  readonly value: unknown
  readonly before: unknown
  readonly after: unknown
}

/** An object's own metadata is its identity, or is harmless to change. */
const identity = /\.(apiVersion|kind)$|^\.metadata\./

/** The leaves that can change and the list items that can go. A script after `-c` is a program, so it stays. */
function sitesOf(object: Manifest): (Field & { readonly drops: boolean })[] {
  return fieldsOf(object).flatMap((field, index, fields) => {
    const isItem = typeof field.path.at(-1) === 'number'
    if (identity.test(pathText(field.path)) || (isItem && fields[index - 1]?.value === '-c')) return []
    const changes = isLeaf(field) && /[a-z\d]/i.test(String(field.value))
    return [...(changes ? [{ ...field, drops: false }] : []), ...(isItem ? [{ ...field, drops: true }] : [])]
  })
}

function misspell(word: string, random: Random): string {
  if (/^\d+$/.test(word)) return String(Number(word) + 1)
  const { 0: letter, index } = random.pick([...word.matchAll(/[a-z]/gi)])
  const other = random.pick([...'abcdefghijklmnopqrstuvwxyz'].filter((each) => each !== letter.toLowerCase()))
  return word.slice(0, index) + (/[A-Z]/.test(letter) ? other.toUpperCase() : other) + word.slice(index + 1)
}

/** Far too small, or too large for any node, so that a mutant never crowds out its neighbours. */
function wrongQuantities(text: string): string[] | undefined {
  const [, amount, unit] = /^(\d+)(m|Mi|Gi)$/.exec(text) ?? []
  if (!amount) return undefined
  return unit === 'm' ? ['1m', `${amount}000`] : [`${amount}Ki`, `${amount}Ti`]
}

function edit(old: unknown, random: Random): Edit {
  const whole = (value: unknown): Edit => ({ value, before: old, after: value })
  if (typeof old === 'boolean') return whole(!old)
  if (typeof old === 'number') return whole(old + random.pick([-1, 1]))
  const text = String(old)
  const quantities = wrongQuantities(text)
  if (quantities) return whole(random.pick(quantities))
  const { 0: before, index } = random.pick([...text.matchAll(/[a-z][\w-]*|\d+/gi)])
  const after = misspell(before, random)
  const value = text.slice(0, index) + after + text.slice(index + before.length)
  return text.includes('\n') || /[:=]/.test(text) ? { value, before, after } : whole(value)
}

/** Changes one leaf, or drops one list item, of any object but the client. */
export function mutate(application: Application, random: Random): Mutant {
  const sound = random.pick(application.objects.filter((each) => !isClient(each) && sitesOf(each).length > 0))
  const { path, value, drops } = random.pick(sitesOf(sound))
  // A copy through JSON, so that YAML aliases do not share the change.
  const mutated = JSON.parse(JSON.stringify(sound)) as Manifest
  const parent = path.slice(0, -1).reduce<object>((at, step) => Reflect.get(at, step) as object, mutated)
  const key = path.at(-1) ?? ''
  const mutant = (lost: unknown, change: string): Mutant => {
    const label = `${sound.kind}/${sound.metadata.name} ${pathText(path)}: ${change}`
    return { sound, mutated, path, lost, label }
  }
  if (drops && Array.isArray(parent)) {
    parent.splice(Number(key), 1)
    return mutant(value, `dropped ${JSON.stringify(value).slice(0, 70)}`)
  }
  const edited = edit(value, random)
  Reflect.set(parent, key, edited.value)
  return mutant(edited.before, `${String(edited.before)} -> ${String(edited.after)}`)
}

import type { Random } from '../../../../main/kernel/random.ts'
import {
  fieldsOf,
  isClient,
  isInfrastructure,
  isLeaf,
  pathText,
  type Application,
  type Field,
  type FileManifest,
  type Manifest,
  type Path,
} from './application.ts'
import { mutateLine } from '../component-mutants/line-mutation.ts'

export interface Mutant {
  readonly sound: Manifest
  readonly mutated: Manifest
  readonly path: Path
  /** What the mutation removed: a value, one word of a text, or a list item. */
  readonly lost: unknown
  readonly label: string
  /** The new content, if `sound` is a file. */
  readonly text?: string
}

interface Edit {
  readonly value: unknown
  readonly before: unknown
  readonly after: unknown
}

/** An object's own metadata is its identity, or is harmless to change, as is a container's name. A proxy's annotations are not. */
const identity = /\.(apiVersion|kind|caBundle)$|^\.metadata\.(?!annotations\.nginx)|ontainers\[\d+\]\.name$/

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

/** A fault in these waits for the next pod. */
const readAtStart = ['ConfigMap', 'Secret', 'ServiceAccount', 'ResourceQuota', 'LimitRange']

export function mutableObjects(application: Application, isLatent: boolean): Manifest[] {
  const isMutable = (object: Manifest): boolean =>
    isInfrastructure(application)
      ? object.metadata.namespace !== application.namespace
      : !isClient(object) && (!isLatent || readAtStart.includes(object.kind))
  return application.objects.filter((each) => isMutable(each) && sitesOf(each).length > 0)
}

/** Changes or deletes one line. In JSON, that would nearly always be a syntax error, so most mutants change a value. */
export function mutateFile(sound: FileManifest, content: string, random: Random): Mutant {
  const mutant = (text: string, change: string): Mutant => {
    const label = `${sound.machine}:${sound.metadata.name} ${change}`
    return { sound, mutated: sound, path: [], lost: undefined, label, text }
  }
  if (content.startsWith('{') && random.chance(0.7)) {
    const { mutated, label } = mutate(
      [{ ...sound, content: JSON.parse(content) } as Manifest],
      random,
      ({ path }) => path[0] === 'content',
    )
    return mutant(`${JSON.stringify(Reflect.get(mutated, 'content'), null, 2)}\n`, label.replace(/^\S+ /, ''))
  }
  const { text, before, after = '(deleted)' } = mutateLine(random, content)
  return mutant(text, `${before.trim().slice(0, 90)} -> ${after.trim().slice(0, 90)}`)
}

/** With `passwords`, mostly changes a field that holds one or is in a Secret, so that its undo involves a value. */
export function mutateNearSecret(objects: readonly Manifest[], passwords: readonly string[], random: Random): Mutant {
  const isNear = ({ path, value }: Field): boolean =>
    passwords.some((password) => path[0] === 'stringData' || JSON.stringify(value).includes(password))
  const holders = objects.filter((object) => sitesOf(object).some(isNear))
  return holders.length > 0 && random.chance(0.8) ? mutate(holders, random, isNear) : mutate(objects, random)
}

/** Changes a field that matches an application's `mutable`. Undefined if the objects have none. */
export function mutateMatching(objects: readonly Manifest[], pattern: RegExp, random: Random): Mutant | undefined {
  const sites = objects.flatMap((object) =>
    sitesOf(object)
      .map(({ path }) => ({ object, field: pathText(path) }))
      .filter(({ field }) => pattern.test(`${object.kind}/${object.metadata.name} ${field}`)),
  )
  if (sites.length === 0) return undefined
  const { object, field } = random.pick(sites)
  return mutate([object], random, ({ path }) => pathText(path) === field)
}

/** Changes one leaf, or drops one list item, of one of the objects. */
export function mutate(
  objects: readonly Manifest[],
  random: Random,
  isWanted: (site: Field) => boolean = () => true,
): Mutant {
  const sound = random.pick(objects)
  const { path, value, drops } = random.pick(sitesOf(sound).filter(isWanted))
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

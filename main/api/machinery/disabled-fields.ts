/** Fields behind disabled feature gates. The server drops them unless the old object already had them. */
import { isEnabled, type FeatureGate } from './feature-gates/gates.ts'
import { defaultRelease, type Release } from './releases.ts'

/**
 * A field path: `spec.containers[].lifecycle?.stopSignal`. `[]` iterates over a list or map. A segment with `?` is also
 * removed when it becomes empty.
 */
type FieldPattern = string

/** A field that every release drops, or fields that are dropped where their gate is off. */
export type DisabledField = FieldPattern | { readonly gate: FeatureGate; readonly fields: readonly FieldPattern[] }

type Node = Record<string, unknown>

/** Removes the fields from `object`, except those that `old` has. */
export function dropDisabledFields(
  object: object,
  old: object | undefined,
  disabled: readonly DisabledField[],
  release: Release = defaultRelease,
): void {
  for (const entry of disabled) {
    if (typeof entry === 'string') drop(object as Node, old as Node | undefined, stepsOf(entry))
    else if (!isEnabled(entry.gate, release)) dropDisabledFields(object, old, entry.fields)
  }
}

function drop(object: Node, old: Node | undefined, steps: readonly Step[]): void {
  if (old && object[steps[0]!.name] === old[steps[0]!.name]) return
  if (has(object, steps, 0) && !(old && has(old, steps, 0))) remove(object, steps, 0)
}

interface Step {
  readonly name: string
  readonly isEach: boolean
  readonly goesEmpty: boolean
}

const known = new Map<FieldPattern, readonly Step[]>()

function stepsOf(field: FieldPattern): readonly Step[] {
  let steps = known.get(field)
  if (!steps) {
    steps = field.split('.').map((part) => ({
      name: part.replace(/\[\]|\?/g, ''),
      isEach: part.endsWith('[]'),
      goesEmpty: part.endsWith('?'),
    }))
    known.set(field, steps)
  }
  return steps
}

/** The child nodes that a path step selects. */
function next(node: Node, { name, isEach }: Step): readonly Node[] {
  const value = node[name]
  if (typeof value !== 'object' || value === null) return []
  return isEach
    ? (Object.values(value) as Node[]).filter((each) => typeof each === 'object' && each !== null)
    : [value as Node]
}

function has(node: Node, steps: readonly Step[], at: number): boolean {
  const step = steps[at]!
  if (at === steps.length - 1) return node[step.name] != null
  const value = node[step.name]
  if (typeof value !== 'object' || value === null) return false
  if (!step.isEach) return has(value as Node, steps, at + 1)
  for (const part of Array.isArray(value) ? value : Object.values(value))
    if (typeof part === 'object' && part !== null && has(part as Node, steps, at + 1)) return true
  return false
}

function remove(node: Node, steps: readonly Step[], at: number): void {
  const step = steps[at]!
  if (at === steps.length - 1) {
    delete node[step.name]
    return
  }
  for (const part of next(node, step)) {
    if (!has(part, steps, at + 1)) continue
    remove(part, steps, at + 1)
    if (step.goesEmpty && Object.keys(part).length === 0) delete node[step.name]
  }
}

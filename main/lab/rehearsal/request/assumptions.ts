import type { Assumptions, ObjectId } from '../../../../preload/contract/rehearsal.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import { documentsIn, textOf } from '../../../cli/manifests/documents.ts'
import { readFile } from '../../../cli/manifests/files.node.ts'
import { InputError, placeOf } from '../../../cli/manifests/manifest.ts'
import { checkAssumptions, RehearsalError } from '../../../experiments/rehearsal/input/input.ts'

/** Reads a YAML or JSON file with the fields of `Assumptions`. Throws InputError with the line of each problem. */
export function readAssumptions(path: string, workloads: readonly ObjectId[]): Partial<Assumptions> {
  const [document, second] = documentsIn(textOf(readFile(path), path), path, 'refused')
  if (second) throw new InputError(`${placeOf(second)}: the assumptions must be one YAML document`)
  if (!document) throw new InputError(`${path}: is empty; expected assumptions such as "startupSeconds: 20"`)
  const { value } = document
  if (!isObject(value))
    throw new InputError(`${placeOf(document)}: expected assumptions such as "startupSeconds: 20", not a list or text`)
  // Each field is checked alone, so that its line is known.
  const parts = Object.entries(value).flatMap(([name, part]): [field: string, unknown][] => {
    if (name !== 'workloads' || !isObject(part)) return [[name, { [name]: part }]]
    return Object.entries(part).flatMap(([key, own]): [string, unknown][] =>
      isObject(own) && Object.keys(own).length > 0
        ? Object.keys(own).map((field) => [
            `workloads.${key}.${field}`,
            { workloads: { [key]: { [field]: own[field] } } },
          ])
        : [[`workloads.${key}`, { workloads: { [key]: own } }]],
    )
  })
  for (const [field, part] of parts) {
    try {
      checkAssumptions(part as Partial<Assumptions>, workloads)
    } catch (error) {
      throw error instanceof RehearsalError ? new InputError(`${placeOf(document, field)}: ${error.message}`) : error
    }
  }
  return value
}

/** `over` wins, field by field. */
export function mergeAssumptions(base: Partial<Assumptions>, over: Partial<Assumptions>): Partial<Assumptions> {
  const workloads = new Map(Object.entries(base.workloads ?? {}))
  for (const [key, own] of Object.entries(over.workloads ?? {})) workloads.set(key, { ...workloads.get(key), ...own })
  const given = Object.entries(over).filter(([, value]) => value !== undefined)
  return { ...base, ...Object.fromEntries(given), workloads: Object.fromEntries(workloads) }
}

import type { Waiver } from '../../../../preload/contract/rehearsal.ts'
import { documentsIn, textOf } from '../../../cli/manifests/documents.ts'
import { readFile } from '../../../cli/manifests/files.node.ts'
import { InputError, placeOf } from '../../../cli/manifests/manifest.ts'
import { checkWaiver, RehearsalError } from '../../../experiments/rehearsal/input/input.ts'

/** Reads a YAML or JSON list of waivers. Throws InputError with the line of a problem. */
export function readWaivers(path: string): Waiver[] {
  return [...documentsIn(textOf(readFile(path), path), path, 'refused')].flatMap((document) => {
    if (!Array.isArray(document.value))
      throw new InputError(`${placeOf(document)}: expected a list of waivers, such as "- {workload: web, reason: …}"`)
    return document.value.map((waiver, index) => {
      try {
        return checkWaiver(waiver as Waiver)
      } catch (error) {
        throw error instanceof RehearsalError
          ? new InputError(`${placeOf(document, `[${index}]`)}: ${error.message}`)
          : error
      }
    })
  })
}

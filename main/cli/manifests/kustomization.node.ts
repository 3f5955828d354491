import { join, relative, resolve, sep } from 'node:path'
import type { JsonObject } from '../../api/machinery/json-value.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { nativePaths } from '../host-paths.node.ts'
import { buildKustomization } from '../kubectl/kustomize/build.ts'
import { idText, type Identity } from '../kubectl/kustomize/resource.ts'
import { documentsIn, renderedManifests, textOf } from './documents.ts'
import { hostFiles, type LocalFiles } from './files.node.ts'
import { InputError, type Manifest } from './manifest.ts'

export interface KustomizationOptions {
  readonly files?: LocalFiles
  /** What to do with the output of the real Kustomize, if ours cannot build it. */
  readonly useOfBuilt?: string
}

/** Builds the kustomization `name` in `folder`. Remote resources are refused. Throws InputError. */
export async function readKustomization(
  folder: string,
  name: string,
  { files: local = hostFiles, useOfBuilt = 'pipe that to "orrery rehearse -"' }: KustomizationOptions = {},
): Promise<Manifest[]> {
  const root = resolve(folder)
  const shown = (path: string): string => join(folder, relative(root, path))
  let last: { readonly path: string; readonly bytes: Uint8Array } | undefined
  const read = (path: string): Uint8Array => (last = { path: shown(path), bytes: local.read(shown(path)) }).bytes
  // With `pace`, the build keeps to its limits on documents and objects.
  const files = { paths: nativePaths, read, kindOf: local.kindOf, pace: () => undefined }
  try {
    const patchNames = new Map<string, Manifest['patchName']>()
    const remember = (object: JsonObject, id: Identity | undefined): void =>
      void patchNames.set(idText(object), id && (id.namespace ? id : { name: id.name }))
    const text = await buildKustomization(files, root, folder, () => {}, remember)
    return Array.from(renderedManifests(text, join(folder, name)), (manifest) => ({
      ...manifest,
      patchName: patchNames.get(idText(manifest.object)),
    }))
  } catch (error) {
    if (error instanceof InputError) throw error
    if (error instanceof NotSimulatedError)
      throw new InputError(
        `${join(folder, name)}: ${error.feature} is not simulated; ` +
          `build it with the real "kubectl kustomize", and ${useOfBuilt}`,
      )
    const { message } = error as Error
    // Kustomize counts lines from the start of a document, so let our reader name the line.
    if (last && /yaml: /i.test(message)) Array.from(documentsIn(textOf(last.bytes, last.path), last.path))
    const missing = /evalsymlink failure on '(.*?)' :/.exec(message)?.[1]
    const problem = missing ? `${shown(missing)}: no such file or folder` : message.replaceAll(root + sep, '')
    throw new InputError(`${join(folder, name)}: ${problem.replace(' on a node', '')}`)
  }
}

import { FileSystem } from '../../files/file-system.ts'
import type { DirectoryInode } from '../../files/inode.ts'
import { baseName } from '../../files/path.ts'
import { userOf } from '../../image-users.ts'
import { restoreProgram } from '../built-in-base.ts'
import type { ImageCatalogue } from '../catalogue.ts'
import { assembleImage, type ImageConfig, type ImageLayer, type ImageManifest } from '../image.ts'
import { applyLayers, LayerError, nativeProgram, type LayerEntry } from '../layers.ts'
import { debianPackages, executablesOf } from '../packages.ts'
import { withPlaceholderTools } from '../placeholder-tools.ts'
import { canonicalReference, parseReference, repositoryOf, type ImageReference } from '../reference.ts'
import type { RecognisedBase } from './base-recognition.ts'

/** The downloaded parts of an image. */
export interface PulledParts {
  readonly digest: string
  readonly id: string
  readonly config: ImageConfig
  readonly base: RecognisedBase | undefined
  /** All of the image's layers; those that were unpacked have entries. */
  readonly layers: readonly ImageLayer[]
  /** Why layers above the base were left out, if any were. */
  readonly omitted: string | undefined
  /** Whether one of those may hold an operating system. */
  readonly omittedSystem?: boolean
}

/** Programs that the official base has and the built-in one lacks. */
const unsimulated: Readonly<Record<string, readonly string[]>> = {
  'docker.io/library/node': ['npx', 'yarn', 'corepack'],
}

/** Accounts of the official bases, whose /etc/passwd is not downloaded. */
const knownAccounts: Readonly<Record<string, number>> = { node: 1000, nginx: 101, redis: 999, nonroot: 65_532 }

const binaryPath = /^(?:\.?\/)?(?:usr\/(?:local\/)?)?s?bin\/[^/]+$/

/** Puts a registry's layers on the built-in base. Throws LayerError. */
export function foreignImage(catalogue: ImageCatalogue, reference: ImageReference, parts: PulledParts): ImageManifest {
  const { config, layers, omitted } = parts
  const name = canonicalReference(reference)
  const recognised = parts.base?.tags.map((tag) => find(catalogue, `${parts.base?.repository}:${tag}`)).find(Boolean)
  const base = recognised ?? (parts.omittedSystem ? find(catalogue, 'debian') : undefined)
  const exact = parts.base?.exact === true
  if (exact && !recognised && parts.base?.repository !== 'docker.io/library/scratch')
    throw new LayerError(`this lab lacks the base image ${parts.base?.repository}:${parts.base?.tags[0]}`)
  const lacking = (exact ? [] : (unsimulated[base?.repository ?? ''] ?? [])).map((tool): LayerEntry => ({
    type: 'program',
    path: `/usr/local/bin/${tool}`,
    program: nativeProgram,
  }))
  const simulate = simulatedPrograms(catalogue, base, name)
  let root = applyLayers(
    base?.root() ?? catalogue.emptyRoot(),
    [lacking, ...layers.map(({ entries = [] }) => entries)].map((entries) => entries.map(simulate).map(restoreProgram)),
  )
  const isNative = (entry: LayerEntry): boolean => entry.type === 'program' && entry.program === nativeProgram
  if ((base || omitted !== undefined) && !exact && userOf(config.user, root).uid < 0)
    root = applyLayers(root, [accountEntries(config.user, root)])
  if (base && !recognised && omitted !== undefined) root = withPlaceholderTools(root)
  return {
    repository: repositoryOf(reference),
    tag: reference.tag ?? '',
    version: reference.tag ?? '',
    digest: parts.digest,
    id: parts.id,
    layers,
    sizeBytes: layers.reduce((sum, layer) => sum + layer.sizeBytes, 0),
    config,
    // An image built in a lab gets no placeholder fallback, unless it contains native binaries.
    foreign: !exact || layers.some(({ entries = [] }) => entries.map(restoreProgram).some(isNative)),
    builtInBase: base ? `${base.repository}:${base.tag}` : 'scratch',
    placeholder: omitted !== undefined || (exact && base?.placeholder === true),
    ...(omitted === undefined ? {} : { placeholderReason: omitted }),
    ...(base && (!recognised || base.genericFiles) && { genericFiles: true }),
    root: () => root,
  }
}

export const notDownloaded = 'it was not downloaded'

/** A placeholder for an image that was not downloaded. */
export function placeholderImage(catalogue: ImageCatalogue, reference: ImageReference): ImageManifest {
  const base = find(catalogue, 'debian:stable-slim')!
  const name = canonicalReference(reference)
  const image = assembleImage({
    repository: repositoryOf(reference),
    tag: reference.tag ?? '',
    base,
    layers: [],
    // Including the name gives each placeholder its own image ID. The user is non-root, to pass runAsNonRoot.
    config: {
      ...base.config,
      entrypoint: ['/entrypoint'],
      cmd: [],
      env: [...base.config.env, `ORRERY_PLACEHOLDER=${name}`],
      user: '65532',
    },
  })
  let root: DirectoryInode | undefined
  return {
    ...image,
    root: () => (root ??= withPlaceholderTools(image.root())),
    digest: reference.digest ?? image.digest,
    placeholder: true,
    placeholderReason: notDownloaded,
    genericFiles: true,
  }
}

function find(catalogue: ImageCatalogue, name: string): ImageManifest | undefined {
  const reference = parseReference(name)
  return reference && catalogue.find(reference)
}

/** Replaces a system binary that the simulation has, such as an installed curl or bash, by the built-in program. */
function simulatedPrograms(
  catalogue: ImageCatalogue,
  base: ImageManifest | undefined,
  image: string,
): (entry: LayerEntry) => LayerEntry {
  const packaged = new Map([...debianPackages.keys()].flatMap(executablesOf).map(([at, file]) => [baseName(at), file]))
  // A capture sidecar writes files, which the simulated tcpdump refuses, so it stays a placeholder.
  packaged.delete('tcpdump')
  // These start programs that need more of an unknown image than the simulation has.
  for (const name of ['dumb-init', 'tini', 'node', 'npm', 'npx']) packaged.delete(name)
  const systems = [base, find(catalogue, 'debian'), find(catalogue, 'alpine')].filter((system) => system !== undefined)
  return (entry) => {
    if (entry.type !== 'program') return entry
    const name = baseName(entry.path)
    const candidates = binaryPath.test(entry.path)
      ? [
          packaged.get(name),
          ...systems.flatMap((system) => {
            const files = new FileSystem({ root: system.root(), now: () => 0 })
            return [files.find(`/usr/bin/${name}`), files.find(`/bin/${name}`)]
          }),
        ]
      : []
    for (const file of candidates)
      if (file?.kind === 'file' && file.program) return { ...entry, program: file.program, settings: file.settings }
    return { ...entry, settings: { image } }
  }
}

function accountEntries(user: string, root: DirectoryInode): LayerEntry[] {
  const [name = ''] = user.split(':')
  if (!/^\w[\w.-]*$/.test(name)) return []
  const id = Object.hasOwn(knownAccounts, name) ? knownAccounts[name]! : 1000
  const etc = root.get('etc')
  const appended = (file: string, line: string): LayerEntry => {
    const inode = etc?.kind === 'directory' ? etc.get(file) : undefined
    const text = inode?.kind === 'file' ? new TextDecoder().decode(inode.bytes()).trimEnd() : ''
    return { type: 'file', path: `/etc/${file}`, content: `${text}\n${line}\n` }
  }
  return [
    appended('passwd', `${name}:x:${id}:${id}::/home/${name}:/bin/sh`),
    appended('group', `${name}:x:${id}:`),
    { type: 'directory', path: `/home/${name}`, uid: id, gid: id },
  ]
}

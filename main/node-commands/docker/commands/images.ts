import { DockerError, notSimulated } from '../errors/docker-error.ts'
import { pathMatcher } from '../build/dockerignore.ts'
import { FileError } from '../../../node/file-error.ts'
import { writeWhole } from '../../../node/runtime/files/write-whole.ts'
import { PullFailure } from '../../../node/runtime/images/remote/pull-failure.ts'
import { familiarName } from '../../../node/runtime/identity.ts'
import type { ImageManifest } from '../../../node/runtime/images/image.ts'
import { ago, decimalSize } from '../../crictl/format.ts'
import { inspectedImage, listedImage } from '../pod-containers/format.ts'
import { readArchive, writeArchive, type NamedImage } from '../images/archive.ts'
import type { LocalImages } from '../images/local-images.ts'
import { documentOf, runConfigOf, type ConfigDocument } from '../images/oci-image.ts'
import {
  daemonError,
  newTag,
  onHost,
  readInput,
  requireImage,
  type Command,
  type Engine,
  type Invocation,
} from '../engine/invocation.ts'
import { filterOf, forEachOperand, hasLabel, printTable } from './output.ts'

const shownName = ({ name }: Engine, reference: string): string =>
  name === 'docker' ? familiarName(reference) : reference

const age = ({ context }: Invocation, created: string | undefined): string =>
  created === undefined ? 'N/A' : ago(Math.max(0, context.clock.now() - Date.parse(created)))

function describe({ images }: Engine, image: ImageManifest): ConfigDocument {
  const source = images.sourceOf(image)
  if (source) return documentOf(source)
  return {
    config: runConfigOf(image),
    history: image.layers.map(({ entries }) => ({ comment: entries ? 'added layer' : 'built-in base' })),
    rootfs: { type: 'layers', diff_ids: image.layers.map(({ digest }) => digest) },
  }
}

export const imageLabels = (engine: Engine, image: ImageManifest): Readonly<Record<string, string>> =>
  describe(engine, image).config.Labels ?? {}

export function hasHealthcheck(engine: Engine, image: ImageManifest): boolean {
  const test = describe(engine, image).config.Healthcheck?.Test
  return Array.isArray(test) && test.length > 0 && test[0] !== 'NONE'
}

export function imageDetails(engine: Engine, image: ImageManifest): object {
  const { created, author = '', config, rootfs } = describe(engine, image)
  const status = engine.images.store.status(image.id)!
  return {
    ...inspectedImage(status),
    RepoTags: status.repoTags.map((name) => shownName(engine, name)),
    Created: created ?? '',
    Author: author,
    Config: { User: '', Entrypoint: null, Cmd: null, Labels: null, ExposedPorts: null, Volumes: null, ...config },
    RootFS: { Type: 'layers', Layers: rootfs.diff_ids },
  }
}

export const images: Command = {
  usage: '[REPOSITORY[:TAG]]',
  summary: 'List images',
  flags: 'all|a quiet|q no-trunc digests format= filter|f=',
  operands: [0, 1],
  run(invocation) {
    const { engine, flag, operands } = invocation
    const { store } = engine.images
    const all = store.list().flatMap((status) => {
      const image = store.find(status.id)!
      const names = status.repoTags.length > 0 ? status.repoTags : ['<none>:<none>']
      return names.map((name) => ({ name: shownName(engine, name), status, image, ...describe(engine, image) }))
    })
    const isNamed = ({ name }: { name: string }, pattern: string): boolean =>
      [name, familiarName(name).replace(/^localhost\//, '')]
        .flatMap((each) => [each, each.replace(/:[^:]*$/, '')])
        .some(pathMatcher(pattern))
    const passes = filterOf<(typeof all)[number]>(invocation, {
      reference: isNamed,
      dangling: ({ status }, value) => (status.repoTags.length === 0) === (value === 'true'),
      label: ({ config }, value) => hasLabel(config.Labels, value),
    })
    const rows = all
      .filter((each) => passes(each) && operands.every((pattern) => isNamed(each, pattern)))
      .sort((a, b) => Date.parse(b.created ?? '1970') - Date.parse(a.created ?? '1970'))
      .map(({ name, status, image, created }) => ({
        ...listedImage({ name, image: status }, !!flag('no-trunc')),
        DIGEST: image.digest,
        CREATED: age(invocation, created),
      }))
    const header = ['REPOSITORY', 'TAG', ...(flag('digests') ? ['DIGEST'] : []), 'IMAGE ID', 'CREATED', 'SIZE']
    return printTable(invocation, header, rows)
  },
}

export const history: Command = {
  usage: 'IMAGE',
  summary: 'Show the history of an image',
  flags: 'no-trunc quiet|q format=',
  operands: [1, 1],
  run(invocation) {
    const { engine, flag, operands } = invocation
    const { image } = requireImage(engine, operands[0]!)
    const steps = describe(engine, image).history.toReversed()
    const sizes = image.layers.map(({ sizeBytes, entries }) =>
      entries ? entries.reduce((sum, it) => sum + (it.type === 'file' ? it.content.length : 0), 0) : sizeBytes,
    )
    const oldest = steps.findLastIndex((step) => !step.empty_layer)
    const rows = steps.map(({ created, created_by: text = '', comment = '', empty_layer: empty }, index) => {
      // One history entry covers all layers of a built-in base.
      const own = empty ? [] : sizes.splice(index === oldest ? 0 : -1)
      return {
        IMAGE: index > 0 ? '<missing>' : flag('no-trunc') ? image.id : image.id.slice(7, 19),
        CREATED: age(invocation, created),
        'CREATED BY': flag('no-trunc') || text.length <= 45 ? text : `${text.slice(0, 44)}…`,
        SIZE: decimalSize(own.reduce((sum, size) => sum + size, 0)),
        COMMENT: comment,
      }
    })
    return printTable(invocation, ['IMAGE', 'CREATED', 'CREATED BY', 'SIZE', 'COMMENT'], rows)
  },
}

export const tag: Command = {
  usage: 'SOURCE TARGET',
  summary: 'Give an image another name',
  flags: '',
  operands: [2, 2],
  async run({ engine, operands: [source = '', target = ''] }) {
    engine.images.add(requireImage(engine, source).image, [newTag(engine, target)])
  },
}

export const rmi: Command = {
  usage: 'IMAGE...',
  summary: 'Remove images',
  flags: 'force|f no-prune',
  operands: [1, Infinity],
  run: (invocation) =>
    forEachOperand(invocation, (name) => {
      const { engine, host, flag, print } = invocation
      const { image, tag: named } = requireImage(engine, name)
      const { repoTags } = engine.images.store.status(image.id)!
      const kept = named === undefined ? [] : repoTags.filter((each) => each !== named)
      const user = [
        ...[...engine.containers.all.values()].map(({ container }) => container),
        ...(engine.images.store === host.state.images ? host.state.containers.values() : []),
      ].find((container) => container.image.id === image.id)
      const conflict =
        kept.length === 0 && user
          ? `container ${user.id.slice(0, 12)} is using its referenced image ${image.id.slice(7, 19)}`
          : named === undefined && repoTags.length > 1 && 'image is referenced in multiple repositories'
      if (conflict && !flag('force'))
        throw daemonError(engine, `conflict: unable to delete ${name} (must be forced) - ${conflict}`)
      engine.images.keepNames(image, kept)
      const untagged = repoTags.filter((each) => !kept.includes(each))
      const lines = untagged.map((each) => `Untagged: ${shownName(engine, each)}\n`)
      return print(lines.join('') + (kept.length === 0 ? `Deleted: ${image.id}\n` : ''))
    }),
}

export const save: Command = {
  usage: 'IMAGE...',
  summary: 'Write images to a tar archive',
  flags: 'output|o= format= quiet|q',
  operands: [1, Infinity],
  async run({ engine, context, operands, flag }) {
    // The saved archive is valid as both docker-archive and oci-archive, so --format is only validated.
    if (!/^(?:docker|oci)-archive$/.test(flag('format') ?? 'oci-archive'))
      throw notSimulated(`${engine.name} save --format ${flag('format')}`, 'use docker-archive or oci-archive')
    const saved = new Map<string, NamedImage>()
    for (const { image, tag: name } of operands.map((each) => requireImage(engine, each))) {
      const names = new Set([...(saved.get(image.id)?.names ?? []), ...(name === undefined ? [] : [name])])
      saved.set(image.id, { names: [...names], image: engine.images.export(image) })
    }
    const archive = writeArchive([...saved.values()])
    const output = flag('output')
    if (output !== undefined) {
      try {
        return writeWhole(context.files, context.path(output), archive, { mode: 0o600 })
      } catch (error) {
        if (!(error instanceof FileError)) throw error
        throw new DockerError(
          `failed to save image: open ${output}: ${error.message.replace(/^./, (first) => first.toLowerCase())}`,
        )
      }
    }
    if (context.terminal && context.descriptors[1] === context.terminal.file)
      throw new DockerError('cowardly refusing to save to a terminal. Use the -o flag or redirect')
    await context.stdout.write(archive)
  },
}

/** Adds all images of an archive to a store, or none if one is invalid. */
export async function loadArchive(
  invocation: Pick<Invocation, 'context' | 'host'>,
  images: LocalImages,
  path: string,
): Promise<{ readonly names: readonly string[]; readonly image: ImageManifest }[]> {
  const loaded = []
  const bytes = await readInput(invocation.context, path)
  try {
    for (const { names, image } of readArchive(bytes))
      loaded.push({ names, image: await onHost(invocation, images.unpack(image)) })
    if (loaded.length === 0) throw new DockerError('the archive has no image')
  } catch (error) {
    if (path === '-' || !(error instanceof DockerError || error instanceof PullFailure)) throw error
    throw new DockerError(`${path}: ${error.message}`)
  }
  for (const { names, image } of loaded) images.add(image, names, true)
  return loaded
}

export const load: Command = {
  usage: '',
  summary: 'Read images from a tar archive',
  flags: 'input|i= quiet|q',
  operands: [0, 0],
  async run(invocation) {
    const { engine, context, flag, print } = invocation
    if (!flag('input') && context.terminal && context.descriptors[0] === context.terminal.file)
      throw new DockerError('requested load from stdin, but stdin is empty')
    for (const { names, image } of await loadArchive(invocation, engine.images, flag('input') ?? '-')) {
      const lines = names.map((name) => `Loaded image: ${shownName(engine, name)}\n`)
      await print(lines.join('') || `Loaded image ID: ${image.id}\n`)
    }
  },
}

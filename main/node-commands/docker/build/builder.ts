import { DockerError } from '../errors/docker-error.ts'
import { DockerfileError, type Dockerfile, type Instruction, type Stage } from './dockerfile.ts'
import { Expansion } from './expansion.ts'
import { FileError } from '../../../node/file-error.ts'
import type { DirectoryInode } from '../../../node/runtime/files/inode.ts'
import { absolutePath } from '../../../node/runtime/files/path.ts'
import { userOf } from '../../../node/runtime/image-users.ts'
import { assembleImage, layerOf, sha256Digest } from '../../../node/runtime/images/image.ts'
import { applyLayers, LayerError, type LayerEntry } from '../../../node/runtime/images/layers.ts'
import { parseReference } from '../../../node/runtime/images/reference.ts'
import { readConfig } from '../../../node/runtime/images/remote/oci-documents.ts'
import { releaseDownload } from '../../../programs/network/release-downloads.ts'
import { pullImage } from '../engine/registry-client.ts'
import {
  blobOf,
  documentOf,
  jsonBytes,
  ociImage,
  onBuiltInBase,
  packLayer,
  tarType,
  type Blob,
  type ConfigDocument,
  type OciImage,
} from '../images/oci-image.ts'
import { unpackLayer } from '../images/unpack.node.ts'
import { findImage, onHost, pairsOf, requirePlatform, type Invocation } from '../engine/invocation.ts'
import { commandOf, configChange, withLabels } from './config-steps.ts'
import { copyEntries, filesOf, missingDirectories } from './copy-step.ts'
import type { Progress } from './progress.ts'
import { runStep } from './run-step.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

/** The state of the image after a build step. */
interface Snapshot {
  /** The cache key: a digest of all steps so far. */
  readonly key: string
  readonly document: ConfigDocument
  readonly layers: readonly Blob[]
  readonly root: DirectoryInode
  /** The ARGs in scope. */
  readonly args: ReadonlyMap<string, string>
  /** Whether this stage has set CMD. ENTRYPOINT clears only a CMD inherited from the base image. */
  readonly hasCmd: boolean
}

/** The cache inputs, config changes and layer entries of one Dockerfile instruction. */
interface Step {
  /** Extra input to the cache key, besides the earlier steps and the config. */
  readonly inputs?: unknown
  readonly changes?: Partial<Pick<Snapshot, 'args' | 'hasCmd' | 'document'>>
  readonly entries?: () => Promise<readonly LayerEntry[]> | readonly LayerEntry[]
}

const defaultPath = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'
/** A step that would add another layer fails the build. */
const layersMax = 127
const platformArgs = ['BUILD', 'TARGET'].flatMap((side) =>
  ['PLATFORM=linux/amd64', 'OS=linux', 'ARCH=amd64', 'VARIANT='].map((pair) => side + pair),
)

/** Builds the stages that a target needs. Throws DockerfileError, or DockerError for a wrong target. */
export class Builder {
  readonly #invocation: Invocation
  readonly #dockerfile: Dockerfile
  readonly #context: DirectoryInode
  readonly #progress: Progress
  readonly #given: ReadonlyMap<string, string>
  #globals: ReadonlyMap<string, string> = pairsOf(platformArgs)
  /** The result of each stage. The value is undefined while that stage is being built. */
  readonly #built = new Map<Stage, Snapshot | undefined>()

  constructor(invocation: Invocation, dockerfile: Dockerfile, context: DirectoryInode, progress: Progress) {
    this.#invocation = invocation
    this.#dockerfile = dockerfile
    this.#context = context
    this.#progress = progress
    this.#given = pairsOf(invocation.values('build-arg'), invocation.context.env)
  }

  async build(): Promise<OciImage> {
    const { stages, globals } = this.#dockerfile
    const { flag, values } = this.#invocation
    const target = flag('target')?.toLowerCase()
    const stage = target === undefined ? stages.at(-1) : stages.find(({ name }) => name === target)
    if (!stage) throw new DockerError(`target stage "${target}" could not be found`)
    for (const instruction of globals)
      this.#globals = await at(instruction, () => this.#declare(instruction, this.#globals, this.#globalExpansion))
    const { document, layers } = await this.#stage(stage)
    const config = { ...document.config, ...withLabels(document.config, pairsOf(values('label'))) }
    return ociImage({ ...document, config }, layers)
  }

  get #globalExpansion(): Expansion {
    return new Expansion(this.#globals, this.#dockerfile.escape)
  }

  async #stage(stage: Stage): Promise<Snapshot> {
    const known = this.#built.get(stage)
    if (known) return known
    if (this.#built.has(stage)) throw new DockerError(`circular dependency detected on stage: ${stage.name ?? ''}`)
    this.#built.set(stage, undefined)
    const { stages } = this.#dockerfile
    const { from, instructions } = stage
    const index = stages.indexOf(stage)
    const label = stages.length === 1 ? '' : (stage.name ?? `stage-${index}`)
    const announce = (number: number, text: string): void =>
      this.#progress.step(label, `${number}/${instructions.length + 1}`, text)
    let snapshot = await at(from, async (): Promise<Snapshot> => {
      const expansion = this.#globalExpansion
      if (from.flags.has('platform')) requirePlatform(expansion.word(from.flags.get('platform')!))
      const name = expansion.word(stage.image)
      if (name === '') throw new DockerError(`base name (${stage.image}) should not be blank`)
      const parent = stages.slice(0, index).find((each) => each.name === name.toLowerCase())
      const base = parent && (await this.#stage(parent))
      announce(1, `FROM ${name}`)
      return { ...(base ?? (await this.#image(name))), hasCmd: false }
    })
    this.#progress.done(snapshot.key, false)
    for (const [number, instruction] of instructions.entries()) {
      const before = snapshot
      snapshot = await at(instruction, async () => {
        const source = await this.#copySource(instruction)
        announce(number + 2, instruction.shown)
        return this.#commit(before, instruction, await this.#plan(before, instruction, source))
      })
    }
    this.#built.set(stage, snapshot)
    return snapshot
  }

  async #image(name: string): Promise<Snapshot> {
    const { engine, flag } = this.#invocation
    const local = flag('pull') ? undefined : findImage(engine, name)?.image
    const image = name === 'scratch' ? undefined : (local ?? (await pullImage(this.#invocation, name)))
    const source = image ? engine.images.export(image) : onBuiltInBase(name, { Env: [defaultPath] }, [])
    return {
      key: source.manifest.digest,
      document: documentOf(source),
      layers: source.layers,
      root: image?.root() ?? engine.images.catalogue.emptyRoot(),
      args: new Map(),
      hasCmd: false,
    }
  }

  async #copySource({ flags }: Instruction): Promise<DirectoryInode> {
    if (!flags.has('from')) return this.#context
    const from = this.#globalExpansion.word(flags.get('from')!)
    const stage = this.#dockerfile.stages.find(({ name }, index) => name === from.toLowerCase() || `${index}` === from)
    return (await (stage ? this.#stage(stage) : this.#image(from))).root
  }

  #declare({ text }: Instruction, args: ReadonlyMap<string, string>, expansion: Expansion): Map<string, string> {
    const declared = new Map(args)
    for (const word of expansion.split(text)) {
      const [name = '', fallback] = word.split(/=(.*)/s)
      const value =
        this.#given.get(name) ?? (fallback === undefined ? this.#globals.get(name) : expansion.word(fallback))
      if (value !== undefined) declared.set(name, value)
    }
    return declared
  }

  async #plan(before: Snapshot, instruction: Instruction, source: DirectoryInode): Promise<Step> {
    const { document, root, args } = before
    const { config } = document
    const variables = new Map([...args, ...pairsOf(config.Env ?? [])])
    const expansion = new Expansion(variables, this.#dockerfile.escape)
    const workingDir = config.WorkingDir || '/'
    switch (instruction.keyword) {
      case 'ARG':
        return { changes: { args: this.#declare(instruction, args, expansion) } }
      case 'MAINTAINER':
        return { changes: { document: { ...document, author: instruction.text } } }
      case 'WORKDIR': {
        const WorkingDir = absolutePath(workingDir, expansion.word(instruction.text))
        const { uid, gid } = userOf(config.User ?? '', root)
        const owner = uid < 0 ? {} : { uid, gid }
        return {
          changes: { document: { ...document, config: { ...config, WorkingDir } } },
          entries: () =>
            missingDirectories(filesOf(root), WorkingDir).map((path) => ({ type: 'directory', path, ...owner })),
        }
      }
      case 'COPY':
      case 'ADD': {
        const unpack = (tar: Uint8Array): Promise<readonly LayerEntry[]> =>
          onHost(this.#invocation, unpackLayer(blobOf(tarType, tar)))
        const builtInFile = (url: string): Uint8Array | undefined => releaseDownload(this.#invocation.context, url)
        const entries = await copyEntries({
          instruction,
          expansion,
          source,
          target: root,
          workingDir,
          builtInFile,
          unpack,
        })
        return { inputs: layerOf(entries.map((entry) => ({ ...entry, mtime: 0 }))).digest, entries: () => entries }
      }
      case 'RUN': {
        const command = commandOf({ ...instruction, text: scriptOf(instruction) }, config)
        const Env = [...variables].map(([name, value]) => `${name}=${value}`)
        return { inputs: [command, Env], entries: () => this.#run(before, command, Env) }
      }
      default: {
        const dropsCmd = instruction.keyword === 'ENTRYPOINT' && !before.hasCmd
        const changed = {
          ...config,
          ...(dropsCmd && { Cmd: undefined }),
          ...configChange(instruction, config, expansion),
        }
        return {
          changes: {
            document: { ...document, config: changed },
            hasCmd: before.hasCmd || instruction.keyword === 'CMD',
          },
        }
      }
    }
  }

  #run({ document, root }: Snapshot, command: readonly string[], Env: string[]): Promise<LayerEntry[]> {
    const { config } = readConfig(jsonBytes({ os: 'linux', config: { ...document.config, Env } }))
    // Use BusyBox as the base, never a placeholder image, in which a RUN step would succeed without running.
    const base = this.#invocation.engine.images.catalogue.find(parseReference('busybox')!)!
    const image = { ...assembleImage({ repository: 'build', tag: '', base, layers: [], config }), root: () => root }
    return runStep(this.#invocation, image, command, (text) => this.#progress.output(text))
  }

  async #commit(before: Snapshot, { shown }: Instruction, step: Step): Promise<Snapshot> {
    const { engine, context, flag } = this.#invocation
    const next = { ...before, ...step.changes }
    const key = sha256Digest(JSON.stringify([before.key, shown, next.document.config, step.inputs]))
    const cached = flag('no-cache') ? undefined : engine.cache.get(key)
    let result = cached
    if (!result) {
      const entries = await step.entries?.()
      if (entries && before.layers.length >= layersMax) throw new DockerError(`max depth exceeded: ${layersMax} layers`)
      const contentBytes = entries?.reduce((sum, it) => sum + (it.type === 'file' ? it.content.length : 0), 0) ?? 0
      await context.work(1 + contentBytes / 50_000)
      result = {
        created: new Date(context.clock.now()).toISOString(),
        contentBytes,
        ...(entries ? { layer: packLayer(entries), root: applyLayers(before.root, [entries]) } : { root: before.root }),
      }
    }
    engine.cache.set(key, result)
    this.#progress.done(key, cached !== undefined)
    const { created, layer, root } = result
    const { history, rootfs } = next.document
    return {
      ...next,
      // Include the layer's digest in the key: a rerun step can produce a different layer, which must invalidate later
      // steps.
      key: sha256Digest(key + (layer?.diffId ?? '')),
      root,
      layers: layer ? [...before.layers, layer.blob] : before.layers,
      document: {
        ...next.document,
        created,
        history: [...history, { created, created_by: shown, ...(!layer && { empty_layer: true }) }],
        rootfs: layer ? { ...rootfs, diff_ids: [...rootfs.diff_ids, layer.diffId] } : rootfs,
      },
    }
  }
}

/**
 * Returns the shell script of a RUN instruction. If the instruction is only a heredoc, its body is the script.
 * Otherwise the heredocs are appended for the shell to read.
 */
function scriptOf({ text, heredocs }: Instruction): string {
  const [first] = heredocs
  if (!first || !/^<<\S+$/.test(text)) return [text, ...heredocs.map(({ name, content }) => content + name)].join('\n')
  const interpreter = /^#!(.+)/.exec(first.content)?.[1]
  return interpreter ? `${interpreter} <<'${first.name}'\n${first.content}${first.name}` : first.content
}

/** Adds the instruction's line number to an error. */
async function at<T>({ line }: Instruction, work: () => Promise<T> | T): Promise<T> {
  try {
    return await work()
  } catch (error) {
    if (error instanceof NotSimulatedError) throw new DockerfileError(line, error)
    const expected = error instanceof DockerError || error instanceof LayerError || error instanceof FileError
    throw expected ? new DockerfileError(line, error.message) : error
  }
}

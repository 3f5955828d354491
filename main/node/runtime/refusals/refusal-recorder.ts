import type { DataLayout, Holder, RecordedRefusal, Refusal } from '../../../api/machinery/refusal.ts'
import { nearestName } from '../../../api/machinery/nearest-name.ts'
import type { Listener } from '../../../kernel/network/stack.ts'
import { byteOrderMark } from '../../../kernel/text-file.ts'
import { FileError } from '../../file-error.ts'
import type { Container } from '../container.ts'
import { ifReadable } from '../files/config-file.ts'
import type { Denial, DenialListener } from '../files/denial.ts'
import type { FileSystem } from '../files/file-system.ts'
import { baseName, joinPath } from '../files/path.ts'
import type { ExecError, ProcessContext } from '../processes/program.ts'
import type { RuntimeState } from '../state.ts'
import { describeDenial, mountOf, type Facts, type Scene } from './file-refusal.ts'
import { programsIn } from './missing-file.ts'
import { SearchCache } from './search-cache.ts'
import { RefusalLog } from './refusal-log.ts'
import type { Needs } from './refusal-trail.ts'
import { failureIn, withFailure } from '../../../api/machinery/typed-failure.ts'

type Origin = RecordedRefusal['origin']

/** The process that was refused, or else the command that could not start. */
type Caller =
  ProcessContext | { readonly argv: readonly string[]; readonly origin: Origin; readonly refusals?: undefined }

/** Describes what is refused to a container's processes, and keeps it in the run's record. */
export class RefusalRecorder {
  readonly #container: Container
  readonly #state: RuntimeState
  readonly #misses = new SearchCache<Facts | undefined>()
  readonly #nearestPrograms = new SearchCache<string | undefined>()

  constructor(container: Container, state: RuntimeState) {
    this.#container = container
    this.#state = state
  }

  denied(caller: Caller, denial: Parameters<DenialListener>[0], files: FileSystem): void {
    if ('capability' in denial) {
      const { capability } = denial
      this.#record(caller, { reason: { type: 'capability', capability }, lacks: capability }, files)
    } else this.#record(caller, this.#describe(denial, files), files, FileError.textOf(denial.code))
  }

  notStarted(caller: Caller, error: ExecError, files: FileSystem, searchPath = ''): Refusal | undefined {
    return this.#record(caller, this.#execFacts(error, files, searchPath), files, error.systemText)
  }

  /** The error then carries the refusal to the kubelet. */
  notLaunched(error: ExecError, files: FileSystem, searchPath: string | undefined, origin: Origin): void {
    const refusal = this.notStarted({ argv: [error.command], origin }, error, files, searchPath)
    const failure = failureIn(error, 'start')
    if (!refusal || !failure) return
    withFailure(error, 'start', { ...failure, refusal })
    if (origin === 'command') this.#container.refusals?.endedBy(refusal, files.now())
  }

  /** `listener` is the one that the bind conflicts with. */
  portTaken(caller: ProcessContext, listener: Listener): void {
    const { port } = listener
    const holder = this.#holder(caller, caller.stack.holderOf(listener) as ProcessContext | undefined)
    this.#record(caller, { reason: { type: 'port', port, holder } }, caller.files)
  }

  lockTaken(caller: ProcessContext, path: string, holder: ProcessContext): void {
    const mount = mountOf(this.#scene(caller.files), path)
    this.#record(caller, { reason: { type: 'lock', holder: this.#holder(caller, holder) }, path, mount }, caller.files)
  }

  wrongLayout(caller: ProcessContext, path: string, layout: DataLayout): void {
    const mount = mountOf(this.#scene(caller.files), path)
    this.#record(caller, { reason: { type: 'data-layout', ...layout }, path, mount }, caller.files)
  }

  #holder(caller: ProcessContext, process: ProcessContext | undefined): Holder {
    const { pod, container } = process?.facts ?? {}
    const own = caller.facts?.pod
    const isOwnPod = pod?.name === own?.name && pod?.namespace === own?.namespace
    return { program: process && programOf(process), container, pod: isOwnPod ? undefined : pod }
  }

  #scene(files: FileSystem): Scene {
    return { container: this.#container, state: this.#state, files: files.unrestricted() }
  }

  #describe(denial: Denial, files: FileSystem): Facts | undefined {
    const describe = (): Facts | undefined => describeDenial(denial, this.#scene(files))
    const { code, path, bit } = denial
    // The entries of /proc, /sys and /dev come and go without a count.
    const isSearch = code === 'ENOENT' && !/^\/(?:proc|sys|dev)\//.test(path)
    return isSearch ? this.#misses.get(files, `${bit} ${path}`, describe) : describe()
  }

  #execFacts(error: ExecError, files: FileSystem, searchPath: string): Facts | undefined {
    const { reason, command, file: path, interpreter } = error
    if (reason === 'no-process' || reason === 'too-long') return undefined
    const directories = searchPath.split(':').filter((each) => each.startsWith('/'))
    const tried = path === undefined ? directories.map((each) => joinPath(each, command)) : [interpreter ?? path]
    const hidden = tried
      .filter((each) => reason === 'not-found' && mountOf(this.#scene(files), each))
      .map((each) => this.#describe({ code: 'ENOENT', path: each }, files))
      .find((facts) => facts?.reason.type === 'missing' && facts.reason.isHidden)
    if (hidden) return hidden
    if (path === undefined) {
      const nearest = this.#nearestPrograms.get(files, `${searchPath} ${command}`, () =>
        nearestName(command, programsIn(files, searchPath)),
      )
      return { reason: { type: 'missing', nearest }, path: command }
    }
    // The zeros of a script in UTF-16 make it pass for a binary.
    const hasBom = reason === 'not-executable' && startsWithBom(files, path)
    if (error.inScript || hasBom)
      return { reason: { type: 'interpreter', interpreter, hasBom }, path, mount: mountOf(this.#scene(files), path) }
    if (reason === 'is-directory') return this.#describe({ code: 'EISDIR', path }, files)
    let facts: Facts | undefined
    const watched = files.watchedBy((denial) => (facts = this.#describe(denial as Denial, files)))
    ifReadable(() => watched.access(path, 1))
    return facts
  }

  #record(caller: Caller, facts: Facts | undefined, files: FileSystem, errorText?: string): Refusal | undefined {
    const { refusals: trail } = caller
    // An error without a description still takes the place of the one before it.
    if (!facts) return void trail?.wentOn()
    const { uid, gid, groups, capabilities } = files
    const refusal: Refusal = {
      ...facts,
      lacks: facts.lacks !== undefined && !capabilities.has(facts.lacks) ? facts.lacks : undefined,
      program: programOf(caller),
      user: { uid, gid, groups },
      hasSwitched: uid !== (this.#container.processes?.files.uid ?? uid),
      needs: trail?.needs && unmet(trail.needs, files),
    }
    ;(this.#container.refusals ??= new RefusalLog()).add(refusal, originOf(caller), files.now())
    trail?.refused(refusal, errorText)
    return refusal
  }
}

function startsWithBom(files: FileSystem, path: string): boolean {
  const file = ifReadable(() => files.unrestricted().find(path))
  return file?.kind === 'file' && byteOrderMark(file.slice(0, 3)) !== undefined
}

function originOf(caller: Caller): Origin {
  if ('origin' in caller) return caller.origin
  return caller.fromExecSession ? 'session' : caller.refusals?.isOfCommand ? 'command' : 'probe'
}

const programOf = ({ argv }: Pick<ProcessContext, 'argv'>): string => baseName(argv[0] ?? '').replace(/^-/, '')

function unmet({ capabilities, directories }: Needs, files: FileSystem): Needs {
  const silent = files.watchedBy(() => {})
  return {
    capabilities: files.uid === 0 ? capabilities.filter((name) => !files.can(name)) : [],
    directories: directories.filter((path) => !ifReadable(() => silent.access(path, 2))),
  }
}

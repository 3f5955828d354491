import { isInternetAddress, nameKind } from '../../../api/machinery/internet.ts'
import type { ProcessContext } from './program.ts'

/** Of several things that a command met, the one with the highest rank explains its failure. */
const ranks = {
  /** An answer of a simulated server. */
  server: 0,
  /** A program failed, or an interpreter refused its code. */
  program: 1,
  language: 1,
  /** A closed port of its own pod, or a host beyond the lab. */
  absent: 2,
  placeholder: 2,
  /** A program that a placeholder lacks. */
  skipped: 2,
  file: 3,
  /** A fatal note. */
  limit: 4,
  module: 4,
  /** A name that does not resolve, or a connection that fails inside the cluster. */
  unreachable: 5,
  /** A file that a mounted ConfigMap lacks. */
  key: 5,
  /** `${NAME:?}` */
  variable: 5,
}

export interface Cause {
  readonly type: keyof typeof ranks
  /** The image, program, path, host or feature. */
  readonly name: string
}

/** No other image would have met anything else. */
export const isOwnFailure = (cause: Cause | undefined): boolean => !!cause && ranks[cause.type] === ranks.unreachable
export const isMadeUp = (cause: Cause | undefined): boolean =>
  cause?.type === 'placeholder' || cause?.type === 'skipped'

/** What the processes of one container command, probe or hook share. */
export interface Run {
  readonly isInConfigMap: (path: string) => boolean
  /** Set for a probe or hook. */
  readonly field?: string | undefined
  /** Called for each decision in a loop. Returns true to reverse it. */
  readonly onPoll?: (cause: Cause, isJudged: boolean) => boolean
  /** Called for each connection, failed lookup and skipped program. */
  readonly onAttempt?: (cause: Cause, process: ProcessContext) => void
  readonly onPlaceholderCall?: (process: ProcessContext) => void
  /** The variables and files that hold a placeholder's answer. */
  tainted?: Map<string, Cause>
  hasListened?: boolean
  hasRunNpm?: boolean
  /** Node has loaded a file from `node_modules`. */
  hasLoadedPackage?: boolean
  /** What the running loop last failed on. */
  awaited?: Cause | undefined
  /** The features that it has had notes for. */
  features?: Set<string>
  /** The files for lack of which a command failed, other than a test. */
  missingFiles?: Set<string>
}

/** A test decides by what it reads, a condition by its exit code, and a statement only if it fails. */
export type CommandRole = 'test' | 'condition' | 'statement'

/** These fail as the script tells them to. */
const scriptPrograms = /^(?:.*sh|false|test|[ef]?grep|cmp|diff|\[)$/
const pathsMax = 8
const namesMax = 256

const stronger = (a: Cause | undefined, b: Cause | undefined): Cause | undefined =>
  b && (!a || ranks[b.type] >= ranks[a.type]) ? b : a

/** Records what a process meets, so that its exit has a cause. A shell also reports where each command begins and ends. */
export class ExitCauses {
  readonly run: Run
  readonly #process: ProcessContext
  readonly #parent: ExitCauses | undefined
  /** Its last connection or failed lookup, and how many in a row have reached a placeholder. */
  call: Cause | undefined
  placeholderCalls = 0
  #met: Cause | undefined
  /** What the shell's last test or failed command met. */
  #decision: Cause | undefined
  /** A placeholder's answer that its output may hold. */
  #answer: Cause | undefined
  /** What is behind `$?`. */
  #status: Cause | undefined
  /** How often a loop has failed on a placeholder's answer. */
  #rejections = 0
  #paths: string[] = []
  #written: string[] = []
  #isInCommand = false

  constructor(process: ProcessContext, from: Run | ExitCauses) {
    this.#process = process
    this.#parent = from instanceof ExitCauses ? from : undefined
    this.run = from instanceof ExitCauses ? from.run : from
  }

  get cause(): Cause | undefined {
    return stronger(this.call, this.#met) ?? this.#decision
  }

  meet(cause: Cause | undefined): void {
    this.#met = stronger(this.#met, cause)
    if (isMadeUp(cause)) this.#answer = cause
  }

  noted(feature: string, isFatal = false): void {
    if ((this.run.features ??= new Set()).size < namesMax) this.run.features.add(feature)
    if (isFatal) this.meet({ type: 'limit', name: feature })
  }

  dialed(address: string, isConnected: boolean, placeholder: string | undefined): void {
    const isAbsent = /^(?:127\.|::1$|169\.254\.)/.test(address) || this.#process.stack.owns(address)
    if (placeholder !== undefined) this.call = this.#answer = { type: 'placeholder', name: placeholder }
    else if (isConnected) this.call = { type: 'server', name: address }
    else this.call = { type: isAbsent || isInternetAddress(address) ? 'absent' : 'unreachable', name: address }
    this.placeholderCalls = placeholder === undefined ? 0 : this.placeholderCalls + 1
    this.run.onAttempt?.(this.call, this.#process)
    if (this.placeholderCalls === 1) this.run.onPlaceholderCall?.(this.#process)
  }

  unresolved(name: string): void {
    this.call = { type: ['public', 'private'].includes(nameKind(name)) ? 'absent' : 'unreachable', name }
    this.placeholderCalls = 0
    this.run.onAttempt?.(this.call, this.#process)
  }

  skipped(name: string): void {
    const cause = { type: 'skipped', name } as const
    this.meet(cause)
    this.run.onAttempt?.(cause, this.#process)
  }

  /** Only the paths that a command names count, since programs also look for optional files. */
  lookedUp(given: string, path: string): void {
    if (this.#paths.length >= pathsMax || path.startsWith('/dev/')) return
    const words = this.#process.argv.slice(0, 32)
    if (!this.#isInCommand && !words.some((word) => word.endsWith(given))) return
    // The last path gets the blame, and a destination is missing only because its source is.
    if (words.slice(0, -1).includes(given)) this.#paths.push(path)
    else this.#paths.unshift(path)
    this.read(path)
  }

  read(name: string): void {
    if (this.run.tainted) this.meet(this.run.tainted.get(name))
  }

  readStatus(): void {
    this.meet(this.#status)
  }

  /** What chose a branch explains a failure in it that has no cause of its own. */
  failedInBranch(chosenBy: Cause | undefined): void {
    this.#decision ??= chosenBy
  }

  /** Goes on with the command that a function or a trap ran within. */
  resume(cause: Cause | undefined): void {
    this.beginCommand()
    this.#met = this.#decision = cause
  }

  wrote(variable: string): void {
    if (this.#written.length < namesMax) this.#written.push(variable)
  }

  beginCommand(): void {
    this.call = this.#met = undefined
    this.#paths.length = this.#written.length = 0
    this.#isInCommand = true
  }

  /** Returns true if the command's result is to be reversed. */
  endCommand(hasFailed: boolean, role: CommandRole, isInLoop: boolean): boolean {
    if (!this.#isInCommand) return false
    const isJudged = hasFailed || role === 'test'
    const met = this.#settle(isJudged)
    if (role !== 'test') this.#keepMissing(met)
    this.beginCommand()
    this.#isInCommand = false
    if (!isInLoop) this.run.awaited = undefined
    const cause = (this.#status = isJudged || met?.type === 'skipped' ? met : undefined)
    if (!hasFailed && role === 'statement') {
      // The script has gone on to its application, so the key was optional.
      if (cause && this.#decision?.type === 'key') this.#decision = undefined
      return false
    }
    // A loop that counts its attempts gives up because of what they met, inside it or in the test that follows it.
    const mayGiveUp = isInLoop ? this.run.awaited : this.#rejections > 1
    if (cause || !mayGiveUp) this.#decision = cause
    if (!isInLoop) this.#rejections = 0
    if (!cause || !isInLoop) return false
    this.run.awaited = cause
    const isReversed = this.run.onPoll?.(cause, isJudged) ?? false
    if (isReversed || !isMadeUp(cause)) this.#rejections = 0
    else if (hasFailed) this.#rejections++
    if (isReversed) this.#status = undefined
    return isReversed
  }

  replaced(): void {
    this.#decision = undefined
    this.#paths.length = 0
    this.#isInCommand = false
  }

  exited(hasFailed: boolean): void {
    const name = this.#process.argv[0]?.split('/').at(-1) ?? ''
    this.#keepMissing(this.#settle(hasFailed))
    if (hasFailed && !this.cause && !scriptPrograms.test(name)) this.meet({ type: 'program', name })
    this.#parent?.meet(
      hasFailed ? this.cause : (this.#answer ?? (this.call?.type === 'server' ? this.call : undefined)),
    )
  }

  #settle(checksPaths: boolean): Cause | undefined {
    for (const name of checksPaths ? this.#paths : [])
      if (this.#lacks(name)) this.meet({ type: this.run.isInConfigMap(name) ? 'key' : 'file', name })
    const met = stronger(this.call, this.#met)
    for (const name of this.#written) this.run.tainted?.delete(name)
    if (met && isMadeUp(met) && (this.run.tainted ??= new Map()).size < namesMax)
      for (const name of [...this.#written, ...this.#paths]) this.run.tainted.set(name, met)
    return met
  }

  #keepMissing(met: Cause | undefined): void {
    if (met?.type === 'file' && (this.run.missingFiles ??= new Set()).size < namesMax)
      this.run.missingFiles.add(met.name)
  }

  #lacks(path: string): boolean {
    try {
      return !this.#process.files.watchedBy(undefined).realPath(path)
    } catch {
      return true
    }
  }
}

/** Whether a container's exit is the simulation's doing. */
import { noteText, type Note } from '../../kernel/not-simulated.ts'
import type { Container } from './container.ts'
import { lastAwaited } from './placeholder-waits.ts'

/** A later failure is the application's own. */
const startUpMs = 10_000
const logLinesRead = 40

/** Node's and Python's errors for modules that are not simulated. Missing file paths do not match. */
const missingModule = /(?:Cannot find (?:module|package)|No module named) '?([\w@][\w@/.:-]*)/
const missingFeature =
  /ImportError|SyntaxError|AttributeError: module|TypeError: .*not a (?:function|constructor)|ReferenceError/

const missingFileOrUser =
  /no such (?:file|user)|not found|nonexistent|can(?:'t|not) (?:cd|open)|permission denied|not permitted|read-only file|(?:invalid|unknown) (?:user|group)|unbound variable|parameter not set/i

/** The error of `${NAME:?}`, and not that of `set -u`. */
const requiredVariable = /^(?:\S*sh|\S+: (?:line )?\d+): ([A-Z_][A-Z\d_]*): (?!unbound variable|parameter not set$).*/m
/** The real image may have another shell. */
const shellError = /^\S+: (?:line )?\d+: /m

/** Why a container that just exited should continue as a placeholder, if it hit a limit of the simulation. */
export function reasonToContinue(container: Container, exitCode: number, now: number): string | undefined {
  const { image, config, stopping, ranPlaceholder } = container
  if (stopping || ranPlaceholder || config.stdin) return undefined
  const reason = image.foreign ? downloadedReason(container, exitCode, now) : undefined
  if (image.placeholder) return reason ?? scriptReason(container, exitCode, now)
  return reason ?? (container.mayFallBack && exitCode !== 0 ? limitOf(container) : undefined)
}

/** Ends a built-in server's script that has met a limit and opens no port, so that a placeholder takes over. */
export function endIfStuck(container: Container): void {
  const { processes, config } = container
  const ports = config.probedPorts?.length ? config.probedPorts : (processes?.expectedPorts ?? [])
  if (!processes || ports.length === 0 || !limitOf(container)) return
  if (!processes.stack.listening().some(({ port }) => ports.includes(port))) processes.get(processes.mainPid)?.end(1, 0)
}

/** An ignored flag counts if it names a port that the kubelet probes. */
function limitOf(container: Container): string | undefined {
  const output = lastOutput(container)
  const ports = [...container.command.join(' ').matchAll(/(--?[\w.-]+)[= ]\S*?(\d+)(?= |$)/g)]
  const [, flag] =
    ports.find(
      ([, name, port]) =>
        container.config.probedPorts?.includes(Number(port)) && output.includes(`${name} is not simulated`),
    ) ?? []
  if (flag) return `${flag} is not simulated`
  const note = container.noteOutput.lastFatal
  return limitIn(output, note && lastOutput(container, 3).includes(noteText(note)) ? note : undefined)
}

/** The limit of the simulation that a program has met, as a clause. */
export function limitIn(output: string, fatal: Note | undefined): string | undefined {
  const lacking = /(\/opt\/bitnami\/[\w./-]+): (?:No such file|not found)/.exec(output)?.[1]
  return fatal ? `${fatal.feature} is not simulated` : lacking && `the built-in image lacks ${lacking}`
}

export const missingVariable = (container: Container): string | undefined =>
  requiredVariable.exec(lastOutput(container, 1))?.[1]

/** Whether a container that failed after a placeholder's answer counts as done, so that its pod can start. */
export function isExcusedStep(container: Container): boolean {
  return container.config.isInit === true && !missingFileOrUser.test(lastOutput(container))
}

function lastOutput({ log }: Container, count = logLinesRead): string {
  const lines = log.lines().slice(-count)
  return lines.map(({ bytes }) => new TextDecoder().decode(bytes.subarray(0, 1_000))).join('\n')
}

/** A manifest's command was written for the real image. Its exit counts only if it needed nothing from that. */
function scriptReason(container: Container, exitCode: number, now: number): string | undefined {
  const { config, command, skippedProgram } = container
  if (exitCode === 0 && !config.runsForever) return undefined
  if (skippedProgram !== undefined) return `its command needs the real image's ${skippedProgram}`
  if (exitCode !== 0 && lastAwaited(container, now)) return 'its command needs answers that placeholders do not give'
  const output = lastOutput(container).replace(requiredVariable, '')
  // The runtime refused these before the command ran.
  if (exitCode === 0 || (exitCode === 255 && output.startsWith('exec '))) return undefined
  if (container.failedProgram) return `${container.failedProgram} failed without the real image's files and users`
  const tested = command.join(' ').match(/(?<=(?:test|\[) (?:! )?-[defrswx] ['"]?)[\w./-]+/g) ?? []
  const isOfImage = (path: string): boolean => !config.mounts.some((mount) => path.startsWith(mount.containerPath))
  return missingFileOrUser.test(output) || shellError.test(output) || tested.some(isOfImage)
    ? `its command exited with code ${exitCode} without the real image's files and users`
    : undefined
}

function downloadedReason(container: Container, exitCode: number, now: number): string | undefined {
  const { image, config, placeholderReason } = container
  // A command from the pod spec may be meant to exit or fail.
  const ownCommand = config.command.length === 0 && (config.args.length === 0 || image.config.entrypoint.length > 0)
  if (exitCode === 0) return ownCommand && !config.runsToCompletion ? placeholderReason : undefined
  if (now - container.startedAt > startUpMs) return undefined
  const output = lastOutput(container)
  if (/^exec .*: argument list too long$/.test(output)) return undefined
  const module = missingModule.exec(output)?.[1]
  if (module !== undefined) return `it needs the module ${module}, which is not simulated`
  if (!ownCommand) return undefined
  if (missingFeature.test(output)) return 'it needs a language feature that is not simulated'
  return placeholderReason ?? (exitCode === 127 ? 'it needs a command that the built-in base lacks' : undefined)
}

/** Whether a container's exit is the simulation's doing. */
import type { Container } from './container.ts'

/** A later failure is the application's own. */
const startUpMs = 10_000
const logLinesRead = 40

/** Node's and Python's errors for modules that are not simulated. Missing file paths do not match. */
const missingModule = /(?:Cannot find (?:module|package)|No module named) '?([\w@][\w@/.:-]*)/
const missingFeature =
  /ImportError|SyntaxError|AttributeError: module|TypeError: .*not a (?:function|constructor)|ReferenceError/

const missingFileOrUser =
  /no such (?:file|user)|not found|nonexistent|can(?:'t|not) (?:cd|open)|permission denied|not permitted|read-only file|(?:invalid|unknown) (?:user|group)|unbound variable|parameter not set/i

/** Why a container that just exited should continue as a placeholder, if it hit a limit of the simulation. */
export function reasonToContinue(container: Container, exitCode: number, now: number): string | undefined {
  const { image, config, stopping, ranPlaceholder } = container
  if (stopping || ranPlaceholder || config.stdin) return undefined
  const reason = image.foreign ? downloadedReason(container, exitCode, now) : undefined
  return reason ?? (image.placeholder ? scriptReason(container, exitCode) : undefined)
}

/** Whether a container that failed after a placeholder's answer counts as done, so that its pod can start. */
export function isExcusedStep(container: Container): boolean {
  return container.config.isInit === true && !missingFileOrUser.test(lastOutput(container))
}

function lastOutput({ log }: Container): string {
  const lines = log.lines().slice(-logLinesRead)
  return lines.map(({ bytes }) => new TextDecoder().decode(bytes.subarray(0, 500))).join('\n')
}

/** A manifest's command was written for the real image. Its exit counts only if it needed nothing from that. */
function scriptReason(container: Container, exitCode: number): string | undefined {
  const { config, command, skippedProgram } = container
  if (exitCode === 0 && !config.runsForever) return undefined
  if (skippedProgram !== undefined) return `its command needs the real image's ${skippedProgram}`
  if (exitCode !== 0 && container.placeholderWait) return 'its command needs answers that placeholders do not give'
  const output = lastOutput(container)
  // The runtime refused these before the command ran.
  if (exitCode === 0 || (exitCode === 255 && output.startsWith('exec '))) return undefined
  const tested = command.join(' ').match(/(?<=(?:test|\[) (?:! )?-[defrswx] ['"]?)[\w./-]+/g) ?? []
  const isOfImage = (path: string): boolean => !config.mounts.some((mount) => path.startsWith(mount.containerPath))
  return missingFileOrUser.test(output) || tested.some(isOfImage)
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

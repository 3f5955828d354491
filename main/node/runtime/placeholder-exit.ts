/** Whether a container's exit is the simulation's doing, judged by what its failing command met. */
import type { Container } from './container.ts'
import { placeholderNote } from './images/placeholder-note.ts'
import { assume, showNote } from './placeholder-assumptions.ts'
import { isOwnFailure, type Cause } from './processes/exit-causes.ts'

export interface Takeover {
  readonly kind: 'takeover' | 'failed-script'
  readonly reason: string
}

/** Why a container that just exited should continue as a placeholder, if it should. */
export function takeoverOf(container: Container, exitCode: number): Takeover | undefined {
  const { image, config, stopping, ranPlaceholder, causes, skippedProgram } = container
  const cause = exitCode === 0 ? undefined : causes?.cause
  // Without `causes`, the runtime refused the command before it ran.
  if (stopping || ranPlaceholder || config.stdin || !causes || isOwnFailure(cause)) return undefined
  const mayMeetLimit = exitCode !== 0 && (image.placeholder || container.mayFallBack)
  const limit = (image.foreign && downloadedReason(container, exitCode, cause)) || (mayMeetLimit && limitOf(container))
  if (limit) return { kind: 'takeover', reason: limit }
  if (!image.placeholder || (exitCode === 0 && !config.runsForever)) return undefined
  const lack = lackOf(container, cause)
  if (lack) return { kind: 'failed-script', reason: `its command exited with code ${exitCode} ${lack}` }
  const reason = `its command needs the real image's ${skippedProgram}`
  return skippedProgram === undefined ? undefined : { kind: exitCode === 0 ? 'takeover' : 'failed-script', reason }
}

/** What the real image could have changed. */
function lackOf({ image }: Container, cause: Cause | undefined): string | undefined {
  switch (cause?.type) {
    case 'file':
    case 'module':
      return `without ${cause.name}`
    case 'placeholder':
    case 'absent':
      return `without a real answer from ${cause.name}`
    case 'language':
      return `after an error in ${cause.name}`
    case 'program':
      // A stub server of the catalogue fails only as the real one would.
      return image.listsPorts ? undefined : `after ${cause.name} failed`
    default:
      return undefined
  }
}

/** The exit code of a container that no placeholder takes over from. */
export function settledExitCode(container: Container, exitCode: number): number {
  const { causes, config, image } = container
  const { type, name = '' } = causes?.cause ?? {}
  const explain = (of: string, text: string): void => showNote(container, { ...placeholderNote(of, text), fatal: true })
  // Before 0.10, an ended wait ended the step, so that it met no limit of the simulation afterwards.
  const wait =
    type === 'limit'
      ? [...(container.assumptions?.values() ?? [])].find(({ kind }) => kind === 'ended-wait')
      : undefined
  if (config.isInit && (type === 'placeholder' || wait)) {
    assume(container, 'ignored-exit', String(exitCode), { image: wait?.image ?? name })
    return 0
  }
  if (type === 'placeholder') explain(name, 'it runs as a placeholder, whose answer may have caused this exit')
  if (type === 'variable' && image.placeholder)
    explain(config.image, `its placeholder lacks ${name}; set it in the pod`)
  return exitCode
}

/** Ends a built-in server's script that has met a limit and opens no port, so that a placeholder takes over. */
export function endIfStuck(container: Container): void {
  const { processes, config } = container
  const ports = config.probedPorts?.length ? config.probedPorts : (processes?.expectedPorts ?? [])
  if (!processes || ports.length === 0 || !limitOf(container) || isOwnFailure(container.causes?.cause)) return
  if (!processes.stack.listening().some(({ port }) => ports.includes(port))) processes.get(processes.mainPid)?.end(1, 0)
}

/** An ignored flag counts if it names a port that the kubelet probes. */
function limitOf({ command, config, causes }: Container): string | undefined {
  const features = [...(causes?.run.features ?? [])]
  const [, flag] =
    [...command.join(' ').matchAll(/(--?[\w.-]+)[= ]\S*?(\d+)(?= |$)/g)].find(
      ([, name, port]) => config.probedPorts?.includes(Number(port)) && features.some((each) => each.endsWith(name!)),
    ) ?? []
  return flag ? `${flag} is not simulated` : limitIn(causes)
}

/** The limit of the simulation that a command has met, as a clause. */
export function limitIn(causes: Container['causes']): string | undefined {
  if (causes?.cause?.type === 'limit') return `${causes.cause.name} is not simulated`
  // A script that cannot source its library fails later, on a missing function.
  const library = [...(causes?.run.missingFiles ?? [])].find((path) => path.startsWith('/opt/bitnami/'))
  return library && `the built-in image lacks ${library}`
}

function downloadedReason(container: Container, exitCode: number, cause: Cause | undefined): string | undefined {
  const { image, config, placeholderReason } = container
  // A command from the pod spec may be meant to exit or fail.
  const ownCommand = config.command.length === 0 && (config.args.length === 0 || image.config.entrypoint.length > 0)
  if (exitCode === 0) return ownCommand && !config.runsToCompletion ? placeholderReason : undefined
  if (cause?.type === 'module') return `it needs the module ${cause.name}, which is not simulated`
  const { hasListened, hasRunNpm, hasLoadedPackage } = container.causes?.run ?? {}
  // An application that has opened its port did start, so only a noted limit excuses its crash.
  if (hasListened && cause?.type !== 'limit') return undefined
  // A script of npm may need any package or tool, whoever wrote the command.
  if (hasRunNpm) return limitIn(container.causes) ?? 'npm failed before the application opened a port'
  // A package may fail in any way on what the simulated Node lacks.
  if (hasLoadedPackage) return limitIn(container.causes) ?? 'its Node application failed before it opened a port'
  if (!ownCommand) return undefined
  if (cause?.type === 'limit' || (cause?.type === 'language' && ['node', 'python'].includes(cause.name)))
    return 'it needs a language feature that is not simulated'
  return placeholderReason ?? (exitCode === 127 ? 'it needs a command that the built-in base lacks' : undefined)
}

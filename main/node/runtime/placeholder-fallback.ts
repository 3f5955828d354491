/** When a container runs a placeholder, and why. */
import type { PodSandboxConfig } from '../cri.ts'
import { isPlaceholderTool } from './images/placeholder-tools.ts'
import type { Container } from './container.ts'
import { nativeProgram } from './images/layers.ts'
import type { PidNamespace } from './processes/pid-namespace.ts'
import type { ContainerFacts, ProcessContext, Program, ProgramLookup } from './processes/program.ts'
import { placeholderNote } from './images/placeholder-note.ts'

/** A later failure is the application's own. */
const startUpMs = 10_000
const logLinesRead = 40

/** Node's and Python's errors for modules that are not simulated. Missing file paths do not match. */
const missingModule = /(?:Cannot find (?:module|package)|No module named) '?([\w@][\w@/.:-]*)/
const missingFeature =
  /ImportError|SyntaxError|AttributeError: module|TypeError: .*not a (?:function|constructor)|ReferenceError/

/** Why a container is a placeholder from its start, if it is. */
export function initialReason({ image }: Container): string | undefined {
  return image.placeholder ? (image.placeholderReason ?? 'Orrery does not simulate its programs') : undefined
}

export function factsOf(
  { config, image }: Container,
  { namespace, name }: PodSandboxConfig,
  node: string,
): ContainerFacts {
  const hasUnknownPorts = image.config.ports.length === 0 && (image.foreign === true || !image.listsPorts)
  return {
    // A container of `docker run` has its engine's name in parentheses as its namespace.
    ...(namespace.startsWith('(') ? {} : { pod: { namespace, name } }),
    container: config.name,
    node,
    answersAnyPort: hasUnknownPorts && config.mayUseAnyPort === true,
    env: config.declared?.env ?? [],
    mounts: config.declared?.mounts ?? [],
  }
}

/** Adapts the placeholder program to one container. */
export function placeholderFor(container: Container, placeholder: Program): Program {
  if (container.substitute) return container.substitute.program
  return (context) => {
    const { image, runsToCompletion } = container.config
    container.ranPlaceholder ||= context.isMain
    // An init container or Job must exit, or it would block its pod forever.
    if (!context.isMain || !runsToCompletion || context.expectedPorts.length > 0) return placeholder(context)
    const note = placeholderNote(image, `it runs as a placeholder, so ${context.argv[0]} did nothing`)
    context.notSimulated(note.feature, note.instead, note)
    return 0
  }
}

/** Adds the program for native binaries to a container's programs. It runs as a placeholder. */
export function withNativePrograms(container: Container, programs: ProgramLookup, placeholder: Program): ProgramLookup {
  const native: Program = (context) => {
    if (container.processes && belongsToMain(container.processes, context))
      container.placeholderReason ??= `${context.argv[0]} is a program that Orrery cannot run`
    return placeholder(context)
  }
  return {
    get(name) {
      const program = name === nativeProgram ? native : programs.get(name)
      if (!program || !container.image.genericFiles) return program
      return (context) =>
        isPlaceholderTool(context.settings) ? runTool(container, context, program, placeholder) : program(context)
    },
  }
}

/**
 * Runs a tool that the placeholder added. The manifest's own scripts expect the real application to answer, so they
 * cannot fail by it: probes and hooks skip it, and the container's command ignores its exit code.
 */
async function runTool(
  container: Container,
  context: ProcessContext,
  tool: Program,
  placeholder: Program,
): Promise<number> {
  const { processes, config, substitute } = container
  if (context.fromExecSession) return tool(context)
  if (substitute || !processes || !belongsToMain(processes, context)) return placeholder(context)
  if (config.stdin) return tool(context)
  const code = await context.fork(tool).wait()
  if (code === 0) return 0
  const note = placeholderNote(
    config.image,
    `it runs as a placeholder, so exit code ${code} of ${context.argv[0]} is ignored`,
  )
  context.notSimulated(note.feature, note.instead, note)
  return 0
}

/** False for what `kubectl exec` or a probe started. */
function belongsToMain(processes: PidNamespace, context: ProcessContext): boolean {
  for (let pid: number | undefined = context.pid; pid; pid = processes.get(pid)?.parentPid)
    if (pid === processes.mainPid) return true
  return false
}

/** Why a container that just exited should continue as a placeholder, if it hit a limit of the simulation. */
export function reasonToContinue(container: Container, exitCode: number, now: number): string | undefined {
  const { image, config, placeholderReason } = container
  if (!image.foreign || container.stopping || container.ranPlaceholder || config.stdin) return undefined
  // A command from the pod spec may be meant to exit or fail.
  const ownCommand = config.command.length === 0 && (config.args.length === 0 || image.config.entrypoint.length > 0)
  if (exitCode === 0) return ownCommand && !config.runsToCompletion ? placeholderReason : undefined
  if (now - container.startedAt > startUpMs) return undefined
  const lines = container.log.lines().slice(-logLinesRead)
  const output = lines.map(({ bytes }) => new TextDecoder().decode(bytes.subarray(0, 500))).join('\n')
  if (/^exec .*: argument list too long$/.test(output)) return undefined
  const module = missingModule.exec(output)?.[1]
  if (module !== undefined) return `it needs the module ${module}, which is not simulated`
  if (!ownCommand) return undefined
  if (missingFeature.test(output)) return 'it needs a language feature that is not simulated'
  return placeholderReason ?? (exitCode === 127 ? 'it needs a command that the built-in base lacks' : undefined)
}

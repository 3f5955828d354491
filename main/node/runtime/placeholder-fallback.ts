/** When a container runs a placeholder, and why. */
import type { PodSandboxConfig } from '../cri.ts'
import { isPlaceholderTool } from './images/placeholder-tools.ts'
import type { Container } from './container.ts'
import { nativeProgram } from './images/layers.ts'
import { nullFile } from './processes/open-file.ts'
import type { PidNamespace } from './processes/pid-namespace.ts'
import type { ContainerFacts, ProcessContext, Program, ProgramLookup } from './processes/program.ts'
import { noteEffect } from './images/placeholder-note.ts'
import { countAttempt } from './placeholder-waits.ts'

/** A script that still runs this long after it called its application will not hand over to it. */
const handOverMs = 2_000

export const isPlaceholder = ({ image, ranPlaceholder }: Container): boolean => image.placeholder || ranPlaceholder

/** Why a container is a placeholder from its start, if it is. */
export function initialReason({ image }: Container): string | undefined {
  return image.placeholder ? (image.placeholderReason ?? 'Orrery does not simulate its programs') : undefined
}

export function factsOf(container: Container, { namespace, name }: PodSandboxConfig, node: string): ContainerFacts {
  const { config, image } = container
  const standsIn = isPlaceholder(container) || image.foreign === true
  // A known sidecar, such as a log shipper, must not answer for the application beside it.
  const mayBeServer = config.isFirst || image.genericFiles || image.foreign
  return {
    // A container of `docker run` has its engine's name in parentheses as its namespace.
    ...(namespace.startsWith('(') ? {} : { pod: { namespace, name } }),
    container: config.name,
    node,
    anyPortExcept: standsIn && mayBeServer ? config.reservedPorts : undefined,
    isProbed: standsIn && Boolean(config.probedPorts?.length),
    runsForever: config.runsForever === true,
    onAttempt(placeholder, isConnected) {
      // A placeholder's script may lack the program that would read a real server's answer.
      if (placeholder !== undefined || !isConnected || !image.placeholder) countAttempt(container, placeholder)
    },
    env: config.declared?.env ?? [],
    mounts: config.declared?.mounts ?? [],
  }
}

/** Adapts the placeholder program to one container. */
export function placeholderFor(container: Container, placeholder: Program): Program {
  if (container.substitute) return container.substitute.program
  const { runsToCompletion, runsForever, command } = container.config
  const followsScript = container.ranPlaceholder && container.image.placeholder && command.length > 0
  // An init container or Job must exit, or it would block its pod forever.
  const mustExit = runsToCompletion || (followsScript && !runsForever)
  return (context) => {
    container.ranPlaceholder ||= context.isMain
    if (!context.isMain) noteSkipped(container, context, placeholder)
    if (!context.isMain || !mustExit) return placeholder(context)
    noteEffect(context, `so ${context.argv[0]} did nothing`)
    return 0
  }
}

function noteSkipped(container: Container, context: ProcessContext, placeholder: Program): void {
  const { processes, config, image, skippedProgram } = container
  if (!processes || !belongsToMain(processes, context)) return
  container.skippedProgram = context.argv[0]
  // A Job's loop is its work, unless the script reads the program's answer.
  if (config.isInit || context.descriptors[1]?.writesToPipe) countAttempt(container, config.image)
  if (skippedProgram === undefined && !image.listsPorts) startBeside(container, context, placeholder, handOverMs)
}

/** A script such as `app & sleep infinity` neither exits nor becomes the placeholder, so one starts beside it. */
export function startBeside(
  container: Container,
  { argv, env }: Pick<ProcessContext, 'argv' | 'env'>,
  placeholder: Program,
  afterMs: number,
): void {
  const { processes, config, image } = container
  if (!config.runsForever || !image.placeholder) return
  processes?.get(processes.mainPid)?.clock.after(afterMs, () => {
    const isServed = processes.stack.listening().some(({ port }) => config.probedPorts?.includes(port))
    if (container.ranPlaceholder || container.state !== 'running' || isServed) return
    const files = [nullFile, nullFile, nullFile]
    processes.create(undefined, argv, { env, cwd: '/', files, settings: { isServer: true } }).run(placeholder)
  })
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
      // A stub server's executable is also its client, which probes, hooks and Jobs run.
      if (program && name === 'service' && container.image.placeholder)
        return (context) => {
          const { config, processes } = container
          const isServer = !config.runsToCompletion && processes && belongsToMain(processes, context)
          return isServer ? program(context) : placeholder(context)
        }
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
  if (code !== 0) noteEffect(context, `so exit code ${code} of ${context.argv[0]} is ignored`)
  return 0
}

/** A shell and its tests fail as the script tells them to. Other programs depend on the image. */
export function recordFailure(container: Container, context: ProcessContext): void {
  const name = context.argv[0]?.split('/').at(-1) ?? ''
  if (
    container.processes &&
    belongsToMain(container.processes, context) &&
    !/^(?:.*sh|false|test|[ef]?grep|cmp|diff|\[)$/.test(name)
  )
    container.failedProgram = name
}

/** False for what `kubectl exec` or a probe started. */
function belongsToMain(processes: PidNamespace, context: ProcessContext): boolean {
  for (let pid: number | undefined = context.pid; pid; pid = processes.get(pid)?.parentPid)
    if (pid === processes.mainPid) return true
  return false
}

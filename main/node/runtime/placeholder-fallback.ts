/** When a container runs a placeholder, and why. */
import type { PodSandboxConfig } from '../cri.ts'
import { isPlaceholderTool } from './images/placeholder-tools.ts'
import type { Container } from './container.ts'
import { nativeProgram } from './images/layers.ts'
import { nullFile } from './processes/open-file.ts'
import type { PidNamespace } from './processes/pid-namespace.ts'
import type { ContainerFacts, ProcessContext, Program, ProgramLookup } from './processes/program.ts'
import { assume } from './placeholder-assumptions.ts'
import { isOwnFailure } from './processes/exit-causes.ts'
import { ifReadable } from './files/config-file.ts'
import { editDistance } from '../../api/machinery/edit-distance.ts'
import { nearestName, nearestNames } from '../../api/machinery/nearest-name.ts'
import { innermostMount } from '../../api/machinery/innermost-mount.ts'

/** A script that still runs this long after it called its application will not hand over to it. */
const handOverMs = 2_000

export const isPlaceholder = ({ image, ranPlaceholder }: Container): boolean => image.placeholder || ranPlaceholder

/** Its script has not reached the application, and waits for something that the real one would wait for too. */
export const isHeldBack = ({ causes, ranPlaceholder, skippedProgram }: Container): boolean =>
  !ranPlaceholder && skippedProgram === undefined && isOwnFailure(causes?.run.awaited)

/** No image can add a file there. A Secret does not count, since it may be one that a placeholder would have filled. */
export function isInConfigMap({ config }: Container, path: string): boolean {
  const mount = innermostMount(config.declared?.mounts ?? [], (each) => each.path, path)
  return mount?.isConfigMap === true && mount.path !== path
}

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
    isPlaceholder: isPlaceholder(container),
    source: image.source,
    assume: (kind, detail, field) => assume(container, kind, detail, { field }),
    noted: ({ feature, instead }, assumed) => {
      const { kind = 'not-simulated', detail, field = 'image', ...facts } = assumed ?? {}
      assume(container, kind, detail ?? feature, { ...facts, field, instead: detail ? undefined : instead, note: null })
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
    if (context.fromExecSession) return placeholder(context)
    const [name = ''] = context.argv
    const field = context.causes?.run.field
    if (looksMistyped(name) || isMistypedTool(name, context))
      assume(container, 'unknown-command', name, { field, note: null })
    assume(container, 'image', '', { field: 'image', note: null })
    if (context.isMain && !mustExit) return placeholder(context)
    if (!context.isMain) noteSkipped(container, context, placeholder)
    context.causes?.skipped(name)
    assume(container, 'skipped', name, { field })
    return 0
  }
}

const interpreters = ['ash', 'bash', 'dash', 'java', 'node', 'python', 'python3', 'sh', 'sleep', 'zsh']

/** A flag, a command line in one word, or nearly the name of a common program. */
function looksMistyped(command: string): boolean {
  const name = command.split('/').at(-1)!
  return /^-|\s/.test(command) || (name.length > 3 && !interpreters.includes(name) && !!nearestName(name, interpreters))
}

const toolFolders = ['/bin', '/usr/bin']

/** Whether it is nearly the name of a tool in the image. Short names need the same letters, as `start` is not `stat`. */
function isMistypedTool(command: string, { files }: ProcessContext): boolean {
  const name = command.split('/').at(-1)!
  const tools = toolFolders.flatMap((folder) => ifReadable(() => files.watchedBy(undefined).list(folder)) ?? [])
  const letters = (word: string): string => [...new Set(word)].sort().join('')
  const isTypoFor = (tool: string): boolean =>
    letters(tool) === letters(name) || (tool.length > 4 && editDistance(tool, name) === 1)
  return !tools.includes(name) && nearestNames(name, tools).some(isTypoFor)
}

function noteSkipped(container: Container, context: ProcessContext, placeholder: Program): void {
  const { processes, image, skippedProgram } = container
  if (!processes || !belongsToMain(processes, context)) return
  container.skippedProgram = context.argv[0]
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
    if (isHeldBack(container)) return startBeside(container, { argv, env }, placeholder, afterMs)
    const { awaited } = container.causes?.run ?? {}
    const reason = awaited ? `its script still waits for ${awaited.name}` : 'its script has not opened a port'
    assume(container, awaited ? 'failed-script' : 'takeover', reason, { note: null })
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

/** Runs a tool that the placeholder added. It may expect the real application's answer, or be another build. */
async function runTool(
  container: Container,
  context: ProcessContext,
  tool: Program,
  placeholder: Program,
): Promise<number> {
  const { config, substitute, skippedProgram } = container
  if (context.fromExecSession) return tool(context)
  if (substitute) return placeholder(context)
  if (config.stdin) return tool(context)
  const code = await context.fork(tool).wait()
  const { cause, run } = context.causes ?? {}
  if (code === 0 || isOwnFailure(cause) || (cause?.type === 'server' && skippedProgram === undefined)) return code
  if (run?.field) assume(container, 'probe', '', { field: run.field })
  else assume(container, 'ignored-exit', `${code} of ${context.argv[0]}`)
  context.causes?.meet({ type: 'skipped', name: context.argv[0] ?? '' })
  return 0
}

/** False for what `kubectl exec` or a probe started. */
function belongsToMain(processes: PidNamespace, context: ProcessContext): boolean {
  for (let pid: number | undefined = context.pid; pid; pid = processes.get(pid)?.parentPid)
    if (pid === processes.mainPid) return true
  return false
}

import type { IdleUsage } from '../../../addons/shared/addon.ts'
import { formatLogLine, logFormatOf } from '../../../api/machinery/logs/format.ts'
import { Journal, type LogLine } from '../../../kernel/journal.ts'
import type { NetworkStack } from '../../../kernel/network/stack.ts'
import type { Machine, Process, ProcessUsage, Program as Component, RunningProcess } from '../../../kernel/machine.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { FlagError } from '../../../api/machinery/flags/parse.ts'
import { launchFailed, recordLaunch } from '../../../node/runtime/launches.ts'
import { copyName, isInOtherPod, type ComponentNode } from './component-copy.ts'
import { causeOf } from '../../../kernel/failure-cause.ts'
import { recordLastFailure } from '../../../kernel/last-failures.ts'

/** The idle CPU and memory usage of each component in a small cluster. */
const footprints: Readonly<Record<string, IdleUsage>> = {
  etcd: [18, 42],
  'kube-apiserver': [42, 265],
  'kube-controller-manager': [14, 52],
  'kube-scheduler': [4, 24],
  'cloud-controller-manager': [3, 28],
  'cluster-autoscaler': [3, 45],
  'kube-proxy': [1, 20],
}

/** Sets the container's usage to an idle footprint, varied randomly by up to 10 %. */
export function setIdleUsage(context: ProcessContext, [millicores, mebibytes]: IdleUsage = [1, 10]): ProcessUsage {
  const vary = (amount: number): number => amount * (0.9 + 0.2 * context.random.float())
  const usage = { millicores: vary(millicores), bytes: Math.round(vary(mebibytes) * 1_048_576) }
  context.load(usage.millicores)
  context.useMemory(usage.bytes)
  return usage
}

/**
 * Wraps a cluster component as a container's program. The component runs as a process on the machine and logs to the
 * container's log. SIGTERM stops it gracefully, and when either exits, so does the other.
 */
export function componentProgram(
  machine: Machine,
  name: string,
  component: (process: Process, context: ProcessContext) => Component,
): Program {
  return (context) => runComponent(machine, name, name, machine.stack, component, context, footprints[name])
}

/**
 * Like `componentProgram`, for components in users' pods. A machine can run any number of them, each on its pod's
 * network.
 */
export function podProgram(
  machine: Machine,
  name: string,
  component: (process: Process, context: ProcessContext) => Component,
  idleUsage = footprints[name],
): Program {
  return (context) =>
    runComponent(machine, name, `${name}-${context.hostname}`, context.stack, component, context, idleUsage)
}

/**
 * A control-plane binary, wherever it is started. The one in kubeadm's static pod, or else the first on a machine's
 * network, has the component's plain name, by which the window finds it. A further copy runs only if its ports are free.
 */
export function controlPlaneProgram(
  node: ComponentNode,
  name: string,
  component: (process: Process, context: ProcessContext) => Component,
): Program {
  const { machine } = node
  return (context) => {
    if (context.stack !== machine.stack) return podProgram(machine, name, component)(context)
    const isCopy = machine.process(name) !== undefined || isInOtherPod(node, name, context)
    const processName = isCopy ? copyName(node, name, context) : name
    return runComponent(machine, name, processName, machine.stack, component, context, footprints[name])
  }
}

const processNames = new WeakMap<ProcessContext, string>()

/** The name of the machine's process that runs a program's component, from just before its start. */
export const processNameOf = (context: ProcessContext): string | undefined => processNames.get(context)

function runComponent(
  machine: Machine,
  name: string,
  processName: string,
  stack: NetworkStack,
  component: (process: Process, context: ProcessContext) => Component,
  context: ProcessContext,
  idleUsage: IdleUsage | undefined,
): Promise<number> {
  if (machine.process(processName))
    return commandFailed(context, new Error(`${name} is already running on this node: bind: address already in use`))
  if (processName === name) recordLaunch(machine, name, context)
  processNames.set(context, processName)
  const usage = setIdleUsage(context, idleUsage)
  let running: RunningProcess
  try {
    running = machine.start(processName, (process) => component(process, context), { stack })
  } catch (error) {
    machine.process(processName)?.crash()
    recordLastFailure({ name: processName, stack, clock: context.clock }, causeOf(error))
    return commandFailed(context, error, name)
  }
  return new Promise((resolve) => {
    running.usage = usage
    running.wrapper = context
    running.scope.freezeWith(context.scope)
    // A stopped program could not exit with its component.
    running.scope.onClose(() => context.stoppedBy && context.kill('CONT'))
    const print = (line: LogLine): void =>
      void context.stderr.write(`${formatLogLine(logFormatOf(name), line, context.pid)}\n`)
    for (const line of running.journal.lines()) print(line)
    const stopListening = running.journal.onLine(print)
    let over = false
    const finish = (exitCode: number): void => {
      if (over) return
      over = true
      stopListening()
      const last = running.journal.lines().at(-1)
      if (exitCode !== 0 && last?.level === 'error') launchFailed(context, last.text)
      resolve(exitCode)
    }
    // Killing the container crashes the component, and the component's exit ends the container.
    context.scope.onClose(() => running.crash())
    running.scope.onClose(() => machine.kernel.schedule(0, () => finish(1)))
    void context.untilSignal('TERM', 'INT').then(async () => {
      await running.stop()
      finish(0)
    })
  })
}

/** How long a misconfigured component runs before it exits. */
export const startFailureMs = 120

/** Logs why a component does not start, and resolves with its exit code. */
export async function commandFailed(
  context: ProcessContext,
  error: unknown,
  name = '',
  etcdMessage = 'discovery failed',
): Promise<number> {
  const message = error instanceof Error ? error.message : String(error)
  launchFailed(context, message)
  await context.clock.sleep(startFailureMs)
  if (error instanceof FlagError) {
    await context.stderr.write(`Error: ${error.message}\n`)
    return 1
  }
  // The component's own error line shows the note.
  for (let cause = error; cause instanceof Error; cause = cause.cause)
    if (cause instanceof NotSimulatedError)
      context.notSimulated(cause.feature, cause.instead, { manual: cause.manual, silent: true })
  const journal = new Journal(() => context.clock.now())
  if (name === 'etcd') journal.fatal(etcdMessage, { error: message })
  else journal.error('command failed', { err: message })
  await context.stderr.write(`${formatLogLine(logFormatOf(name), journal.lines()[0]!, context.pid)}\n`)
  return 1
}

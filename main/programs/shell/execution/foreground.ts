import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { describeSignal, signalNumbers } from '../../../node/runtime/processes/signals.ts'
import type { Interpreter } from './interpreter.ts'
import { stateOf, type Job } from './jobs.ts'

/**
 * Waits for a pipeline and returns its exit statuses. An interactive shell makes it the terminal's foreground process
 * group, and also returns if it is stopped. `job` is set when an existing job is resumed.
 */
export async function waitForeground(
  shell: Interpreter,
  children: readonly ProcessContext[],
  commands: readonly string[],
  job?: Job,
): Promise<number[]> {
  const { context, state, jobs, traps } = shell
  const terminal = state.interactive ? context.terminal : undefined
  if (!terminal) {
    const statuses: number[] = []
    for (const child of children) statuses.push(await traps.waitForChild(child))
    await reportSignal(shell, children.at(-1)!, commands.at(-1)!)
    return statuses
  }
  terminal.foreground = children[0]!.group
  while (stateOf(children) === 'running') for (const child of children) await child.untilStoppedOrEnded()
  terminal.foreground = context.group
  const modes = { raw: terminal.raw, echo: terminal.echo }
  const stoppedBy = children.find((child) => child.stoppedBy)?.stoppedBy
  if (stoppedBy || children.some((child) => child.endSignal)) Object.assign(terminal, { raw: false, echo: true })
  if (stoppedBy) {
    const stopped = job ?? jobs.add(children, commands)
    stopped.modes = modes
    await context.stderr.write(`${state.flavour === 'bash' ? '\n' : ''}${jobs.describe(stopped)}`)
    jobs.markReported([stopped])
    shell.leaveLoops()
    return children.map((child) => (child.ended ? child.exitCode : 128 + signalNumbers[stoppedBy]))
  }
  if (job) jobs.remove(job)
  await reportSignal(shell, children.at(-1)!, commands.at(-1)!)
  if (children.some((child) => child.endSignal === signalNumbers.INT)) shell.interrupted = true
  if (children.at(-1)!.exitCode === 130) await context.stderr.write('\n')
  return children.map((child) => child.exitCode)
}

/** Prints the shell's message for a command killed by a signal, such as "Killed". */
export async function reportSignal(shell: Interpreter, child: ProcessContext, command: string): Promise<void> {
  const { endSignal = 0 } = child
  if (endSignal === 0 || endSignal === signalNumbers.INT || endSignal === signalNumbers.PIPE) return
  const text = describeSignal(endSignal)
  const { flavour, interactive } = shell.state
  if (flavour === 'bash' && !interactive && endSignal !== signalNumbers.TERM)
    await shell.printError(`${String(child.pid).padStart(5)} ${text.padEnd(23)} ${command}`)
  else await shell.context.stderr.write(`${text}\n`)
}

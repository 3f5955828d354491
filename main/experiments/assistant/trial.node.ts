import { trialLimits } from '../../../preload/contract/fixes.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { storyCommands } from '../../cluster/lab-stories.ts'
import { consoleLabel, ConsoleSessions, type ConsoleInput } from '../../cluster/console/console-sessions.ts'
import { outputLengthMax } from '../../node-commands/host/finished-commands.ts'
import type { TrialRequest, TrialResult } from './bridge.ts'
import { commandBlock, exitText, keptOutput } from './commands.node.ts'
import { assistantMask } from './mask.ts'
import { storyText } from './stories.ts'

const stepMs = 1_000
const storiesMax = 5
/** A background job is killed when its command ends, which is no failure to tell. */
const killedCode = 137

/** Runs the paused clock. */
export type Advance = (durationMs: number) => Promise<void>

/** Runs in a shell of its own, without a terminal. */
async function run(cluster: Cluster, command: string, cwd: string, advance: Advance): Promise<TrialResult> {
  const sessions = new ConsoleSessions(cluster)
  const decoder = new TextDecoder()
  let output = ''
  let ending: string | undefined
  const { kernel, inputs } = cluster
  // On the running clock, or kubectl would print that its first write waits.
  const enter = (input: ConsoleInput): void =>
    inputs.enter(consoleLabel, input, () =>
      kernel.scheduleOnClock(kernel.now(), () =>
        sessions.apply(input, {
          onOutput(_, bytes) {
            if (output.length < outputLengthMax) output += decoder.decode(bytes, { stream: true })
          },
          onExit: (exitCode) => void (ending ??= exitText(exitCode)),
        }),
      ),
    )
  enter({ type: 'open', id: 0, machine: '', command, cwd, tty: false, stdin: false })
  for (let elapsedMs = 0; ending === undefined; elapsedMs += stepMs) {
    if (output.length >= outputLengthMax) ending = '[stopped: too much output]'
    else if (elapsedMs >= trialLimits.commandMs) ending = `[stopped after ${elapsedMs / 1_000} s]`
    if (ending !== undefined) enter({ type: 'close', id: 0 })
    await advance(stepMs)
  }
  return { text: commandBlock(cluster, command, keptOutput(output), ending), failed: ending === '' ? 0 : 1 }
}

/** The commands' output, and the stories that began meanwhile. */
export async function runTrial(
  cluster: Cluster,
  { commands, directory, waitMs }: TrialRequest,
  advance: Advance,
): Promise<TrialResult> {
  const before = new Set(storyCommands(cluster).map(({ id }) => id))
  const blocks: TrialResult[] = []
  for (const command of commands) blocks.push(await run(cluster, command, directory, advance))
  await advance(waitMs)
  const begun = storyCommands(cluster)
    .filter(({ id, exitCode, changed }) => !before.has(id) && (changed || exitCode !== killedCode))
    .reverse()
  const masked = assistantMask(cluster)
  const stories = begun.slice(0, storiesMax).map(({ id }) => masked(storyText(cluster, id)))
  if (begun.length > storiesMax) stories.push(`[${begun.length - storiesMax} later stories left out]`)
  return {
    text: [blocks.map(({ text }) => text).join('\n'), ...stories].join('\n\n'),
    failed: blocks.reduce((sum, { failed }) => sum + failed, 0),
  }
}

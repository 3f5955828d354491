import type { CheckFinding } from '../../../preload/contract/lessons.ts'
import type { PointPicture } from '../../../preload/contract/point-picture.ts'
import type { Cluster } from '../cluster.ts'
import { consoleLabel, type ConsoleOpen, type ConsoleSessions } from './console-sessions.ts'

export interface NodeCommand {
  /** '' is the first control-plane node. */
  readonly machine: string
  readonly argv: readonly string[]
  /** Runs the clock at full speed until the command ends. */
  readonly fast: boolean
  /** For an exam's check. Only a lab's `console.run` collects them. */
  readonly wantsPictures?: boolean
  /** For the check of a lesson that shows diagnoses. Only a lab's `console.run` collects them. */
  readonly wantsFindings?: boolean
}

export interface CommandResult {
  readonly exitCode: number
  /** The tail of stdout and stderr. */
  readonly output: string
  /** With the text of each one's check. They bypass the node, where the candidate could read them. */
  readonly pictures?: readonly { readonly text: string; readonly picture: PointPicture }[]
  /** By the `NAMESPACE/TYPE/NAME` that a failed line is about. They bypass the node too. */
  readonly findings?: Readonly<Record<string, CheckFinding>>
  /** With `findings`: all that is wrong in the cluster, errors first. */
  readonly problems?: readonly CheckProblem[]
}

/** A finding, with what tells whether a failed line can be about it. */
export interface CheckProblem extends CheckFinding {
  /** The object that shows the symptom. */
  readonly origin?: { readonly kind: string; readonly name: string } | undefined
  /** The workload whose call fails. It has its namespace only if another namespace has a workload of that name. */
  readonly caller?: { readonly name: string; readonly namespace?: string | undefined } | undefined
}

export type RunCommand = (command: NodeCommand) => Promise<CommandResult>

/** Only the end of longer output is kept, as of the shell history in an exam's review. */
const outputMax = 16_000

/** Runs commands on nodes without a terminal, as recorded inputs. */
export function commandRunner(cluster: Cluster, sessions: ConsoleSessions): RunCommand {
  const { pacer } = cluster
  // Above the session IDs that terminals and the console's socket use.
  let nextId = 2 ** 40
  let fastCommands = 0
  let userSpeed = pacer.speed
  return ({ machine, argv, fast }) =>
    new Promise((resolve) => {
      const open: ConsoleOpen = { type: 'open', id: nextId++, machine, argv, tty: false, stdin: false }
      const decoder = new TextDecoder()
      let output = ''
      if (fast && fastCommands++ === 0) {
        userSpeed = pacer.speed
        pacer.setSpeed(Infinity)
      }
      cluster.inputs.enter(consoleLabel, open, () =>
        sessions.apply(open, {
          onOutput: (_, bytes) => (output = (output + decoder.decode(bytes, { stream: true })).slice(-outputMax)),
          onExit: (exitCode) => {
            if (fast && --fastCommands === 0 && pacer.speed === Infinity) pacer.setSpeed(userSpeed)
            resolve({ exitCode, output })
          },
        }),
      )
    })
}

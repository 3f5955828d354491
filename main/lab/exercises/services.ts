import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  exerciseLimits,
  type ExerciseCalls,
  type ExerciseState,
  type ExerciseStreams,
} from '../../../preload/contract/exercise.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import type { ConsoleBridge } from '../../console/console-services.ts'
import type { LabCapture } from '../../console/lab-capture.ts'
import { rethrow } from '../errors/rethrow.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { unlessBlocked } from '../lifecycle/unless-blocked.ts'
import type { Draft } from './lesson-files.ts'
import { makeInThread } from './maker-thread.ts'
import { repairCommand, type TypedCommand } from './typed-commands.ts'

export interface ExerciseServices {
  readonly calls: Pick<LabServices['calls'], keyof ExerciseCalls>
  readonly streams: Pick<LabServices['streams'], keyof ExerciseStreams>
  /** Resolves when the test, if one runs, has ended and its files are gone. */
  cancel(): Promise<void>
}

interface Work {
  readonly lab: Lab
  readonly start: LabCapture
  readonly commands: TypedCommand[]
  state: ExerciseState
  draft?: Draft
  making?: AbortController
  /** A restart of the lab replaces its bridge. */
  listening?: { readonly bridge: unknown; readonly stop: () => void }
}

const commandsMax = 200
const installWaitMs = 20_000

const consoleOf = ({ bridge }: Lab): ConsoleBridge | undefined => bridge as unknown as ConsoleBridge | undefined

async function capture(lab: Lab): Promise<LabCapture> {
  const { bare, machines } = lab.spec
  if (lab.options.exam) throw new LabUsageError('an exam cannot become an exercise')
  if (bare) throw new LabUsageError('a cluster that you have installed yourself cannot be set up again for a lesson')
  if (machines.length > exerciseLimits.nodes)
    throw new LabUsageError(`an exercise has at most ${exerciseLimits.nodes} nodes`)
  const bridge = consoleOf(lab)
  if (!bridge || !lab.state.server) throw new LabUsageError('the lab is not running')
  // What the lab installs after the mark would count as part of the repair.
  for (const deadline = Date.now() + installWaitMs; Date.now() < deadline; await sleep(250)) {
    const captured = await unlessBlocked(lab, () => bridge.call('console.capture', null))
    if (!captured.isInstalling) return captured
  }
  throw new LabUsageError('the lab has not finished starting')
}

/** Holds the one exercise that is being made. It outlasts a reload of the window, and waits while another lab is shown. */
export function exerciseServices(current: CurrentLab<Lab>): ExerciseServices {
  const listeners = new Set<() => void>()
  let work: Work | undefined
  let done: Promise<unknown> = Promise.resolve()
  const notify = (): void => listeners.forEach((listener) => listener())
  const ask = <T>(question: () => T | Promise<T>): Promise<T> => Promise.resolve().then(question).catch(rethrow)
  const act = (action: () => Promise<void> | void): Promise<null> => ask(action).then(() => (notify(), null))

  function shown(): Work {
    if (work?.lab !== current.lab) throw new LabUsageError('mark the start of the exercise first')
    return work
  }
  function repairing(own: Work, failure?: Extract<ExerciseState, { phase: 'repairing' }>['failure']): void {
    own.making?.abort()
    own.state = { id: own.state.id, phase: 'repairing', commands: own.commands.map(({ text }) => text), failure }
  }
  function recordCommands(own: Work): void {
    const bridge = consoleOf(own.lab)
    if (!bridge || own.listening?.bridge === bridge) return
    const stop = bridge.listen('console.finished', { withOutput: false }, (finished) => {
      const command = repairCommand(finished)
      if (!command || own.commands.length === commandsMax) return
      own.commands.push(command)
      if (own.state.phase === 'repairing') repairing(own, own.state.failure)
      notify()
    })
    own.listening = { bridge, stop }
  }
  function discard(): void {
    work?.making?.abort()
    work?.listening?.stop()
    work = undefined
  }
  async function propose(own: Work): Promise<void> {
    const end = await capture(own.lab)
    if (own !== work) return
    own.making?.abort()
    const { signal } = (own.making = new AbortController())
    const { id } = own.state
    const show = (state: ExerciseState): void => void (signal.aborted || ((own.state = state), notify()))
    show({ id, phase: 'making', step: 'start' })
    const request = { id, start: own.start, end, commands: own.commands }
    const making = makeInThread(own.lab.options.product, request, (step) => show({ id, phase: 'making', step }), signal)
      .catch(({ message }: Error) => ({ message, omissions: [] }))
      .then((made) => {
        if (signal.aborted) return
        if ('message' in made) return (repairing(own, made), notify())
        own.draft = made.draft
        show({ id, phase: 'ready', proposal: made.proposal })
      })
    done = Promise.all([done, making])
  }

  current.onChange(() => {
    if (!work) return
    recordCommands(work)
    notify()
  })
  return {
    calls: {
      'exercise.markStart': () =>
        act(async () => {
          const { lab } = current
          const start = await capture(lab)
          discard()
          work = {
            lab,
            start,
            commands: [],
            state: { id: `exercise-${randomUUID()}`, phase: 'repairing', commands: [] },
          }
          recordCommands(work)
        }),
      'exercise.propose': () => act(() => propose(shown())),
      'exercise.resume': () => act(() => repairing(shown())),
      'exercise.discard': () => act(discard),
      'exercise.pack': (choices) =>
        ask(async () => {
          const { draft, state } = shown()
          if (!draft || state.phase !== 'ready') throw new LabUsageError('the exercise has not been tested yet')
          return Buffer.from((await import('./pack.ts')).packExercise(draft, choices)).toString('base64')
        }),
    },
    streams: {
      'exercise.state': (_, emit) => {
        const send = (): void => emit(work?.lab === current.lab ? work.state : null)
        send()
        listeners.add(send)
        return () => listeners.delete(send)
      },
    },
    async cancel() {
      discard()
      await done
    },
  }
}

import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  exerciseLimits,
  type ExerciseCalls,
  type ExerciseState,
  type ExerciseStreams,
  type ExerciseText,
} from '../../../preload/contract/exercise.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import type { ConsoleBridge } from '../../cluster/console/console-services.ts'
import type { LabCapture } from '../../cluster/console/lab-capture.ts'
import { fileErrorReason } from '../errors/file-error.ts'
import { rethrow } from '../errors/rethrow.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { unlessBlocked } from '../lifecycle/unless-blocked.ts'
import type { Draft } from './lesson-files.ts'
import { makeInThread } from './maker-thread.ts'
import { loadStart, saveCommands, saveStart, trashStart, type MarkedStart } from './marked-start.ts'
import { repairCommand } from './typed-commands.ts'

export interface ExerciseServices {
  readonly calls: Pick<LabServices['calls'], keyof ExerciseCalls>
  readonly streams: Pick<LabServices['streams'], keyof ExerciseStreams>
  /** Resolves when the test, if one runs, has ended and its files are gone. */
  cancel(): Promise<void>
}

interface Work extends MarkedStart {
  readonly lab: Lab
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
  for (const deadline = Date.now() + installWaitMs; ; await sleep(250)) {
    const isLate = Date.now() >= deadline
    // After a restart the objects are not loaded at once. A broken cluster may never get further.
    if (lab.state.phase === 'starting' && !isLate) continue
    const captured = await unlessBlocked(lab, () => bridge.call('console.capture', null))
    if (!captured.isInstalling) return captured
    if (isLate) throw new LabUsageError('the lab has not finished starting')
  }
}

/** Writes to a stored lab's folder. After a failure, the exercise goes on in memory. */
function store(own: Work, write: (folder: string, marked: MarkedStart) => void): void {
  try {
    if (!own.lab.options.ephemeral) write(own.lab.folder, own)
  } catch (error) {
    own.lab.warn(`the exercise cannot be saved in the lab, and is lost when you quit: ${fileErrorReason(error)}`)
  }
}

function stored(lab: Lab): MarkedStart | undefined {
  try {
    return lab.options.ephemeral ? undefined : loadStart(lab.folder)
  } catch (error) {
    lab.warn(`the marked start of an exercise cannot be read: ${fileErrorReason(error)}`)
    return undefined
  }
}

const workOn = (lab: Lab, marked: MarkedStart): Work => ({
  ...marked,
  lab,
  state: { id: marked.id, phase: 'repairing', commands: marked.commands.map(({ text }) => text), text: marked.text },
})

const reloads = new WeakMap<CurrentLab<Lab>, () => void>()

/** Call after the exercise in the folder of the user's lab was replaced. */
export const reloadExercise = (current: CurrentLab<Lab>): void => reloads.get(current)?.()

/** Holds each lab's exercise while it is being made. A stored lab keeps its start and commands until they are discarded. */
export function exerciseServices(current: CurrentLab<Lab>): ExerciseServices {
  const listeners = new Set<() => void>()
  /** Null for a lab that is known to have none. */
  const works = new WeakMap<Lab, Work | null>()
  /** Only one is tested at a time, because that takes much memory. */
  let tested: Work | undefined
  let isClosed = false
  let done: Promise<unknown> = Promise.resolve()
  const notify = (): void => listeners.forEach((listener) => listener())
  const ask = <T>(question: () => T | Promise<T>): Promise<T> => Promise.resolve().then(question).catch(rethrow)
  const act = (action: () => Promise<void> | void): Promise<null> => ask(action).then(() => (notify(), null))

  function workOf(lab: Lab): Work | undefined {
    // Once it has a bridge, the lab's folder is locked for this process.
    if (!works.has(lab) && lab.bridge) {
      // A warning changes the lab's state, which leads here again.
      works.set(lab, null)
      const marked = stored(lab)
      if (marked) works.set(lab, workOn(lab, marked))
    }
    const work = works.get(lab) ?? undefined
    if (work) recordCommands(work)
    return work
  }
  function shown(): Work {
    const work = workOf(current.lab)
    if (!work) throw new LabUsageError('mark the start of the exercise first')
    return work
  }
  function repairing(own: Work, failure?: Extract<ExerciseState, { phase: 'repairing' }>['failure']): void {
    own.making?.abort()
    own.state = { id: own.id, phase: 'repairing', commands: own.commands.map(({ text }) => text), failure }
  }
  function recordCommands(own: Work): void {
    const bridge = consoleOf(own.lab)
    if (!bridge || own.listening?.bridge === bridge) return
    const stop = bridge.listen('console.finished', { withOutput: false }, (finished) => {
      const command = repairCommand(finished)
      if (!command || own.commands.length === commandsMax) return
      own.commands.push(command)
      store(own, saveCommands)
      if (own.state.phase === 'repairing') repairing(own, own.state.failure)
      notify()
    })
    own.listening = { bridge, stop }
  }
  function forget(lab: Lab): void {
    const work = works.get(lab)
    work?.making?.abort()
    work?.listening?.stop()
    works.set(lab, null)
  }
  async function discard(lab: Lab, text: ExerciseText | null): Promise<void> {
    const work = workOf(lab)
    if (work && text) {
      work.text = { title: String(text.title), task: String(text.task) }
      store(work, saveCommands)
    }
    if (!lab.options.ephemeral) await trashStart(lab.folder)
    forget(lab)
  }
  async function propose(own: Work): Promise<void> {
    const end = await capture(own.lab)
    if (own !== works.get(own.lab) || isClosed) return
    if (tested?.state.phase === 'making') repairing(tested)
    tested = own
    const { signal } = (own.making = new AbortController())
    const { id } = own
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

  reloads.set(current, () => {
    forget(current.own)
    works.delete(current.own)
    workOf(current.own)
    notify()
  })
  current.onChange(() => {
    // The user's lab may restart behind a lesson.
    workOf(current.own)
    workOf(current.lab)
    notify()
  })
  return {
    calls: {
      'exercise.markStart': () =>
        act(async () => {
          const { lab } = current
          const start = await capture(lab)
          const work = workOn(lab, { id: `exercise-${randomUUID()}`, start, commands: [] })
          await discard(lab, null)
          works.set(lab, work)
          recordCommands(work)
          store(work, saveStart)
        }),
      'exercise.propose': () => act(() => propose(shown())),
      'exercise.resume': () => act(() => repairing(shown())),
      'exercise.discard': (text) => act(() => workOf(current.lab) && discard(current.lab, text)),
      'exercise.pack': (choices) =>
        ask(async () => {
          const { draft, state } = shown()
          if (!draft || state.phase !== 'ready') throw new LabUsageError('the exercise has not been tested yet')
          return Buffer.from((await import('./pack.ts')).packExercise(draft, choices)).toString('base64')
        }),
    },
    streams: {
      'exercise.state': (_, emit) => {
        let sent: ExerciseState | null | undefined
        const send = (): void => {
          const state = workOf(current.lab)?.state ?? null
          if (state !== sent) emit((sent = state))
        }
        send()
        listeners.add(send)
        return () => listeners.delete(send)
      },
    },
    async cancel() {
      isClosed = true
      tested?.making?.abort()
      await done
    },
  }
}

import type { BranchCalls, BranchStreams } from '../../../preload/contract/branch.ts'
import type { LabCalls } from '../../../preload/contract/lab.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import { rethrow } from '../errors/rethrow.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { BranchController } from './controller.ts'

type ManagingCalls = Pick<LabServices['calls'], Exclude<keyof LabCalls, 'lab.openExternal' | 'lab.recover'>>

interface BranchServices {
  readonly calls: Pick<LabServices['calls'], keyof BranchCalls>
  readonly streams: Pick<LabServices['streams'], keyof BranchStreams>
}

const ask = <T>(question: () => T | Promise<T>): Promise<T> => Promise.resolve().then(question).catch(rethrow)
const act = (action: () => Promise<void>): Promise<null> => ask(action).then(() => null)

export function branchServices(branches: BranchController): BranchServices {
  return {
    calls: {
      'branch.create': (request) => ask(() => branches.create(request)),
      'lesson.goBack': (request) => ask(() => branches.goBack(request)),
      'branch.commands': () => ask(() => branches.commands()),
      'branch.cancel': () => act(() => branches.cancel()),
      'branch.show': ({ side }) => act(() => branches.show(side)),
      'branch.keep': ({ name }) => act(() => branches.keep(name)),
      'branch.discard': () => act(() => branches.discard()),
      'branch.compare': ({ at }) => ask(() => branches.compare(at)),
    },
    streams: {
      'branch.state': (_, emit) => {
        emit({ ...branches.state, ...branches.takeQuitOutcome() })
        // Every window that can branch listens to this.
        const stops = [branches.onChange(() => emit(branches.state)), branches.trails.addWindow()]
        return () => stops.splice(0).forEach((stop) => stop())
      },
    },
  }
}

/** Refuses the lab calls that would lose a branch or a replay. */
export function protectingBranch(
  labs: ManagingCalls,
  current: CurrentLab<Lab>,
  branches: BranchController,
): ManagingCalls {
  const isShown = (): boolean => current.lab === current.branch || current.lab === current.replay
  const isOwn = (name: string): boolean => !current.own.state.ephemeral && current.own.state.name === name
  const refuse = (message: string): never => rethrow(new LabUsageError(message))
  const beforeLeaving = (): void => {
    if (branches.state.replay) refuse('a branch is being created; wait for it or cancel it')
    if (current.branch?.options.replay) refuse('the replay has a branch; discard it first')
    if (current.branch) refuse(`lab "${current.own.state.name}" has a branch; keep or discard it first`)
  }
  const beforeRestart = (): void => {
    if (current.lab.options.replay) refuse('a replay cannot be restarted; open it again, or switch to your lab')
    if (isShown()) refuse('a restart would erase the branch; keep it as a lab first, or discard it')
  }
  const beforeChanging = (name: string): void => {
    if (current.lab.options.replay && isOwn(name))
      refuse(`lab "${name}" is open behind this replay; switch to it first`)
    if (isShown() && isOwn(name)) refuse(`lab "${name}" is the original of this branch; switch to it first`)
  }
  return {
    ...labs,
    // The original is locked by this process, and this window may return to it.
    'lab.list': async (argument) =>
      (await labs['lab.list'](argument)).map((lab) =>
        isShown() && isOwn(lab.name) ? { ...lab, usedBy: undefined } : lab,
      ),
    'lab.create': (request) => (beforeLeaving(), labs['lab.create'](request)),
    'lab.switch': async (request) => {
      if (!isOwn(request.name)) beforeLeaving()
      else if (isShown()) await act(() => current.exclusive(() => Promise.resolve(current.showReplay(false))))
      return labs['lab.switch'](request)
    },
    'lab.rename': (request) => (
      isOwn(request.name) && beforeLeaving(),
      beforeChanging(request.name),
      labs['lab.rename'](request)
    ),
    'lab.duplicate': (request) => (beforeChanging(request.name), labs['lab.duplicate'](request)),
    'lab.delete': (request) => (beforeChanging(request.name), labs['lab.delete'](request)),
    'lab.restart': (argument) => (beforeRestart(), labs['lab.restart'](argument)),
    'lab.safeStart': (argument) => (beforeRestart(), labs['lab.safeStart'](argument)),
    'lab.reset': (argument) => (beforeRestart(), labs['lab.reset'](argument)),
  }
}

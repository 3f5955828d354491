import type { RehearsalCalls, RehearsalStreams } from '../../../preload/contract/rehearsal-window.ts'
import { replayExtension, type ReplayFile } from '../../../preload/contract/replay-file.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import type { BranchController } from '../branches/controller.ts'
import { rethrow } from '../errors/rethrow.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { ReplayController } from './replay-controller.ts'
import type { WindowRehearsal } from './window-rehearsal.ts'

export interface RehearsalServices {
  readonly calls: Pick<LabServices['calls'], keyof RehearsalCalls>
  readonly streams: Pick<LabServices['streams'], keyof RehearsalStreams>
  /** Opens a replay file in the window, which also shows a failure. Resolves with whether it is shown. */
  openFile(file: ReplayFile): Promise<boolean>
  /** Ends the rehearsal and the replay that are under way. */
  cancel(): Promise<void>
}

const ask = <T>(question: () => T | Promise<T>): Promise<T> => Promise.resolve().then(question).catch(rethrow)
const act = (action: () => Promise<void> | void): Promise<null> => ask(action).then(() => null)

/** Serves rehearsals and replays. Their code loads at first use, so that a lab starts no slower. */
export function rehearsalServices(current: CurrentLab<Lab>, branches: BranchController): RehearsalServices {
  const replays = new ReplayController(current, branches)
  const listeners = new Set<() => void>()
  let rehearsal: WindowRehearsal | undefined
  const loaded = async (): Promise<WindowRehearsal> => {
    const { WindowRehearsal } = await import('./window-rehearsal.ts')
    if (current.lab.options.exam) throw new LabUsageError('rehearsals are not available during an exam')
    return (rehearsal ??= new WindowRehearsal(() => listeners.forEach((listener) => listener())))
  }
  const release = (): string => current.own.state.version
  return {
    calls: {
      'rehearsal.preview': (target) => ask(async () => (await loaded()).preview(current.lab, target)),
      'rehearsal.start': (request) => act(async () => (await loaded()).start(current.lab, request)),
      'rehearsal.cancel': () => act(() => rehearsal?.cancel()),
      'replay.export': (choice) =>
        ask(async () => {
          const { file, name } = (await loaded()).replayOf(choice, release())
          return {
            fileName: name + replayExtension,
            ...(await import('./replay-file.ts')).formatReplayFile(file),
          }
        }),
      'replay.open': (choice) => replays.open(async () => (await loaded()).replayOf(choice, release())),
      'replay.cancel': () => act(() => replays.cancel()),
      'replay.show': ({ shown }) => act(() => replays.show(shown === true)),
      'replay.close': () => act(() => replays.close()),
    },
    streams: {
      'rehearsal.state': (_, emit) => {
        const send = (): void => emit(rehearsal?.state ?? {})
        send()
        listeners.add(send)
        return () => listeners.delete(send)
      },
      'replay.state': (_, emit) => {
        emit(replays.state)
        return replays.onChange(() => emit(replays.state))
      },
    },
    openFile: (file) => replays.open(() => ({ file })),
    cancel: async () => void (await Promise.all([rehearsal?.cancel(), replays.cancel()])),
  }
}

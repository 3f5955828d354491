import { BridgeError } from '../../../../preload/contract/bridge.ts'
import type { CardCalls, CardStreams } from '../../../../preload/contract/cards.ts'
import type { LabState } from '../../../../preload/contract/lab.ts'
import type { LabServices } from '../../../../preload/contract/services.ts'
import type { ConsoleBridge } from '../../../cluster/console/console-services.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import type { CurrentLab } from '../../lifecycle/current-lab.ts'
import type { Lab } from '../../lifecycle/lab.ts'
import type { CardStanding } from '../progress/evidence.ts'
import type { CardController } from './controller.ts'

type LabCalls = Pick<LabServices['calls'], 'lab.list' | 'lab.restart' | 'lab.safeStart' | 'lab.reset' | 'lab.switch'>

export interface CardServices {
  readonly calls: Pick<LabServices['calls'], keyof CardCalls>
  readonly streams: Pick<LabServices['streams'], keyof CardStreams>
  /** The lab calls, which act differently during a round. */
  readonly labCalls: LabCalls
  readonly standings: () => Promise<readonly CardStanding[]>
  /** From now on, notes which commands are used in the shown lab. Call before each input to a terminal. */
  readonly recordCommands: () => void
}

export function cardServices(current: CurrentLab<Lab>, labs: LabCalls, closeLesson: () => Promise<void>): CardServices {
  const listeners = new Set<() => void>()
  const recorded = new WeakSet<object>()
  let controller: CardController | undefined
  const ask = async <T>(question: (cards: CardController) => T | Promise<T>): Promise<T> => {
    try {
      const module = await import('./controller.ts')
      controller ??= new module.CardController(current, () => listeners.forEach((listener) => listener()))
      return await question(controller)
    } catch (error) {
      const code = error instanceof LabUsageError ? 'invalid' : 'unavailable'
      throw new BridgeError({ code, message: (error as Error).message })
    }
  }
  const act = (action: (cards: CardController) => Promise<void> | void): Promise<null> => ask(action).then(() => null)
  const restart = (name: 'lab.restart' | 'lab.safeStart' | 'lab.reset') => async (): Promise<LabState> => {
    if (!controller?.round) return labs[name](null)
    await controller.round.replaceCluster()
    return current.state
  }
  return {
    calls: {
      'cards.overview': () => ask((cards) => cards.overview()),
      'cards.list': async () => (await import('./catalogue.ts')).cardSummaries(),
      'cards.start': (options) => act((cards) => cards.start(options, closeLesson)),
      'cards.giveUp': () => act((cards) => cards.running().giveUp()),
      'cards.reveal': () => act((cards) => cards.running().reveal()),
      'cards.next': () => act((cards) => cards.running().next()),
      'cards.close': () => act((cards) => cards.close()),
    },
    streams: {
      'cards.state': (_, emit) => {
        const send = (): void => emit(controller?.state ?? null)
        send()
        listeners.add(send)
        return () => listeners.delete(send)
      },
    },
    labCalls: {
      // The user's lab stays locked during a round, but this window may return to it.
      'lab.list': async (argument) =>
        (await labs['lab.list'](argument)).map((lab) =>
          controller?.round && lab.usedBy === process.pid ? { ...lab, usedBy: undefined } : lab,
        ),
      'lab.restart': restart('lab.restart'),
      'lab.safeStart': restart('lab.safeStart'),
      'lab.reset': restart('lab.reset'),
      'lab.switch': async (argument) => {
        if (controller?.round && argument.name === current.own.state.name) await controller.close()
        return labs['lab.switch'](argument)
      },
    },
    standings: () => ask((cards) => cards.standings()),
    recordCommands: () => {
      const { bridge, options } = current.lab
      if (!bridge || recorded.has(bridge)) return
      recorded.add(bridge)
      ;(bridge as unknown as ConsoleBridge).listen('console.finished', { withOutput: false }, (command) => {
        // The overview reports a file that cannot be read. It must not disturb the terminal.
        import('./used-commands.ts').then(({ recordUse }) => recordUse(options.home, command)).catch(() => {})
      })
    },
  }
}

/** What the network and the machines saw of a control-plane process, for the judges of the three managers. */
import type { HttpFrame, HttpRequest } from '../../../../main/kernel/http.ts'
import type { LogLine } from '../../../../main/kernel/journal.ts'
import type { TallyView } from '../../../../preload/contract/tally.ts'
import type { SimulatedLab } from '../../support/simulated-lab.ts'

export const place = 'controlplane'

export interface Answer {
  /** When it reached the process. */
  readonly time: number
  readonly sentAt: number
  readonly request: HttpRequest
  readonly status: number
}

/** `beginsWith` is the log line from which the process counts. Without it, the process counts from its start. */
export function witness({ cluster }: SimulatedLab, name: string, beginsWith?: string) {
  const machine = cluster.machines.get(place)!
  const runs: { from: number; to: number }[] = []
  const lines: LogLine[] = []
  const followed = new WeakSet()
  const begin = () => runs.push({ from: cluster.kernel.now(), to: Infinity })
  machine.onEvent(({ type, process }) => {
    if (process.name !== name) return
    if (type === 'process-ended' && runs.at(-1)?.to === Infinity) runs.at(-1)!.to = cluster.kernel.now()
    if (type !== 'process-started') return
    if (!beginsWith) begin()
    if (followed.has(process.journal)) return
    followed.add(process.journal)
    process.journal.onLine((line) => {
      lines.push(line)
      if (beginsWith && line.text.includes(beginsWith)) begin()
    })
  })

  const answers: Answer[] = []
  const open = new Map<string, Pick<Answer, 'request' | 'sentAt'>>()
  cluster.network.onDelivery(({ id, dialer, message, sentAt, arrivesAt }) => {
    const frame = message.body as HttpFrame | undefined
    if (dialer !== name) return
    if (frame?.type === 'request') open.set(`${id} ${frame.stream}`, { request: frame.request, sentAt })
    if (frame?.type !== 'response' || arrivesAt === undefined) return
    answers.push({ ...open.get(`${id} ${frame.stream}`)!, time: arrivesAt, status: frame.response.status })
  })

  const ranMs = (from: number, to: number): number =>
    runs.reduce((sum, run) => sum + Math.max(0, Math.min(to, run.to) - Math.max(from, run.from)), 0)
  return {
    lines,
    ranMs,
    process: () => machine.process(name),
    answers: () => answers.filter(({ time, sentAt }) => runs.some(({ from, to }) => from <= sentAt && time < to)),
    /** The count of each step of a view's trend, or null where the process did not count. */
    trend: ({ trendTo }: TallyView, work: readonly { time: number }[]) =>
      Array.from({ length: 40 }, (_, index) => {
        const from = trendTo - (40 - index) * 15_000
        const countedMs = ranMs(from, from + 15_000)
        return countedMs > 0 ? [between(work, from, from + 15_000).length, countedMs] : null
      }),
  }
}

export const between = <T extends { time: number }>(work: readonly T[], from: number, to: number): T[] =>
  work.filter(({ time }) => time >= from && time < to)

export const shownTrend = ({ trend }: TallyView) => trend.map((step) => step && [step.count, step.countedMs])

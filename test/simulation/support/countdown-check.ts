import type { Countdown } from '../../../preload/contract/topics/countdown.ts'
import type { Cluster } from '../../../main/cluster/cluster.ts'
import type { CacheChange } from '../../../main/control-plane/apiserver/storage/cache-change.ts'
import type { Timer } from '../../../main/kernel/kernel.ts'
import { Happenings, type Happening } from './countdown-happenings.ts'

export interface CountdownReport {
  /** Those that ran out, and whose event followed. */
  readonly ended: readonly Countdown[]
  /** Those that went before their time. */
  readonly withdrawn: readonly Countdown[]
  /** Empty if every countdown was true. */
  readonly faults: readonly string[]
}

const sampleMs = 500
/** A countdown that moves by less than this is the same one. */
const driftMs = 100
/** How long after its countdown each event may reach the API. Any other has `lateMsDefault`. */
const lateMs: Readonly<Record<string, number>> = {
  restarts: 10_000,
  'grace ends': 5_000,
  expires: 5_000,
  probed: 4_000,
}
const lateMsDefault = 3_000
const earlyMsByLabel: Readonly<Record<string, number>> = {
  // Any reconcile in the second before the Deployment controller's timer also reports the deadline.
  'times out': 1_000 + driftMs,
  // systemd's timer is exact, and a restart by hand can withdraw it until then.
  'unit restarts': 1,
}
const earlyMs = ({ label }: Countdown): number => earlyMsByLabel[label] ?? driftMs
/** The API does not tell these from a neighbour's. */
const shared: ReadonlySet<string> = new Set(['available', 'pulls again'])

interface Seen {
  readonly countdown: Countdown
  readonly since: number
  outcome: 'counting' | 'ended' | 'withdrawn' | 'moved' | 'unobservable'
}

const idOf = ({ object, event }: Countdown): string => `${object} ${event}`

/**
 * Holds each countdown against the API's history, from now until `report`. A countdown that runs out must be followed by
 * its event, and not preceded by it. One that is withdrawn must not be followed by it.
 */
export function checkCountdowns(cluster: Cluster): { report(): CountdownReport } {
  const { kernel, observer } = cluster
  const happenings = new Happenings(cluster)
  const all: Seen[] = []
  const counting = new Map<string, Seen>()
  const timers = new Set<Timer>()
  const at = (time: number, act: () => void): void => {
    const timer = kernel.schedule(Math.max(0, time - kernel.now()), () => (timers.delete(timer), act()), 0)
    timers.add(timer)
  }
  const lateOf = ({ label }: Countdown): number => lateMs[label] ?? lateMsDefault

  const reachEnd = (seen: Seen): void => {
    if (seen.outcome === 'counting') sample()
    if (seen.outcome !== 'counting') return
    const { countdown } = seen
    // The latest reading says whether a CronJob's last Job is still in the way.
    const isBlocked =
      countdown.label === 'runs' &&
      observer.countdowns().some((each) => idOf(each) === idOf(countdown) && each.condition)
    seen.outcome = isBlocked ? 'withdrawn' : 'ended'
    at(countdown.at + lateOf(countdown) - 1, () => {
      happenings.askComponent(countdown)
      if (!isObservable(cluster, countdown)) seen.outcome = 'unobservable'
    })
  }
  const sample = (): void => {
    const present = new Map(observer.countdowns().map((each) => [idOf(each), each]))
    for (const [id, seen] of counting) {
      const next = present.get(id)
      if (next && Math.abs(next.at - seen.countdown.at) < driftMs) continue
      if (seen.outcome === 'counting') seen.outcome = next ? 'moved' : 'withdrawn'
      counting.delete(id)
    }
    for (const [id, countdown] of present) {
      if (counting.has(id)) continue
      const seen: Seen = { countdown, since: kernel.now(), outcome: 'counting' }
      all.push(seen)
      counting.set(id, seen)
      at(countdown.at - earlyMs(countdown), () => reachEnd(seen))
    }
  }
  const poll = (): void => {
    sample()
    at(kernel.now() + sampleMs, poll)
  }
  const stops = [
    kernel.trace.onEvent((_, event) => event.name === 'cache-change' && happenings.addChange(event as CacheChange)),
    kernel.trace.onSpan((span, phase) => phase === 'start' && happenings.addSpan(span)),
  ]
  poll()

  const faultOf = ({ countdown, since, outcome }: Seen): string | undefined => {
    const from = countdown.at - earlyMs(countdown)
    const own = happenings.of(countdown)
    const isOnTime = ({ time }: Happening): boolean => time >= from && time <= countdown.at + lateOf(countdown)
    const isDistinct = !shared.has(countdown.label)
    if (outcome === 'withdrawn') {
      const returned = all.some((each) => idOf(each.countdown) === idOf(countdown) && each.since > since)
      return isDistinct && !returned && own.some(isOnTime) ? 'was withdrawn, and happened on time' : undefined
    }
    // A status may reach the API a moment after the kubelet has moved on.
    const early = isDistinct && own.find(({ time }) => time > since + 1_000 && time < from)
    if (early) return `happened ${Math.round(countdown.at - early.time)} ms early`
    if (own.some(isOnTime)) return undefined
    const late = own.find(({ time }) => time > from)
    return late ? `happened ${Math.round(late.time - countdown.at)} ms late` : 'did not happen'
  }

  return {
    /** Leaves out the countdowns that have not been over for long enough. */
    report: () => {
      for (const stop of stops) stop()
      for (const timer of timers) timer.cancel()
      const isOver = ({ countdown }: Seen): boolean => countdown.at + lateOf(countdown) <= kernel.now()
      const ended = all.filter((each) => each.outcome === 'ended' && isOver(each))
      const withdrawn = all.filter(({ outcome }) => outcome === 'withdrawn')
      return {
        ended: ended.filter((each) => !faultOf(each)).map(({ countdown }) => countdown),
        withdrawn: withdrawn.map(({ countdown }) => countdown),
        faults: [...ended, ...withdrawn].flatMap((each) => {
          const { sentence, at: time } = each.countdown
          const fault = faultOf(each)
          return fault ? `"${sentence}" at ${new Date(time).toISOString()} ${fault}` : []
        }),
      }
    },
  }
}

/** A component that is cut off or has stopped writes nothing. */
function isObservable({ machines, network }: Cluster, { process }: Countdown): boolean {
  const [name, host] = process.split('@') as [string, string]
  const machine = machines.get(host)
  if (name === 'systemd') return machine?.poweredOn === true
  const isServed = [...machines.values()].some((each) => each.process('kube-apiserver'))
  const isCutOff = name === 'kubelet' && network.partitions().some((pair) => pair.includes(host))
  return isServed && !isCutOff && machine?.process(name) !== undefined
}

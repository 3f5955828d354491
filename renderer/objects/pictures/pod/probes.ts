import type { Probe } from '../../../../main/api/generated/types.ts'
import type { ProbeHistory, ProbeStreak } from '../../../../preload/contract/topics/pod-interior.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import { counted } from '../../../../main/text/number.ts'
import { handlerText } from '../../parts/container-text.ts'
import type { ContainerView } from './containers.ts'

export interface ProbeLane {
  readonly type: ProbeHistory['type']
  readonly handler: string
  /** The handler without what HTTP probes have in common. */
  readonly target: string
  readonly periodMs: number
  readonly state: string
  readonly isFailing: boolean
  readonly output: string
  readonly effect: string
  readonly streaks: readonly ProbeStreak[]
}

export interface TimeRange {
  readonly from: number
  readonly to: number
}

const types = ['startup', 'liveness', 'readiness'] as const
const runsShown = { probed: 3, unprobed: 6 }
const periodsShown = 24
const rangeMs = { least: 30_000, quiet: 120_000, most: 1_200_000 }

export const servicesText = (services: readonly string[]): string =>
  services.length > 0 ? `${services.length > 1 ? 'Services' : 'Service'} ${listText(services, 1)}` : 'Services'

function effectOf(type: ProbeLane['type'], failures: string, restarts: boolean, services: readonly string[]): string {
  const kill = restarts ? 'restart the container' : 'kill the container'
  if (type === 'readiness') return `${failures} → out of ${servicesText(services)}, no restart`
  return type === 'liveness' ? `${failures} → ${kill}` : `holds the other probes; ${failures} → ${kill.split(' ')[0]}`
}

function stateOf(
  type: ProbeLane['type'],
  probe: Probe,
  { status }: ContainerView,
  history: ProbeHistory | undefined,
): string {
  if (!status?.state?.running) return 'idle'
  const threshold = probe.failureThreshold ?? 3
  if (type === 'startup' && status.started) return 'passed'
  if (type !== 'startup' && status.started === false) return 'held'
  if (!history) return type === 'readiness' && status.ready ? 'passing' : ''
  if (history.failing) return history.result === 'failure' ? 'failing' : `failed ${history.run} of ${threshold}`
  return history.run > 0 ? 'passing' : 'not run yet'
}

/** `restarts`: whether the container starts again after a kill. `services` are those that heed the pod's readiness. */
export function probeLanes(container: ContainerView, restarts: boolean, services: readonly string[]): ProbeLane[] {
  return types.flatMap((type) => {
    const probe = container.spec[`${type}Probe`]
    if (!probe) return []
    const history = container.interior?.probes.find((each) => each.type === type)
    const state = stateOf(type, probe, container, history)
    return {
      type,
      handler: handlerText(probe),
      target: probe.httpGet ? (probe.httpGet.path ?? '/') : handlerText(probe),
      periodMs: (probe.periodSeconds ?? 10) * 1_000,
      state,
      isFailing: state.startsWith('fail'),
      output: history?.lastOutput ?? '',
      effect: effectOf(type, counted(probe.failureThreshold ?? 3, 'failure'), restarts, services),
      streaks: history?.streaks ?? [],
    }
  })
}

/** The stretch of time in which the last runs and single probe attempts can be told apart. */
export function timeRange({ lane }: ContainerView, probes: readonly ProbeLane[], now: number): TimeRange {
  const runs = lane?.runs.slice(-(probes.length > 0 ? runsShown.probed : runsShown.unprobed)) ?? []
  const last = runs.at(-1)
  const end = last?.end !== undefined && !lane?.waiting ? last.end : now
  const to = Math.max(end, lane?.waiting?.until ?? 0)
  const quietMs = probes.length > 0 ? periodsShown * Math.max(...probes.map(({ periodMs }) => periodMs)) : rangeMs.quiet
  const firstExit = runs.find((run) => run.end !== undefined && run.end > to - rangeMs.most)?.end ?? to
  const from = Math.max(runs[0]?.start ?? to, firstExit - quietMs)
  // Room after the end keeps its marks clear of the edge.
  return { from, to: from + Math.max(rangeMs.least, 1.03 * (to - from)) }
}

/** The attempts of a streak that fall in the range, evenly spaced and at most `max`. */
export function attemptTimes({ from, until, count }: ProbeStreak, range: TimeRange, max = 60): number[] {
  const stepMs = count > 1 ? (until - from) / (count - 1) : Infinity
  const stride = Math.max(1, Math.ceil((range.to - range.from) / stepMs / max))
  const times: number[] = []
  for (let time = until; time >= Math.max(from - 1, range.from); time -= Math.max(1, stride * stepMs)) times.push(time)
  return times.filter((time) => time <= range.to)
}

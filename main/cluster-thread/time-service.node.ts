import { setTimeout as sleep } from 'node:timers/promises'
import { BridgeError } from '../../preload/contract/bridge.ts'
import { skipMaxMs } from '../../preload/contract/topics/countdown.ts'
import type { LabServices } from '../../preload/contract/services.ts'
import {
  idleClockPeriodMs,
  type TimeCalls,
  type TimelineEntry,
  type TimelineState,
  type TimeState,
} from '../../preload/contract/time.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { requireHistory } from '../explain/observer/history/require-history.ts'
import { pastLife, readPast } from '../explain/story/past-life.ts'
import { metricsService } from '../explain/objects/usage-log.ts'
import { buildUsageChart } from '../explain/usage/usage-chart.ts'
import { pastList } from '../explain/observer/timeline/past-list.ts'
import { workloadHistory } from '../explain/observer/timeline/workload-history.ts'
import { isRequest } from '../explain/observer/recording/request-stages.ts'
import { bounded } from './bounded.node.ts'
import type { IdleMonitor } from './idle-monitor.node.ts'

const driftMaxMs = 250
const idleLagMaxMs = 1_000
const steadyPeriodMs = 1_250
const skipPollMs = 50
const stepMaxMs = 60_000
/** Lets a write's response reach its client, so that a step returns the prompt. */
const responseMs = 0.45
const replicationMs = 0.65

export function timeCalls(cluster: Cluster): Pick<LabServices['calls'], keyof TimeCalls> {
  const { pacer, timeline } = cluster
  const requirePaused = (): void => {
    if (pacer.state !== 'paused')
      throw new BridgeError({ code: 'invalid', message: 'the clock is running: pause it before stepping' })
  }
  const instant = (at: number): number => Math.max(timeline.from, bounded(at, 0, Number.MAX_SAFE_INTEGER))
  return {
    'time.pause': async () => {
      if (pacer.state === 'running') {
        pacer.pause()
        // Run the inputs that have already arrived first, or later ones would overtake them.
        await pacer.stepTo(pacer.stamp())
      }
      return cluster.timeState()
    },
    'time.resume': () => (pacer.resume(), cluster.timeState()),
    'time.step': async (step) => {
      requirePaused()
      if ('events' in step) await cluster.stepEvents(bounded(step.events, 1, 100_000))
      else await cluster.stepDuration(bounded(step.durationMs, 0, 86_400_000))
      return cluster.timeState()
    },
    'time.stepToChange': () => (requirePaused(), stepToChange(cluster)),
    'time.skipTo': async ({ at }) => {
      if (instant(at) > cluster.kernel.now() + skipMaxMs)
        throw new BridgeError({ code: 'invalid', message: 'one skip goes at most 24 hours ahead' })
      await skipTo(cluster, instant(at))
      return cluster.timeState()
    },
    'time.setSpeed': ({ speed }) => {
      pacer.setSpeed(speed === 0 ? Infinity : bounded(speed, Number.MIN_VALUE, 1_000))
      return cluster.timeState()
    },
    'time.findChange': ({ at, direction }) => {
      const start = instant(at)
      const { changes, from } = timeline
      if (direction === 'next') return changes.find(({ time }) => time > start) ?? null
      return changes.findLast(({ time }) => time < start && time >= from) ?? null
    },
    'time.listAt': (query) => {
      const at = Math.min(instant(query.at), cluster.kernel.now())
      return JSON.stringify(pastList(timeline.objects, { ...query, at, path: String(query.path) }))
    },
    'time.range': () => ({ from: timeline.from, now: cluster.kernel.now() }),
    'time.life': (query) =>
      pastLife(timeline, cluster.load.objects.kinds(), query, instant(query.at ?? cluster.kernel.now())),
    'time.workloadHistory': (query) =>
      workloadHistory(timeline.objects, query, timeline.from, instant(query.at ?? cluster.kernel.now())),
    'time.usageChart': (query) => {
      const at = instant(query.at ?? cluster.kernel.now())
      const past = readPast(timeline, cluster.load.objects.kinds(), at)
      const hasMetricsApi = past.trails.of('APIService.apiregistration.k8s.io', '', metricsService)?.isGone === false
      return buildUsageChart(query, { ...past, log: requireHistory(cluster.observer.usage).log, hasMetricsApi }, at)
    },
    'time.usageAt': ({ keys, at }) =>
      requireHistory(cluster.observer.usage).log.read(keys, instant(at ?? cluster.kernel.now())),
    'time.inventory': ({ since, at }) => timeline.objects.inventory(since, instant(at)),
    'time.objectsAt': ({ at, storagePrefix, keys }) => timeline.objects.json(storagePrefix, keys, instant(at)),
    'time.machineryAt': ({ at }) => timeline.machinery.at(instant(at)),
  }
}

async function skipTo({ kernel, pacer }: Cluster, at: number): Promise<void> {
  if (pacer.state === 'paused') return pacer.stepTo(Math.max(at, kernel.now()), () => false)
  // A clock that is behind catches up at full speed. The target is set again, because it moves on with the wall clock.
  while (pacer.state === 'running' && (kernel.nextTime() ?? Infinity) < at) {
    pacer.resume(at)
    await sleep(skipPollMs)
  }
}

async function stepToChange(cluster: Cluster): Promise<TimelineEntry[]> {
  const { kernel, pacer, loadBalancer } = cluster
  const { changes } = cluster.timeline
  const { breakpoints } = cluster.debugger
  const last = changes.at(-1)
  const changed = (): boolean => changes.at(-1) !== last
  let cause = 0
  await pacer.stepTo(kernel.now() + stepMaxMs, () => {
    cause = kernel.trace.current
    return changed()
  })
  if (changed() && !breakpoints.hit) {
    let request = kernel.trace.get(cause)
    while (request && !isRequest(request)) request = kernel.trace.get(request.parent)
    // Another API server may respond after this one sees the change. Waiting longer would admit the next write.
    if (loadBalancer) await pacer.stepTo(kernel.now() + replicationMs, () => request?.end !== undefined)
    if (!breakpoints.hit) await pacer.stepTo(kernel.now() + responseMs)
  }
  return changes.slice(last ? changes.lastIndexOf(last) + 1 : 0)
}

export function listenTimeline({ timeline, observer }: Cluster, emit: (state: TimelineState) => void): () => void {
  let sent: TimelineState | undefined
  const send = (): boolean => {
    const { from } = timeline
    const marks = observer.log.marks.filter(({ time }) => time >= from)
    const hasNewMark = sent?.marks.at(-1) !== marks.at(-1)
    if (sent?.from !== from || hasNewMark) emit((sent = { from, marks }))
    return hasNewMark
  }
  send()
  return observer.poller.add(send)
}

export function listenTime(cluster: Cluster, idle: IdleMonitor, emit: (state: TimeState) => void): () => void {
  let last = { wall: 0, now: 0, isIdle: false }
  // The clock stands at the last event, which in an idle lab can be a while ago.
  const lagOf = ({ behindMs }: TimeState): number => (idle.isIdle && behindMs < idleLagMaxMs ? behindMs : 0)
  const post = (): void => {
    const state = cluster.timeState()
    last = { wall: performance.now(), now: state.now + lagOf(state), isIdle: idle.isIdle }
    emit({ ...state, isIdle: idle.isIdle })
  }
  // The window extrapolates the clock between messages, and needs few of them while that stays accurate.
  const isPredictable = (): boolean => {
    const state = cluster.timeState()
    const elapsed = performance.now() - last.wall
    const drift = Math.abs(state.now + lagOf(state) - last.now - elapsed)
    return state.speed === 1 && elapsed < (idle.isIdle ? idleClockPeriodMs : steadyPeriodMs) && drift < driftMaxMs
  }
  const stopPolling = cluster.observer.poller.add(() => {
    if (cluster.pacer.state === 'running' && !idle.isIdle && !isPredictable()) post()
    return false
  })
  const detach = idle.attachWindow()
  const forgetIdle = idle.listen(() => {
    if (idle.isIdle !== last.isIdle || !isPredictable()) post()
  })
  const forget = cluster.onTimeChange(() => (idle.isIdle ? idle.noteActivity() : post()))
  post()
  return () => {
    stopPolling()
    forgetIdle()
    detach()
    forget()
  }
}

import type {
  ComponentsView,
  InstanceKey,
  InstanceReport,
  InstanceSetup,
} from '../../../../preload/contract/component-health.ts'
import { onlyChanges } from '../polling/only-changes.ts'
import type { Poller } from '../polling/poller.node.ts'
import { timelineAgeMs } from '../timeline/timeline.ts'
import type { ObservedCluster } from './facts/cluster.ts'
import { HealthHistory } from './health-history.ts'
import { setupOf } from './setup.ts'
import { Survey } from './survey.ts'

const historyBytes = 2 * 1_048_576

type End = (error?: unknown) => void

/** Surveys the components while a window listens, and sends what changed. Time passing can itself make a fault. */
export class HealthFeed {
  /** Only what a window was sent, so a lab without one records nothing. */
  readonly history = new HealthHistory({ ageMs: timelineAgeMs, bytes: historyBytes })
  readonly #cluster: ObservedCluster
  readonly #poller: Poller
  readonly #listeners = new Set<() => boolean>()
  #survey: Survey | undefined
  #surveyedEvents = 0
  #stopPolling: (() => void) | undefined

  constructor(cluster: ObservedCluster, poller: Poller) {
    this.#poller = poller
    this.#cluster = cluster
  }

  listen(emit: (view: ComponentsView) => void, end: End): () => void {
    const read = (survey: Survey): ComponentsView => {
      const view = survey.view()
      this.history.record(survey, view)
      return view
    }
    return this.#follow(read, emit, end)
  }

  listenInstance(key: InstanceKey, tail: number, emit: (report: InstanceReport) => void, end: End): () => void {
    return this.#follow((survey) => survey.report(key, tail), emit, end)
  }

  listenSetup(key: InstanceKey, emit: (setup: InstanceSetup) => void, end: End): () => void {
    const read = (survey: Survey): InstanceSetup => {
      const instance = survey.find(key)
      return instance ? setupOf(this.#cluster, instance) : { settings: [], files: [], certificates: [] }
    }
    return this.#follow(read, emit, end)
  }

  #current(): Survey {
    const { executed } = this.#cluster.network.kernel
    if (!this.#survey || executed !== this.#surveyedEvents) this.#survey = new Survey(this.#cluster, this.#survey)
    this.#surveyedEvents = executed
    return this.#survey
  }

  #follow<T>(read: (survey: Survey) => T, emit: (value: T) => void, end: End): () => void {
    let seen: Survey | undefined
    const emitChange = onlyChanges(emit)
    const stop = (): void => {
      this.#listeners.delete(send)
      if (this.#listeners.size > 0) return
      this.#stopPolling?.()
      this.#stopPolling = this.#survey = undefined
    }
    const send = (): boolean => {
      try {
        const survey = this.#current()
        if (survey === seen) return false
        seen = survey
        return emitChange(read(survey))
      } catch (error) {
        // An error in a timer would end the cluster's thread.
        stop()
        end(error)
        return true
      }
    }
    this.#listeners.add(send)
    const sendAll = (): boolean => [...this.#listeners].map((each) => each()).includes(true)
    this.#stopPolling ??= this.#poller.add(sendAll, { isCostly: true })
    send()
    return stop
  }
}

import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { typeOf, type TypeName } from '../../../main/explain/objects/relations/object-reader.ts'
import { VersionStore, type Retention } from '../../../main/explain/objects/version-store.ts'
import { essenceOf } from '../../../main/explain/story/storyboard/life/essence.ts'
import { trailKey, trailsIn, type LifeSource } from '../../../main/explain/story/storyboard/life/source.ts'

export const retention: Retention = { ageMs: 12 * 3_600_000, bytes: 16 * 1_048_576 }
const outagesMax = 5

/** The only kinds that are kept, with the lists that show them. None holds a Secret's value. */
export const loggedPaths: ReadonlyMap<TypeName, string> = new Map([
  ['Pod', '/api/v1/pods'],
  ['Node', '/api/v1/nodes'],
  ['Deployment.apps', '/apis/apps/v1/deployments'],
  ['ReplicaSet.apps', '/apis/apps/v1/replicasets'],
  ['StatefulSet.apps', '/apis/apps/v1/statefulsets'],
  ['DaemonSet.apps', '/apis/apps/v1/daemonsets'],
  ['Job.batch', '/apis/batch/v1/jobs'],
  ['CronJob.batch', '/apis/batch/v1/cronjobs'],
])

/** The versions that the window's watches have delivered, in memory. Times must not decrease. */
export class WatchLog {
  /** As JSON, so that a version that says nothing new is not stored. */
  readonly #versions: VersionStore<string>
  readonly #outages: { from: number; until?: number }[] = []
  #startedAt: number | undefined

  constructor(limits = retention) {
    this.#versions = new VersionStore(limits)
  }

  record(object: ApiObject, isDeleted: boolean, time: number): void {
    const type = typeOf(object)
    if (!loggedPaths.has(type)) return
    const json = isDeleted ? undefined : JSON.stringify(essenceOf(object))
    this.#startedAt ??= time
    this.#versions.set(type, trailKey(object.metadata.namespace, object.metadata.name), time, json, json?.length)
  }

  setConnected(isConnected: boolean, time: number): void {
    const last = this.#outages.at(-1)
    if (last && last.until === undefined) last.until = isConnected ? time : undefined
    else if (!isConnected && this.#outages.push({ from: time }) > outagesMax) this.#outages.shift()
  }

  source(named: LifeSource['named']): LifeSource {
    const parse = (json: string): ApiObject => JSON.parse(json) as ApiObject
    return {
      trails: trailsIn(this.#versions, (name) => ({ name, parse }), Infinity),
      since: Math.max(this.#startedAt ?? 0, this.#versions.from),
      outages: this.#outages,
      named,
    }
  }
}

import type { RehearsalRun, UnfinishedJob } from '../../../../../preload/contract/rehearsal.ts'
import type { ApiClient } from '../../../../api/client/contract.ts'
import { restClient } from '../../../../api/client/rest-client.ts'
import type { Pod } from '../../../../api/generated/types.ts'
import { replicaSetKind } from '../../../../api/kinds/apps/replica-set.ts'
import { controllerOf } from '../../../../api/machinery/object.ts'
import type { Cluster } from '../../../../cluster/cluster.ts'
import { adminCertificate } from '../../../../cluster/external-input/external-inputs.ts'
import { Clock } from '../../../../kernel/clock.ts'
import { HttpClient } from '../../../../kernel/http.ts'
import type { Random } from '../../../../kernel/random.ts'
import { Scope } from '../../../../kernel/scope.ts'
import type { ClusterObjects } from '../../../../cluster/live-traffic/cluster-objects.ts'
import { keyOfId } from '../../input/objects.ts'

const pollMs = 250

/** The cluster of one run, as the scenarios see it. They write through the API, and read its watch cache. */
export class Stage {
  readonly cluster: Cluster
  readonly run: RehearsalRun
  readonly client: ApiClient
  readonly objects: ClusterObjects
  readonly random: Random
  readonly workers: readonly string[]
  readonly controlPlane: { readonly name: string; readonly address: string }
  readonly assumed = new Set<string>()
  readonly errors = new Set<string>()
  readonly unfinishedJobs: UnfinishedJob[] = []
  /** The workload of each pod that has had a container, by the pod's UID. */
  readonly owners = new Map<string, string>()
  /** By workload, a part of its preStop hook that is assumed to take no time. */
  readonly unknownHooks = new Map<string, string>()
  /** When the most recently started placeholder listens. */
  listeningAt = 0
  readonly #clock: Clock

  constructor(cluster: Cluster, run: RehearsalRun) {
    const { kernel, load, options } = cluster
    this.cluster = cluster
    this.run = run
    this.objects = load.objects
    this.random = kernel.random.stream('rehearsal/scenario')
    const scope = new Scope()
    this.#clock = new Clock(kernel, scope)
    const host = { name: 'rehearsal', kernel, stack: load.outside, clock: this.#clock, scope }
    this.client = restClient(new HttpClient(host, cluster.server, adminCertificate), { userAgent: 'orrery-rehearse' })
    this.workers = options.spec.machines.filter(({ role }) => role === 'worker').map(({ name }) => name)
    this.controlPlane = options.spec.machines[0]!
  }

  /** Virtual ms since the run's start time. */
  get elapsedMs(): number {
    return this.cluster.kernel.now() - this.cluster.options.epoch
  }

  /** The longest time until every proxy has seen an endpoint change. Proxies also batch changes for a second. */
  get propagationMs(): number {
    return this.run.assumptions.propagationSeconds.max * 1000 + 1_500
  }

  readonly assume = (sentence: string): void => void this.assumed.add(sentence)

  sleep(delayMs = pollMs): Promise<void> {
    return new Promise((resolve) => this.#clock.afterUncaused(delayMs, resolve))
  }

  /** Returns false if `limitMs` pass first. */
  async until(done: () => boolean, limitMs: number): Promise<boolean> {
    const end = this.elapsedMs + limitMs
    while (!done()) {
      if (this.elapsedMs >= end) return false
      await this.sleep()
    }
    return true
  }

  /** Shows an action on the window's timeline. */
  mark(text: string): void {
    this.cluster.observer.log.mark('fault', text)
  }

  /** The key of the object at the top of a pod's chain of controllers. */
  ownerOf(pod: Pod): string {
    const { namespace = '', name } = pod.metadata
    const owner = controllerOf(pod) ?? { kind: 'Pod', name }
    const replicaSet = owner.kind === 'ReplicaSet' && this.objects.get(replicaSetKind, namespace, owner.name)
    const top = (replicaSet && controllerOf(replicaSet)) || owner
    return keyOfId({ namespace, kind: top.kind, name: top.name })
  }
}

import { Backoff } from '../../../api/client/backoff.ts'
import { defineController, unhandled, type ControllerContext, type Outcome } from '../../../api/client/controller.ts'
import type { Informer } from '../../../api/client/contract.ts'
import { Expectations } from '../../../api/client/expectations.ts'
import { slowStart } from '../../../api/client/slow-start.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { ControllerRevision, DaemonSet, DaemonSetStatus, Node, Pod } from '../../../api/generated/types.ts'
import { controllerRevisionKind } from '../../../api/kinds/apps/controller-revision.ts'
import { daemonSetKind } from '../../../api/kinds/apps/daemon-set.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import { cachedSelectorOf, matchesSelector } from '../../../api/machinery/labels.ts'
import { controllerOf, keyOf, splitKey, type KubeObject } from '../../../api/machinery/object.ts'
import { isPodReady } from '../../../api/machinery/pod.ts'
import { hasCause, isNotFound } from '../../../api/machinery/status-error.ts'
import { claim, recheck } from '../framework/controller-ref-manager.ts'
import { controlledBy, indexByController, orphansIn } from '../framework/owner-index.ts'
import { PodControl } from '../framework/pod-control.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { deletingReason, expectationsReason, goneReason, namesOf } from '../../../api/client/loop/wording.ts'
import { daemonFits, daemonPod, daemonTemplate } from '../../../api/workloads/daemon-set/daemon-pods.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { DaemonSetHistory } from './history.ts'
import { Ledgers, selects } from './ledgers.ts'
import type { NodeLedger } from './node-ledger.ts'
import { daemonStatus, planNodes, planUpdate } from '../../../api/workloads/daemon-set/plan.ts'
import { readyCountReason } from '../framework/pod-count-reason.ts'
import { coverageReason, removalReason, updateReason } from './reason.ts'
import { pinnedNode } from '../../../api/workloads/node-pin.ts'
import { keepsOldPods, skipsNodes, waitsForPod } from './decisions.ts'

/** The most pods that one sync creates or deletes. */
const burstReplicas = 250
const statusTriesMax = 5

/** Keeps one pod on every eligible node, and rolls out new templates node by node. Follows pkg/controller/daemon. */
export const daemonSetController = defineController({
  name: 'daemonset-controller',
  noun: 'daemonset',
  workers: 2,
  failureLog: (key, error) => unhandled(`${key} failed with : ${error}`),
  setUp: (context, queue) => {
    const controller = new DaemonSetController(context, queue)
    return (key) => controller.sync(key)
  },
})

class DaemonSetController {
  readonly #context: ControllerContext
  readonly #queue: WorkQueue
  readonly #sets: Informer<DaemonSet>
  readonly #pods: Informer<Pod>
  readonly #nodes: Informer<Node>
  readonly #history: DaemonSetHistory
  readonly #ledgers: Ledgers
  readonly #podControl: PodControl
  readonly #expectations: Expectations
  /** The backoff for replacing failed pods, keyed by DaemonSet UID, generation and node. */
  readonly #failedBackoff = new Map<string, { readonly backoff: Backoff; until: number }>()

  constructor(context: ControllerContext, queue: WorkQueue) {
    const { informers, process } = context
    this.#context = context
    this.#queue = queue
    this.#podControl = new PodControl(context.client, context.events)
    this.#expectations = new Expectations(process.clock)
    this.#sets = informers.of(daemonSetKind)
    this.#pods = informers.of(podKind)
    this.#nodes = informers.of(nodeKind)
    const revisions = informers.of(controllerRevisionKind)
    this.#history = new DaemonSetHistory(context, revisions)
    indexByController(this.#pods)
    this.#ledgers = new Ledgers(this.#pods, this.#nodes)
    this.#sets.onChange({
      added: (set) => queue.add(keyOf(set)),
      updated: (set) => queue.add(keyOf(set)),
      deleted: (set) => {
        this.#expectations.forget(keyOf(set))
        this.#ledgers.forget(set)
        queue.add(keyOf(set))
      },
    })
    this.#pods.onChange({
      added: (pod) => this.#podAdded(pod),
      updated: (pod, old) => this.#podUpdated(pod, old),
      deleted: (pod) => this.#podDeleted(pod),
    })
    revisions.onChange({
      added: (revision) => void (controllerOf(revision) || this.#revisionChanged(revision)),
      updated: (revision, old) => {
        if (controllerOf(revision)?.uid !== controllerOf(old)?.uid) this.#addSetOf(old)
        if (controllerOf(revision) || !semanticEqual(revision.metadata, old.metadata)) this.#revisionChanged(revision)
      },
      deleted: (revision) => this.#addSetOf(revision),
    })
    this.#nodes.onChange({
      added: (node) => this.#addSets((set) => daemonFits(set, node).run),
      updated: (node, old) => {
        if (
          semanticEqual(node.metadata.labels, old.metadata.labels) &&
          semanticEqual(node.spec?.taints, old.spec?.taints)
        )
          return
        this.#addSets((set) => {
          const [is, was] = [daemonFits(set, node), daemonFits(set, old)]
          return is.run !== was.run || is.stay !== was.stay
        })
      },
      deleted: (node) => this.#addSets((set) => daemonFits(set, node).run),
    })
  }

  async sync(key: string): Promise<Outcome> {
    const { namespace, name } = splitKey(key)
    const given = this.#sets.get(namespace, name)
    if (!given) {
      this.#context.explain(key)?.(goneReason('DaemonSet'))
      this.#expectations.forget(key)
      return undefined
    }
    const { selector } = given.spec!
    if (!selector.matchLabels && !selector.matchExpressions?.length) {
      this.#context.events.event(
        given,
        'Warning',
        'SelectingAll',
        'This daemon set is selecting all pods. A non-empty selector is required.',
      )
      return undefined
    }
    if (given.metadata.deletionTimestamp) return void this.#context.explain(key)?.(deletingReason('DaemonSet'))
    const { hash, old } = await this.#history.construct(given, () => this.#claimPods(given))
    if (!this.#expectations.satisfied(key)) {
      this.#context.explain(key)?.(expectationsReason)
      return this.#updateStatus(given, await this.#ledgerOf(given, hash), false)
    }
    let ledger: NodeLedger | undefined
    let failure: unknown
    try {
      ledger = await this.#reconcile(key, given, hash)
      if (old.length > 0) await this.#history.cleanUp(given, old, controlledBy(this.#pods, given.metadata.uid!))
    } catch (error) {
      failure = error
    }
    const outcome = await this.#updateStatus(given, ledger ?? (await this.#ledgerOf(given, hash)), true)
    if (failure !== undefined) throw failure
    return outcome
  }

  /** Puts a pod on every node that should have one; once expectations are met, takes a rolling update's next step. */
  async #reconcile(key: string, set: DaemonSet, hash: string): Promise<NodeLedger> {
    let ledger = await this.#ledgerOf(set, hash)
    const counts = { ...ledger.counts(this.#now()) }
    this.#context.compared(key, { unit: 'pod', desired: counts.desired, actual: counts.current })

    // Only after a change of the spec, because it looks at every node.
    if (set.status?.observedGeneration !== set.metadata.generation)
      for (const decision of skipsNodes(set, this.#nodes.list())) this.#context.decided(key, decision)
    const keeps = set.spec?.updateStrategy?.type === 'OnDelete' && keepsOldPods(set, counts)
    if (keeps) this.#context.decided(key, keeps)
    this.#context.because(key, 'Pod', () => coverageReason(set, counts))
    if (await this.#manage(key, set, ledger)) ledger = await this.#ledgerOf(set, hash)
    if (!this.#expectations.satisfied(key) || set.spec?.updateStrategy?.type !== 'RollingUpdate') return ledger
    return (await this.#rollingUpdate(key, set, ledger)) ? this.#ledgerOf(set, hash) : ledger
  }

  /** Walks all pods only if there are some to adopt or release. */
  async #ledgerOf(set: DaemonSet, hash: string): Promise<NodeLedger> {
    const kept = this.#orphansOf(set).length === 0 ? this.#ledgers.kept(set, hash) : undefined
    // The set may have been deleted while this sync waited.
    if (this.#sets.get(set.metadata.namespace, set.metadata.name)?.metadata.uid !== set.metadata.uid)
      this.#ledgers.forget(set)
    return kept ?? this.#ledgers.ofClaimed(set, hash, await this.#claimPods(set))
  }

  #orphansOf(set: DaemonSet): Pod[] {
    return orphansIn(this.#pods, set.metadata.namespace).filter((pod) => selects(set, pod))
  }

  async #claimPods(set: DaemonSet): Promise<Pod[]> {
    const { client, because } = this.#context
    const selector = cachedSelectorOf(set.spec?.selector)
    return claim(
      { client, kind: podKind, owner: set, selector, because, canAdopt: recheck(client, daemonSetKind, set) },
      [...controlledBy(this.#pods, set.metadata.uid!), ...this.#orphansOf(set)],
    )
  }

  /** Creates missing pods and deletes unwanted ones. Returns whether it changed anything. */
  async #manage(key: string, set: DaemonSet, ledger: NodeLedger): Promise<boolean> {
    const { hash } = ledger
    const { nodes, pods } = ledger.view(this.#now())
    const plan = planNodes(set, nodes, pods, hash, this.#now())
    const remove = [...plan.remove]
    for (const { node, pod } of plan.ended) if (this.#mayReplace(key, set, node, pod)) remove.push(pod)
    // Delete unscheduled pods whose node no longer exists. No other controller removes them.
    for (const [node, here] of pods) {
      if (!this.#nodes.get(undefined, node))
        remove.push(...here.filter((pod) => !pod.spec?.nodeName && !pod.metadata.deletionTimestamp))
    }
    for (const pod of remove.slice(0, burstReplicas)) {
      const node = this.#nodes.get(undefined, pod.spec?.nodeName ?? (pod.spec && pinnedNode(pod.spec)) ?? '')
      this.#context.because(key, `Pod/${pod.metadata.name}`, () => removalReason(set, pod, node))
    }
    return this.#apply(key, set, plan.create, remove, hash)
  }

  /** Takes one step of a rolling update. Returns whether it changed anything. */
  #rollingUpdate(key: string, set: DaemonSet, ledger: NodeLedger): Promise<boolean> {
    const { hash } = ledger
    const { nodes, pods, omitted } = ledger.view(this.#now())
    const { create, remove } = planUpdate(set, nodes, pods, hash, this.#now(), omitted)
    const counts = ledger.counts(this.#now())
    const isIdle = create.length + remove.length === 0
    const wait = isIdle ? waitsForPod(set, ledger, this.#now()) : undefined
    if (!isIdle) this.#context.because(key, 'Pod', () => updateReason(set, counts))
    else if (wait) this.#context.decided(key, wait)
    else this.#context.explain(key)?.('No pod can or must be replaced now.')
    return this.#apply(key, set, create, remove, hash)
  }

  /** Whether a terminated pod may be deleted now. Records an event if so. */
  #mayReplace(key: string, set: DaemonSet, node: string, pod: Pod): boolean {
    const where = `${pod.metadata.namespace}/${pod.metadata.name} on node ${node}`
    if (pod.status?.phase === 'Succeeded') {
      this.#context.events.event(
        set,
        'Normal',
        'SucceededDaemonPod',
        `Found succeeded daemon pod ${where}, will try to delete it`,
      )
      return true
    }
    const id = `${set.metadata.uid}/${set.status?.observedGeneration ?? 0}/${node}`
    let entry = this.#failedBackoff.get(id)
    if (!entry)
      this.#failedBackoff.set(
        id,
        (entry = {
          backoff: new Backoff(this.#context.process, {
            baseMs: 1000,
            maxMs: 900_000,
            factor: 2,
            jitter: 0,
            resetMs: 1_800_000,
          }),
          until: 0,
        }),
      )
    if (this.#now() < entry.until) {
      this.#queue.addAfter(key, entry.until - this.#now())
      return false
    }
    entry.until = this.#now() + entry.backoff.nextMs()
    this.#context.events.event(
      set,
      'Warning',
      'FailedDaemonPod',
      `Found failed daemon pod ${where}, will try to kill it`,
    )
    return true
  }

  async #apply(
    key: string,
    set: DaemonSet,
    create: readonly string[],
    remove: readonly Pod[],
    hash: string,
  ): Promise<boolean> {
    const nodes = create.slice(0, burstReplicas)
    const gone = remove.slice(0, burstReplicas)
    if (nodes.length === 0 && gone.length === 0) return false
    if (nodes.length > 0) this.#context.explain(key)?.(`It creates a pod for ${proseList(nodes)}.`)
    if (gone.length > 0) this.#context.explain(key)?.(prose`It deletes ${namesOf(gone)}.`)
    this.#expectations.expect(key, nodes.length, gone.map(keyOf))
    const template = daemonTemplate(set, hash)
    const creating = slowStart(nodes.length, 1, async (index) => {
      try {
        await this.#podControl.create(set, daemonPod(set, template, nodes[index]!))
      } catch (error) {
        if (!hasCause(error, 'NamespaceTerminating')) throw error
      }
    })
    const deleting = Promise.allSettled(
      gone.map(async (pod) => {
        try {
          await this.#podControl.delete(set, pod)
        } catch (error) {
          this.#expectations.deletionObserved(key, keyOf(pod))
          if (!isNotFound(error)) throw error
        }
      }),
    )
    const [created, deleted] = await Promise.all([creating, deleting])
    for (let missing = nodes.length - created.successes; missing > 0; missing--)
      this.#expectations.creationObserved(key)
    const failed = created.error ?? (deleted.find((result) => result.status === 'rejected')?.reason as unknown)
    if (failed) throw failed
    return true
  }

  async #updateStatus(set: DaemonSet, ledger: NodeLedger, updateGeneration: boolean): Promise<Outcome> {
    const status = daemonStatus(set, ledger.counts(this.#now()), updateGeneration)
    if (!semanticEqual(set.status, status)) await this.#writeStatus(set, status)
    const minReadySeconds = set.spec?.minReadySeconds ?? 0
    if (minReadySeconds > 0 && status.numberReady !== (status.numberAvailable ?? 0))
      return { requeueAfterMs: minReadySeconds * 1000 }
    return undefined
  }

  /** Retries on the latest version: the status holds only counts, which other changes do not invalidate. */
  async #writeStatus(set: DaemonSet, status: DaemonSetStatus): Promise<void> {
    const { client, because } = this.#context
    because(keyOf(set), 'DaemonSet', () =>
      readyCountReason(prose`DaemonSet ${code(set.metadata.name)}`, status.desiredNumberScheduled, status.numberReady),
    )
    for (let current = set, tries = 1; ; tries++) {
      try {
        await client.update(daemonSetKind, { ...current, status }, { subresource: 'status' })
        return
      } catch (error) {
        if (tries >= statusTriesMax) throw error
        current = await client.get(daemonSetKind, set.metadata.name, set.metadata.namespace)
        if (current.metadata.uid !== set.metadata.uid) throw error
      }
    }
  }

  #now(): number {
    return this.#context.process.clock.now()
  }

  #addSets(concerned: (set: DaemonSet) => boolean): void {
    for (const set of this.#sets.list()) if (concerned(set)) this.#queue.add(keyOf(set))
  }

  #revisionChanged(revision: ControllerRevision): void {
    if (controllerOf(revision) || revision.metadata.deletionTimestamp) this.#addSetOf(revision)
    else this.#addMatching(revision)
  }

  #podAdded(pod: Pod): void {
    if (pod.metadata.deletionTimestamp) return this.#podDeleted(pod)
    if (controllerOf(pod)) {
      const set = this.#setOf(pod)
      if (!set) return
      this.#expectations.creationObserved(keyOf(set))
      this.#queue.add(keyOf(set))
    } else this.#addMatching(pod)
  }

  #podUpdated(pod: Pod, old: Pod): void {
    if (pod.metadata.deletionTimestamp) return this.#podDeleted(pod)
    const controller = controllerOf(pod)
    const reowned = controller?.uid !== controllerOf(old)?.uid
    if (reowned) this.#addSetOf(old)
    if (controller) {
      const set = this.#setOf(pod)
      if (!set) return
      this.#queue.add(keyOf(set))
      const minReadySeconds = set.spec?.minReadySeconds ?? 0
      if (minReadySeconds > 0 && isPodReady(pod) && !isPodReady(old))
        this.#queue.addAfter(keyOf(set), minReadySeconds * 1000 + 1000)
    } else if (reowned || !semanticEqual(pod.metadata.labels, old.metadata.labels)) this.#addMatching(pod)
  }

  #podDeleted(pod: Pod): void {
    const set = this.#setOf(pod)
    if (!set) return
    this.#expectations.deletionObserved(keyOf(set), keyOf(pod))
    this.#queue.add(keyOf(set))
  }

  #addMatching({ metadata }: KubeObject): void {
    for (const set of this.#sets.list(metadata.namespace))
      if (matchesSelector(cachedSelectorOf(set.spec?.selector), metadata.labels)) this.#queue.add(keyOf(set))
  }

  #addSetOf(object: KubeObject): void {
    const set = this.#setOf(object)
    if (set) this.#queue.add(keyOf(set))
  }

  #setOf(object: KubeObject): DaemonSet | undefined {
    const controller = controllerOf(object)
    if (controller?.kind !== 'DaemonSet') return undefined
    const set = this.#sets.get(object.metadata.namespace, controller.name)
    return set?.metadata.uid === controller.uid ? set : undefined
  }
}

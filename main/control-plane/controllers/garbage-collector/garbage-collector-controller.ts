import type { ApiClient, Informer, Informers } from '../../../api/client/contract.ts'
import { defineController, type ControllerContext, type Outcome } from '../../../api/client/controller.ts'
import { discover } from '../../../api/client/discovery.ts'
import { RecentMap } from '../../../api/client/recent-map.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { OwnerReference } from '../../../api/generated/types.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import {
  decideCollection,
  foregroundFinalizer,
  orphanFinalizer,
  stateOfOwner,
  type Ownership,
  type OwnerState,
  type Propagation,
} from '../../../api/machinery/garbage-collection.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import type { Counter } from '../../../api/machinery/metrics/metric-set.ts'
import { objectKey, parseGroupVersion, type KubeObject } from '../../../api/machinery/object.ts'
import { isConflict, isNotFound } from '../../../api/machinery/status-error.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { counted, goneReason } from '../../../api/client/loop/wording.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { blockingDependents, OwnerGraph, type Effects, type GraphNode } from './graph.ts'
import { anyKind } from '../../../api/client/reconcile-record.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'

const dependentsNamedMax = 20
const recordKeyOf = ({ kind, namespace = '', name }: GraphNode): ObjectKey => `${kind.kind}/${namespace}/${name}`

/** Events are numerous and own nothing. */
const ignored = new Set(['/events', 'events.k8s.io/events'])
const rediscoverAfterMs = 1_000
const rediscoverRetryMs = 10_000
const absentOwnersMax = 500

/**
 * Deletes objects whose owners are gone, completes foreground deletions, and orphans dependents on request, for every
 * served kind. Follows pkg/controller/garbagecollector, but repeats discovery when a CRD or APIService changes instead
 * of every 30 s.
 */
export const garbageCollectorController = defineController({
  name: 'garbage-collector-controller',
  noun: 'references',
  queueName: 'garbage_collector_attempt_to_delete',
  workers: 20,
  setUp: (context, queue) => {
    const collector = new GarbageCollector(context, queue)
    void collector.start()
    return (key) => collector.sync(key)
  },
})

class GarbageCollector {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #queue: WorkQueue
  readonly #informers: Informers
  readonly #graph = new OwnerGraph((reference) => this.#kindOf(reference))
  /** By `<group>/<plural>`. */
  readonly #watched = new Map<string, { readonly kind: Kind; readonly stop: () => void }>()
  /** By `<group>/<kind>`. */
  readonly #kinds = new Map<string, Kind>()
  /** Keys held back until the initial sync is complete. */
  #early: Set<string> | undefined = new Set()
  /** Caches absent owners, to save one request per dependent. */
  readonly #absentOwners = new RecentMap<true>(absentOwnersMax)
  #rediscovering = false
  readonly #syncErrors: Counter

  constructor(context: ControllerContext, queue: WorkQueue) {
    this.#context = context
    this.#client = context.client
    this.#queue = queue
    this.#informers = context.informers
    context.process.expose('garbage-collector', () => this.#view())
    this.#syncErrors = context.metrics.counter(
      'garbagecollector_controller_resources_sync_error_total',
      'ALPHA',
      'Failures to refresh the list of collected resources',
      false,
    )
  }

  async start(): Promise<void> {
    await this.#discover()
    await this.#informers.whenSynced()
    const early = this.#early ?? []
    this.#early = undefined
    for (const key of early) this.#queue.add(key)
  }

  /** Discovers the served kinds, and retries until it succeeds. */
  async #discover(): Promise<void> {
    const { clock, scope, journal } = this.#context.process
    for (;;) {
      if (scope.closed) return
      try {
        const { resources, failures } = await discover(this.#client)
        for (const { groupVersion, message } of failures)
          journal.info('failed to discover some groups', { groups: `map[${groupVersion}:${message}]` })
        const failed = new Set(failures.map(({ groupVersion }) => parseGroupVersion(groupVersion).group))
        const present = new Set<string>()
        for (const { kind, verbs } of resources) {
          if (!['delete', 'list', 'watch'].every((verb) => verbs.includes(verb))) continue
          const id = `${kind.group}/${kind.plural}`
          present.add(id)
          this.#kinds.set(`${kind.group}/${kind.kind}`, kind)
          if (!ignored.has(id) && !this.#watched.has(id)) this.#follow(id, kind)
        }
        // Keep watching the kinds of groups whose discovery failed.
        for (const [id, { kind, stop }] of this.#watched) {
          if (present.has(id) || failed.has(kind.group)) continue
          stop()
          this.#watched.delete(id)
          this.#kinds.delete(`${kind.group}/${kind.kind}`)
        }
        this.#applyEffects(this.#graph.kindsChanged())
        this.#informers.start()
        return
      } catch (error) {
        if (scope.closed) return
        this.#syncErrors.add()
        journal.error('Failed to discover resources', { err: error })
        await clock.sleep(rediscoverRetryMs)
      }
    }
  }

  #follow(id: string, kind: Kind): void {
    const informer: Informer<KubeObject> = this.#informers.of(kind)
    const definesKinds =
      id === 'apiextensions.k8s.io/customresourcedefinitions' || id === 'apiregistration.k8s.io/apiservices'
    const changed = (): void => {
      if (definesKinds) this.#rediscoverSoon()
    }
    const stop = informer.onChange({
      added: (object) => {
        this.#applyEffects(this.#graph.put(kind, object))
        changed()
      },
      updated: (object) => {
        this.#applyEffects(this.#graph.put(kind, object))
        changed()
      },
      deleted: (object) => {
        this.#applyEffects(this.#graph.remove(object.metadata.uid!))
        changed()
      },
    })
    this.#watched.set(id, { kind, stop })
  }

  #rediscoverSoon(): void {
    if (this.#rediscovering || this.#early) return
    this.#rediscovering = true
    this.#context.process.clock.after(rediscoverAfterMs, () => {
      this.#rediscovering = false
      void this.#discover()
    })
  }

  #applyEffects({ examine, orphan, invalid }: Effects): void {
    for (const node of examine) this.#add(examineKey(node))
    for (const node of orphan) this.#add(`orphan ${titleOf(node)} ${node.uid}`)
    for (const { dependent, reference } of invalid) {
      const text = `[${reference.apiVersion}/${reference.kind}, namespace: ${dependent.namespace ?? ''}, name: ${reference.name}, uid: ${reference.uid}]`
      this.#context.events.event(
        referent(dependent),
        'Warning',
        'OwnerRefInvalidNamespace',
        `ownerRef ${text} does not exist in namespace ${quote(dependent.namespace ?? '')}`,
      )
    }
  }

  #add(key: string): void {
    if (this.#early) this.#early.add(key)
    else this.#queue.add(key)
  }

  #kindOf(reference: OwnerReference): Kind | undefined {
    return this.#kinds.get(`${parseGroupVersion(reference.apiVersion).group}/${reference.kind}`)
  }

  async sync(key: string): Promise<Outcome> {
    const node = this.#graph.get(key.slice(key.lastIndexOf(' ') + 1))
    if (!node) return void this.#context.explain(key)?.(goneReason('object'))
    if (key.startsWith('orphan ')) {
      const { size } = node.dependents
      this.#context.because(
        key,
        anyKind,
        () => prose`the deletion of ${node.kind.kind} ${code(node.name)} orphans ${counted(size, 'dependent')}`,
        () => 'removes the owner references, then the finalizer',
      )
      if (size > 0)
        this.#context.decided(key, {
          type: 'keeps',
          object: recordKeyOf(node),
          saw: prose`${node.kind.kind} ${code(node.name)} is deleted with the Orphan policy`,
          action: `keeps the ${size === 1 ? 'object' : `${size} objects`} that the ${node.kind.kind} owned`,
          others: [...node.dependents].slice(0, dependentsNamedMax).map(recordKeyOf),
        })
      await this.#orphanDependents(node)
    } else await this.#attemptToDeleteItem(key, node)
    return undefined
  }

  async #attemptToDeleteItem(key: string, node: GraphNode): Promise<void> {
    const { because } = this.#context
    const explain = this.#context.explain(key)
    if (node.beingDeleted && !node.deletingDependents) return explain?.('The object is already being deleted.')
    const latest = await this.#latest(node)
    if (!latest) {
      explain?.('The API server no longer has the object, so it queues any dependents.')
      this.#applyEffects(this.#graph.remove(node.uid))
      return
    }
    if (node.virtual) {
      explain?.('The object exists, but no watch has reported it yet.')
      if (this.#watched.has(`${node.kind.group}/${node.kind.plural}`)) this.#queue.addAfter(examineKey(node), 1_000)
      return
    }
    if (node.deletingDependents) return this.#processDeletingDependents(key, node)
    const references = latest.metadata.ownerReferences ?? []
    const owners = await this.#classifyReferences(node, references)
    const decision = decideCollection(owners, latest.metadata.finalizers, node.dependents.size > 0)
    switch (decision.outcome) {
      case 'unowned':
        return explain?.('The object has no owner, so it stays.')
      case 'unresolvable':
        return explain?.('A cluster-scoped object with a namespaced owner is never collected.')
      case 'owned':
        because(
          key,
          anyKind,
          () => prose`the object is still owned by ${ownersText(decision.owners)}`,
          () => 'leaves it',
        )
        if (decision.stale.length > 0) await this.#dropReferences(node, latest, decision.stale)
        return
      case 'delete':
        because(
          key,
          anyKind,
          () => ({
            clause: prose`${references.length > 1 ? prose`every owner (${ownersText(references)})` : prose`owner ${ownersText(references)}`} is ${decision.isAwaited ? 'being deleted' : 'gone'}`,
            values: {
              type: 'owner-gone',
              owners: references.map(({ kind, name }) => ({ kind, name })),
              isAwaited: decision.isAwaited,
            },
          }),
          () => `deletes the ${node.kind.kind}`,
        )
        // An ownership cycle would deadlock, so stop this object from blocking its owners.
        if (decision.isAwaited && [...node.dependents].some((dependent) => dependent.deletingDependents))
          await this.#unblockOwners(node, latest)
        return this.#delete(node, latest, decision.propagation)
    }
  }

  /** Reads the object from the API server. Undefined if it was deleted or replaced. */
  async #latest(node: GraphNode): Promise<KubeObject | undefined> {
    try {
      const found = await this.#client.get(node.kind, node.name, node.namespace)
      return found.metadata.uid === node.uid ? found : undefined
    } catch (error) {
      if (isNotFound(error)) return undefined
      throw error
    }
  }

  /** Stops at an owner that cannot be resolved, since that alone decides. */
  async #classifyReferences(node: GraphNode, references: readonly OwnerReference[]): Promise<Ownership[]> {
    const owners: Ownership[] = []
    for (const reference of references) {
      const state = await this.#ownerState(node, reference)
      owners.push({ reference, state })
      if (state === 'unresolvable') break
    }
    return owners
  }

  async #ownerState(node: GraphNode, reference: OwnerReference): Promise<OwnerState> {
    const known = this.#graph.get(reference.uid)
    if (known && !known.virtual && OwnerGraph.fits(node, known) && OwnerGraph.isNamedBy(known, reference))
      return known.deletingDependents ? 'waiting' : 'present'
    const kind = this.#kindOf(reference)
    if (!kind) throw new Error(`unable to get REST mapping for ${reference.apiVersion}/${reference.kind}.`)
    if (kind.namespaced && node.namespace === undefined) return 'unresolvable'
    const namespace = kind.namespaced ? node.namespace : undefined
    const key = [kind.group, kind.kind, namespace, reference.name, reference.uid].join('/')
    if (this.#absentOwners.get(key)) return 'absent'
    try {
      const { metadata } = await this.#client.get(kind, reference.name, namespace)
      if (metadata.uid === reference.uid) return stateOfOwner(metadata)
    } catch (error) {
      if (!isNotFound(error)) throw error
    }
    this.#absentOwners.set(key, true)
    return 'absent'
  }

  async #processDeletingDependents(key: string, node: GraphNode): Promise<void> {
    const blocking = blockingDependents(node)
    if (blocking.length === 0) {
      this.#context.because(
        key,
        anyKind,
        () => 'no dependent blocks the foreground deletion',
        () => 'removes the finalizer',
      )
      return this.#removeFinalizer(node, foregroundFinalizer)
    }
    this.#context.decided(key, {
      type: 'waits',
      object: recordKeyOf(node),
      saw: prose`${node.kind.kind} ${code(node.name)} is deleted in the foreground and still owns other objects (dependents)`,
      action: 'keeps the owner until its dependents are gone',
      awaits: blocking.slice(0, dependentsNamedMax).map(recordKeyOf),
    })
    for (const dependent of blocking) if (!dependent.deletingDependents) this.#queue.add(examineKey(dependent))
  }

  async #orphanDependents(owner: GraphNode): Promise<void> {
    const results = await Promise.allSettled(
      [...owner.dependents].map((dependent) =>
        this.#dropReferences(
          dependent,
          undefined,
          dependent.owners.filter((reference) => reference.uid === owner.uid),
        ),
      ),
    )
    const failed = results.find((result) => result.status === 'rejected')
    if (failed) throw new Error(`failed to orphan dependents of owner ${owner.name}: ${errorMessage(failed.reason)}`)
    await this.#removeFinalizer(owner, orphanFinalizer)
  }

  async #removeFinalizer(node: GraphNode, finalizer: string): Promise<void> {
    for (let tries = 0; ; tries++) {
      const latest = await this.#latest(node)
      const present = latest?.metadata.finalizers ?? []
      if (!latest || !present.includes(finalizer)) return
      const finalizers = present.filter((each) => each !== finalizer)
      try {
        await this.#client.patch(node.kind, node.name, node.namespace, 'merge', {
          metadata: { resourceVersion: latest.metadata.resourceVersion, finalizers },
        })
        return
      } catch (error) {
        if (isNotFound(error)) return
        if (!isConflict(error) || tries >= 5) throw error
      }
    }
  }

  /** `latest` is needed only for kinds without strategic merge patch. */
  async #dropReferences(
    node: GraphNode,
    latest: KubeObject | undefined,
    references: readonly OwnerReference[],
  ): Promise<void> {
    const gone = new Set(references.map((reference) => reference.uid))
    try {
      if (node.kind.schema !== '') {
        const ownerReferences = [...gone].map((uid) => ({ $patch: 'delete', uid }))
        await this.#client.patch(node.kind, node.name, node.namespace, 'strategic', {
          metadata: { uid: node.uid, ownerReferences },
        })
        return
      }
      const current = latest ?? (await this.#latest(node))
      if (!current) return
      const ownerReferences = (current.metadata.ownerReferences ?? []).filter((reference) => !gone.has(reference.uid))
      await this.#client.patch(node.kind, node.name, node.namespace, 'merge', {
        metadata: { resourceVersion: current.metadata.resourceVersion, ownerReferences },
      })
    } catch (error) {
      if (!isNotFound(error)) throw error
    }
  }

  async #unblockOwners(node: GraphNode, latest: KubeObject): Promise<void> {
    const ownerReferences = (latest.metadata.ownerReferences ?? []).map((reference) => ({
      ...reference,
      blockOwnerDeletion: false,
    }))
    await this.#client.patch(node.kind, node.name, node.namespace, 'merge', { metadata: { ownerReferences } })
  }

  async #delete(node: GraphNode, latest: KubeObject, propagationPolicy: Propagation): Promise<void> {
    const { deletionTimestamp, resourceVersion } = latest.metadata
    if (deletionTimestamp && propagationPolicy !== 'Foreground') return
    // The resourceVersion precondition catches an adoption between the read and the deletion. Other policies check only
    // the UID, because pod status changes often and unblocking has just changed the object.
    const preconditions = {
      uid: node.uid,
      ...(propagationPolicy === 'Background' ? { resourceVersion: resourceVersion! } : {}),
    }
    try {
      await this.#client.delete(node.kind, node.name, node.namespace, { propagationPolicy, preconditions })
    } catch (error) {
      if (!isNotFound(error)) throw error
      this.#applyEffects(this.#graph.remove(node.uid))
    }
  }

  #view(): object {
    let virtual = 0
    for (const node of this.#graph.nodes()) if (node.virtual) virtual++
    return { objects: this.#graph.size, virtual, kinds: this.#watched.size, ready: this.#early === undefined }
  }
}

const ownersText = (owners: readonly OwnerReference[]): Prose =>
  proseList(owners.map(({ kind, name }) => prose`${kind} ${code(name)}`))

/** The title makes the key readable; only the UID at its end is used. */
function examineKey(node: GraphNode): string {
  return `examine ${titleOf(node)} ${node.uid}`
}

function titleOf({ kind, namespace, name }: GraphNode): string {
  return `${kind.kind} ${objectKey(namespace, name)}`
}

/** A minimal object to record an event on. */
function referent(node: GraphNode): KubeObject {
  const { group, version, kind } = node.kind
  return {
    apiVersion: group === '' ? version : `${group}/${version}`,
    kind,
    metadata: { name: node.name, uid: node.uid, ...(node.namespace ? { namespace: node.namespace } : {}) },
  }
}

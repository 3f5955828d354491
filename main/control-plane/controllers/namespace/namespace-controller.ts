import type { ApiClient } from '../../../api/client/contract.ts'
import { defineController, type ControllerContext } from '../../../api/client/controller.ts'
import { discover, type DiscoveredResource } from '../../../api/client/discovery.ts'
import type { Namespace, Pod } from '../../../api/generated/types.ts'
import { kubernetesFinalizer, namespaceKind } from '../../../api/kinds/core/cluster/namespace.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { isConflict, isMethodNotSupported, isNotFound } from '../../../api/machinery/status-error.ts'
import { formatTime, timeOr0 } from '../../../api/machinery/time.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { namespaceConditions } from './conditions.ts'
import { anyKind } from '../../../api/client/reconcile-record.ts'
import { counted } from '../../../api/client/loop/wording.ts'
import { objectKey, objectKeyOf, type OwnDecision } from '../../../api/machinery/component-record.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'

/** Delays deletion, so that every API server has seen that the namespace is terminating. */
const deletionGracePeriodMs = 5_000
/** The estimated time for a finalizer to finish. */
const finalizerSeconds = 15
const examplesMax = 10

/**
 * Deletes the content of terminating namespaces, pods first, and finalizes them once they are empty. Follows
 * pkg/controller/namespace and its namespaced_resources_deleter.
 */
export const namespaceController = defineController({
  name: 'namespace-controller',
  noun: 'namespace',
  workers: 10,
  // Each retry lists every resource.
  queue: { maxDelayMs: 60_000 },
  setUp(context, queue) {
    const { process, informers } = context
    const namespaces = informers.of(namespaceKind)
    const seen = ({ metadata }: Namespace): void => {
      if (metadata.deletionTimestamp) queue.addAfter(metadata.name, deletionGracePeriodMs)
    }
    namespaces.onChange({ added: seen, updated: seen })
    return async (name) => {
      if (!namespaces.get(undefined, name)) return undefined
      const seconds = await deleteNamespace(context, name, () => process.clock.now())
      return seconds > 0 ? { requeueAfterMs: (Math.floor(seconds / 2) + 1) * 1000 } : undefined
    }
  },
})

/** Runs one deletion pass. Returns the estimated seconds until the remaining content is gone, or 0 when done. */
async function deleteNamespace(
  { client, because, decided }: ControllerContext,
  name: string,
  now: () => number,
): Promise<number> {
  let namespace: Namespace
  try {
    namespace = await client.get(namespaceKind, name)
  } catch (error) {
    if (isNotFound(error)) return 0
    throw error
  }
  if (!namespace.metadata.deletionTimestamp) return 0
  because(name, anyKind, () => prose`namespace ${code(name)} is being deleted`)
  if (namespace.status?.phase !== 'Terminating') {
    namespace = await client.update(
      namespaceKind,
      { ...namespace, status: { ...namespace.status, phase: 'Terminating' } },
      { subresource: 'status' },
    )
  }
  if (!namespace.spec?.finalizers?.length) return 0
  const content = new ContentDeleter(client, name, timeOr0(namespace.metadata.deletionTimestamp), now())
  await content.deleteAll()
  const left = [...content.remaining.values()].reduce((sum, count) => sum + count, 0)
  because(
    name,
    'Namespace',
    () => prose`namespace ${code(name)} has ${counted(left, content.podsRemain ? 'pod' : 'object')} left`,
  )
  const conditions = namespaceConditions(namespace.status?.conditions ?? [], content, formatTime(now()))
  if (conditions !== namespace.status?.conditions && conditions.length > 0) {
    namespace = await client.update(
      namespaceKind,
      { ...namespace, status: { ...namespace.status, conditions: [...conditions] } },
      { subresource: 'status' },
    )
  }
  const waits = waitsForContent(name, content)
  if (waits) decided(name, waits)
  if (content.deletionErrors.length > 0 || content.discoveryFailures.length > 0) {
    throw new Error(
      [...content.discoveryFailures.map((failure) => failure.message), ...content.deletionErrors].join(', '),
    )
  }
  if (content.estimateSeconds > 0) return content.estimateSeconds
  await finalize(client, namespace)
  return 0
}

function waitsForContent(name: string, content: ContentDeleter): OwnDecision | undefined {
  const waits = {
    type: 'waits',
    object: objectKey('Namespace', name),
    action: 'leaves the namespace Terminating',
  } as const
  const [failure] = content.discoveryFailures
  if (failure) {
    const saw = prose`the API ${code(failure.groupVersion)} does not answer, and may still have objects in namespace ${code(name)}`
    return { ...waits, saw, awaits: ['APIService//*'], isFault: true }
  }
  if (content.remaining.size === 0) return undefined
  const finalizers = proseList([...content.finalizers.keys()])
  const saw = finalizers
    ? prose`objects in namespace ${code(name)} are held by the finalizer ${finalizers}`
    : prose`pods in namespace ${code(name)} are still stopping`
  return { ...waits, saw, awaits: content.examples }
}

/** Removes the `kubernetes` finalizer and keeps any others. */
async function finalize(client: ApiClient, namespace: Namespace): Promise<void> {
  const finalizers = (namespace.spec?.finalizers ?? []).filter((finalizer) => finalizer !== kubernetesFinalizer)
  const { finalizers: _, ...spec } = namespace.spec ?? {}
  const changed: Namespace = { ...namespace, spec: { ...spec, ...(finalizers.length > 0 ? { finalizers } : {}) } }
  try {
    await client.update(namespaceKind, changed, { subresource: 'finalize' })
  } catch (error) {
    if (isNotFound(error)) return
    if (!isConflict(error)) throw error
    await finalize(client, await client.get(namespaceKind, namespace.metadata.name))
  }
}

/** Deletes a namespace's content and counts what remains. */
class ContentDeleter {
  readonly discoveryFailures: { groupVersion: string; message: string }[] = []
  readonly deletionErrors: string[] = []
  readonly remaining = new Map<string, number>()
  readonly finalizers = new Map<string, number>()
  /** A few of the remaining objects of each kind. */
  readonly examples: ObjectKey[] = []
  estimateSeconds = 0
  /** While pods remain, no other resource is deleted. */
  podsRemain = false
  readonly #client: ApiClient
  readonly #namespace: string
  readonly #deletedAt: number
  readonly #now: number

  constructor(client: ApiClient, namespace: string, deletedAt: number, now: number) {
    this.#client = client
    this.#namespace = namespace
    this.#deletedAt = deletedAt
    this.#now = now
  }

  async deleteAll(): Promise<void> {
    const { resources, failures } = await discover(this.#client)
    this.discoveryFailures.push(...failures)
    const deletable = resources.filter(({ kind, verbs }) => kind.namespaced && verbs.includes('delete'))
    const isPods = ({ kind }: DiscoveredResource): boolean => kind.group === '' && kind.plural === 'pods'
    // Delete pods first, so that their policies and configuration outlive them.
    for (const pods of deletable.filter(isPods)) await this.#deleteKind(pods)
    this.podsRemain = this.remaining.size > 0
    if (this.podsRemain) return
    await Promise.all(deletable.filter((resource) => !isPods(resource)).map((resource) => this.#deleteKind(resource)))
  }

  async #deleteKind(resource: DiscoveredResource): Promise<void> {
    try {
      await this.#emptyKind(resource)
    } catch (error) {
      this.deletionErrors.push(errorMessage(error))
    }
  }

  async #emptyKind({ kind, verbs }: DiscoveredResource): Promise<void> {
    if (!verbs.includes('list')) return
    const namespace = this.#namespace
    const before = await this.#client.list(kind, { namespace })
    if (before.items.length === 0) return
    const graceSeconds = kind.group === '' && kind.plural === 'pods' ? this.#graceOf(before.items as Pod[]) : 0
    const background = { propagationPolicy: 'Background' } as const
    if (verbs.includes('deletecollection')) {
      await this.#client.deleteCollection(kind, { namespace, ...background }).catch((error: unknown) => {
        if (!isNotFound(error) && !isMethodNotSupported(error)) throw error
      })
    } else {
      for (const { metadata } of before.items) {
        await this.#client.delete(kind, metadata.name, namespace, background).catch((error: unknown) => {
          if (!isNotFound(error)) throw error
        })
      }
    }
    const left = (await this.#client.list(kind, { namespace })).items
    if (left.length === 0) return
    this.remaining.set(`${kind.plural}.${kind.group}`, left.length)
    this.examples.push(...left.slice(0, examplesMax).map((object) => objectKeyOf(kind.kind, object)))
    const held = this.#countFinalizers(left)
    const seconds = graceSeconds || (held ? finalizerSeconds : 0)
    if (seconds === 0)
      throw new Error(
        `unexpected items still remain in namespace: ${namespace} for gvr: ${kind.group}/${kind.version}, Resource=${kind.plural}`,
      )
    this.estimateSeconds = Math.max(this.estimateSeconds, seconds)
  }

  /** The longest grace period of the running pods; 0 if it has already elapsed. */
  #graceOf(pods: readonly Pod[]): number {
    let seconds = 0
    for (const pod of pods) {
      if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') continue
      seconds = Math.max(seconds, pod.spec?.terminationGracePeriodSeconds ?? 0)
    }
    return this.#now - this.#deletedAt >= seconds * 1000 ? 0 : seconds
  }

  #countFinalizers(objects: readonly KubeObject[]): boolean {
    let held = false
    for (const { metadata } of objects) {
      for (const finalizer of metadata.finalizers ?? []) {
        held = true
        this.finalizers.set(finalizer, (this.finalizers.get(finalizer) ?? 0) + 1)
      }
    }
    return held
  }
}

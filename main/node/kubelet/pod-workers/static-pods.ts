import type { ApiClient } from '../../../api/client/contract.ts'
import type { Node, Pod } from '../../../api/generated/types.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { canonicalJson, fnv32a } from '../../../api/machinery/hash.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import { isAlreadyExists, isNotFound } from '../../../api/machinery/status-error.ts'
import { isMirrorPod, mirrorAnnotation } from '../../../api/machinery/pod.ts'
import type { Process } from '../../../kernel/machine.ts'

/** The source of static pods: the manifests at staticPodPath. */
export interface ManifestSource {
  list(): readonly { readonly path: string; readonly pod: Pod }[]
  /** Returns an unsubscribe function. */
  onChange(listener: () => void): () => void
}

const hashAnnotation = 'kubernetes.io/config.hash'
const sourceAnnotation = 'kubernetes.io/config.source'
const seenAnnotation = 'kubernetes.io/config.seen'

export function isStaticPod(pod: Pod): boolean {
  return pod.metadata.annotations?.[sourceAnnotation] === 'file' && !isMirrorPod(pod)
}

/**
 * Builds a static pod from its manifest. The name gets the node's name as a suffix, and the UID is a hash of the
 * manifest.
 */
export function staticPod(path: string, manifest: Pod, nodeName: string, now: number): Pod {
  const text = canonicalJson({ manifest, nodeName, path })
  const uid = [0, 1, 2, 3].map((salt) => fnv32a(`${salt}${text}`).toString(16).padStart(8, '0')).join('')
  const pod = structuredClone(manifest)
  pod.apiVersion = 'v1'
  pod.kind = 'Pod'
  pod.metadata = {
    ...pod.metadata,
    name: `${manifest.metadata.name}-${nodeName.toLowerCase()}`,
    namespace: manifest.metadata.namespace || 'default',
    uid,
    annotations: {
      ...manifest.metadata.annotations,
      [hashAnnotation]: uid,
      [seenAnnotation]: formatTime(now),
      [sourceAnnotation]: 'file',
    },
  }
  pod.spec = {
    ...pod.spec!,
    nodeName,
    tolerations: [...(pod.spec?.tolerations ?? []), { effect: 'NoExecute', operator: 'Exists' }],
  }
  podKind.strategy.defaults?.(pod)
  return pod
}

/** The mirror pod that represents a static pod in the API. */
function mirrorOf(pod: Pod, node: Node | undefined): Pod {
  const { uid: _uid, ...metadata } = pod.metadata
  return {
    ...pod,
    metadata: {
      ...metadata,
      annotations: { ...metadata.annotations, [mirrorAnnotation]: pod.metadata.annotations![hashAnnotation]! },
      ...(node?.metadata.uid
        ? {
            ownerReferences: [
              { apiVersion: 'v1', kind: 'Node', name: node.metadata.name, uid: node.metadata.uid, controller: true },
            ],
          }
        : {}),
    },
  }
}

const retryMs = 5_000

/**
 * Maintains one mirror pod per static pod. Recreates it when the manifest changes or it is deleted, and deletes
 * orphaned mirror pods.
 */
export class MirrorPods {
  readonly #process: Process
  readonly #client: ApiClient
  readonly #node: () => Node | undefined
  readonly #busy = new Set<string>()

  constructor(process: Process, client: ApiClient, node: () => Node | undefined) {
    this.#process = process
    this.#client = client
    this.#node = node
  }

  /** Creates, replaces or deletes the mirror pod of this name to match the static pod. */
  reconcile(name: string, statics: () => Pod | undefined, mirrors: () => Pod | undefined): void {
    if (this.#busy.has(name)) return
    this.#busy.add(name)
    void this.#run(statics, mirrors)
      .catch((error: unknown) => {
        this.#process.journal.error('Failed creating a mirror pod', { pod: name, err: error })
        this.#process.clock.after(retryMs, () => this.reconcile(name, statics, mirrors))
      })
      .finally(() => this.#busy.delete(name))
  }

  async #run(statics: () => Pod | undefined, mirrors: () => Pod | undefined): Promise<void> {
    const wanted = statics()
    const existing = mirrors()
    const current =
      wanted &&
      existing &&
      existing.metadata.annotations?.[mirrorAnnotation] === wanted.metadata.annotations?.[hashAnnotation] &&
      existing.metadata.deletionTimestamp === undefined
    if (current) return
    if (existing) {
      try {
        await this.#client.delete(podKind, existing.metadata.name, existing.metadata.namespace, {
          gracePeriodSeconds: 0,
          preconditions: { uid: existing.metadata.uid! },
        })
      } catch (error) {
        if (!isNotFound(error)) throw error
      }
    }
    // A mirror pod is owned by its Node, so wait until the Node exists.
    if (!wanted || !this.#node()) return
    try {
      await this.#client.create(podKind, mirrorOf(wanted, this.#node()))
    } catch (error) {
      if (!isAlreadyExists(error)) throw error
    }
  }
}

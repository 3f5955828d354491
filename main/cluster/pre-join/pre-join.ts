import type { ApiClient } from '../../api/client/contract.ts'
import type { Node } from '../../api/generated/types.ts'
import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import { podKind } from '../../api/kinds/core/pod/pod.ts'
import type { Kind } from '../../api/kinds/kind.ts'
import { csiNodeKind } from '../../api/kinds/storage/csi-node.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { isPodReady } from '../../api/machinery/pod.ts'
import { storageKey } from '../../control-plane/apiserver/storage/keys.ts'
import { withVersion, type StoredObjects } from '../../control-plane/apiserver/storage/stored-objects.ts'
import { certificateAuthority } from '../../control-plane/controllers/certificate-signing-request/authority.ts'
import { CidrPool } from '../../control-plane/controllers/node-ipam/cidr-pool.ts'
import { ttlSecondsFor } from '../../control-plane/controllers/ttl/ttl-controller.ts'
import { EtcdError, type EtcdClient } from '../../control-plane/etcd/client.ts'
import { etcdClient } from '../../control-plane/etcd/network-client.ts'
import type { Process } from '../../kernel/machine.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import { machineIds } from '../../node/kubelet/node-status/node-object.ts'
import type { ClusterOptions } from '../spec/cluster-options.ts'
import type { ClusterNode } from '../nodes/cluster-node.ts'
import { addressesOfMachine } from '../spec/spec.ts'
import { issueKubeletClient } from './client-certificate.ts'
import { copyNodeObjects, type NodeObjects } from './node-objects.ts'

export interface PreJoinOptions {
  readonly options: ClusterOptions
  readonly nodes: ReadonlyMap<string, ClusterNode>
  /** Maps each worker to pre-join to its template node. */
  readonly templates: ReadonlyMap<string, string>
  readonly etcd: Endpoint
  readonly stored: StoredObjects
  readonly onProgress: (step: string) => void
}

const pollMs = 100
const templateTimeoutMs = 15_000
/** Writes in flight, and kubelets started per wave: few enough that API Priority and Fairness rejects none. */
const writesAtOnce = 500
const nodesPerWave = 25
const waveMs = 10

/**
 * Starts workers as if they had already joined: writes their objects to etcd, as a restored snapshot would, and issues
 * their certificates. Does nothing if the nodes that join normally do not become Ready.
 */
export async function preJoin(process: Process, client: ApiClient, how: PreJoinOptions): Promise<void> {
  const { options, nodes, templates } = how
  const joined = await awaitJoined(process, client, how)
  if (!joined) return
  const workers = copyTemplates(process, joined, how)
  const etcd = etcdClient(process, [how.etcd])
  const write = async (kind: Kind, objects: readonly KubeObject[]): Promise<void> => {
    for (let at = 0; at < objects.length; at += writesAtOnce) {
      const batch = objects.slice(at, at + writesAtOnce)
      await Promise.all(batch.map((object) => create(process, etcd, how.stored, kind, object)))
    }
  }
  // Pods first, or the DaemonSet controller would create its own.
  await write(
    podKind as Kind,
    workers.map(({ pod }) => pod),
  )
  await write(
    nodeKind as Kind,
    workers.map(({ node }) => node),
  )
  await write(
    csiNodeKind as Kind,
    workers.map(({ csiNode }) => csiNode),
  )
  const authority = certificateAuthority(options.keyPairs.ca)
  for (const [index, { node, pod }] of workers.entries()) {
    const { name } = node.metadata
    const credentials = issueKubeletClient(authority, name, process.random, process.clock.now())
    nodes.get(name)!.startJoined(credentials, node.spec!.podCIDRs!, pod.metadata.uid!)
    if ((index + 1) % nodesPerWave > 0) continue
    how.onProgress(`${nodes.size - templates.size + index + 1} of ${nodes.size} nodes have started`)
    await process.clock.sleep(waveMs)
  }
}

interface Joined {
  readonly nodes: readonly Node[]
  readonly objects: ReadonlyMap<string, NodeObjects>
}

/** Waits until every other node has its pod CIDR, and the templates are Ready and run kube-proxy. */
async function awaitJoined(
  { clock }: Process,
  client: ApiClient,
  { nodes: all, templates }: PreJoinOptions,
): Promise<Joined | undefined> {
  const wanted = new Set(templates.values())
  const read = async (): Promise<Joined | undefined> => {
    const { items: nodes } = await client.list(nodeKind)
    if (nodes.filter(({ spec }) => spec?.podCIDR).length < all.size - templates.size) return undefined
    const { items: pods } = await client.list(podKind, {
      namespace: 'kube-system',
      labelSelector: 'k8s-app=kube-proxy',
    })
    const { items: csiNodes } = await client.list(csiNodeKind)
    const podOn = new Map(pods.filter(isPodReady).map((pod) => [pod.spec!.nodeName, pod]))
    const csiNodeOf = new Map(csiNodes.map((csiNode) => [csiNode.metadata.name, csiNode]))
    const objects = new Map<string, NodeObjects>()
    for (const node of nodes) {
      const { name } = node.metadata
      const [pod, csiNode] = [podOn.get(name), csiNodeOf.get(name)]
      if (wanted.has(name) && isSettled(node) && pod && csiNode) objects.set(name, { node, csiNode, pod })
    }
    return objects.size === wanted.size ? { nodes, objects } : undefined
  }
  for (const deadline = clock.now() + templateTimeoutMs; clock.now() < deadline; await clock.sleep(pollMs)) {
    const joined = await read().catch(() => undefined)
    if (joined) return joined
  }
  return undefined
}

function isSettled({ spec, status }: Node): boolean {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready')
  return ready?.status === 'True' && !spec?.taints?.length
}

function copyTemplates(process: Process, joined: Joined, { options, nodes, templates }: PreJoinOptions): NodeObjects[] {
  const { random, kernel } = process
  const pools = options.spec.podCidr.split(',').map((cidr, family) => {
    const used = joined.nodes.flatMap(({ spec }) => spec?.podCIDRs?.[family] ?? [])
    const pool = new CidrPool(cidr, Number(used[0]!.split('/')[1]))
    for (const each of used) pool.occupy(each)
    return pool
  })
  const podNames = new Set<string>()
  const newPodName = (prefix: string): string => {
    for (;;) {
      const name = prefix + random.suffix(5)
      if (!podNames.has(name) && podNames.add(name)) return name
    }
  }
  return [...templates].map(([name, templateName]) => {
    const template = joined.objects.get(templateName)!
    const { machine, spec } = nodes.get(name)!
    const facts = {
      name,
      ...machineIds(kernel.random, name, machine.boots),
      addresses: addressesOfMachine(options.spec, spec),
      podCidrs: pools.map((pool) => pool.allocate()!),
      podName: newPodName(template.pod.metadata.generateName!),
      ttlSeconds: ttlSecondsFor(nodes.size),
    }
    return copyNodeObjects(template, facts, random)
  })
}

/** Leaves an existing object alone, so it is safe to retry after a lost response. */
async function create(
  { clock }: Process,
  etcd: EtcdClient,
  stored: StoredObjects,
  kind: Kind,
  object: KubeObject,
): Promise<void> {
  const key = storageKey(kind.storagePrefix!, object.metadata.namespace, object.metadata.name)
  const value = stored.encode(withVersion(object, undefined))
  for (;;) {
    try {
      await etcd.txn({
        compare: [{ key, target: 'mod', result: 'equal', value: 0 }],
        success: [{ type: 'put', request: { key, value } }],
        failure: [],
      })
      return
    } catch (error) {
      if (!(error instanceof EtcdError)) throw error
      await clock.sleep(pollMs)
    }
  }
}

import type { Node } from '../../api/generated/types.ts'
import { InformerSet } from '../../api/client/informer.ts'
import { restClient } from '../../api/client/rest-client.ts'
import type { ApiClient } from '../../api/client/contract.ts'
import type { Kind } from '../../api/kinds/kind.ts'
import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import { secretKind } from '../../api/kinds/core/config/secret.ts'
import { kindFor } from '../../api/kinds/registry.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { isAlreadyExists } from '../../api/machinery/status-error.ts'
import { HttpClient } from '../../kernel/http.ts'
import type { Machine, Process, Program } from '../../kernel/machine.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import { adminCertificate } from '../external-input/external-inputs.ts'
import { awaitDaemonSet } from './await-daemon-set.ts'
import { bootstrapTokenSecret, type BootstrapToken } from '../../node-commands/kubeadm/bootstrap-token.ts'
import { roleLabels } from '../../node-commands/kubeadm/role-labels.ts'
import { rbacObjects } from '../../node-commands/kubeadm/rbac.ts'
import { namespaceKind } from '../../api/kinds/core/cluster/namespace.ts'

export interface InitProgress {
  readonly step: string
  /** Virtual time of the last progress. */
  readonly at: number
  readonly pendingNodes?: ReadonlySet<string>
  /** The scheduler or controller manager that start-up is still waiting for. */
  readonly manager?: string | undefined
}

export interface BootstrapOptions {
  readonly server: Endpoint
  readonly version: string
  readonly addons: readonly KubeObject[]
  /**
   * The ConfigMaps for later joins and upgrades. They are created in the background, because start-up does not need
   * them.
   */
  readonly configMaps: readonly KubeObject[]
  /** Installed after every node is Ready. Start-up does not wait for them. */
  readonly lateAddons: readonly KubeObject[]
  readonly nodes: readonly string[]
  /** The nodes to label as control-plane nodes. */
  readonly controlPlanes: readonly string[]
  /** The bootstrap token to create, for the machines that are waiting to join. */
  readonly bootstrapToken?: BootstrapToken
  readonly isRestart: boolean
  /** Called when the API server is ready and the bootstrap token exists. It may be that of an earlier start. */
  readonly onServing: (token: BootstrapToken | undefined) => void
  /**
   * Runs concurrently with the wait for nodes, after the add-ons are installed. `isNew` is true at the lab's first
   * start.
   */
  readonly addWorkers?: (process: Process, client: ApiClient, isNew: boolean) => Promise<void>
  readonly onProgress: (progress: InitProgress) => void
  /** Called when every node has been Ready. */
  readonly onReady: () => void
}

const retryMs = 250
/** The identity of kubeadm's super-admin.conf, which needs no binding. */
const superAdmin = { commonName: 'kubernetes-super-admin', organizations: ['system:masters'] }
/** A file on the node's disk with the UID of kube-system, which changes if etcd loses its data. */
const installedMarker = 'cluster-installed'

/** Add-ons are still being created, which goes on for a moment after the lab is ready. */
export const isInstalling = (machine: Machine): boolean =>
  machine.process('kubeadm') !== undefined && machine.disk.read(installedMarker) === undefined

/**
 * Bootstraps a preinstalled cluster, as `kubeadm init` does once the static pods have started: waits for the API
 * server, creates the RBAC objects, ConfigMaps and add-ons, waits until all nodes are Ready, and exits. It creates them
 * once, so what the user deletes stays deleted.
 */
export function bootstrapCluster(options: BootstrapOptions): (process: Process) => Program {
  return (process) => {
    const client = restClient(new HttpClient(process, options.server, superAdmin), {
      userAgent: `kubeadm/${options.version}`,
    })
    void (async () => {
      await untilServing(process, client)
      options.onProgress({ step: 'installing add-ons', at: process.clock.now() })
      const clusterId = await clusterIdOf(process, client)
      const isInstalled = new TextDecoder().decode(process.disk.read(installedMarker)) === clusterId
      const once = <T>(steps: readonly T[]): readonly T[] => (isInstalled ? [] : steps)
      await Promise.all(once(rbacObjects()).map((object) => install(process, client, object)))
      let token = options.bootstrapToken
      if (token && options.isRestart) token = await withEarlierValue(client, token)
      if (token) await createBootstrapToken(process, client, token)
      options.onServing(token)
      const written = Promise.all(once(options.configMaps).map((object) => install(process, client, object)))
      const created: KubeObject[] = []
      for (const object of once(options.addons)) if (await install(process, client, object)) created.push(object)
      const isNew = created.some(({ kind, metadata }) => kind === 'DaemonSet' && metadata.name === 'kube-proxy')
      await Promise.all([
        untilNodesReady(process, client, { ...options, controlPlanes: once(options.controlPlanes) }),
        options.addWorkers?.(process, client, isNew),
      ])
      // Only in a new lab: in a reopened one, the user may have broken kube-proxy on purpose.
      if (isNew) await awaitDaemonSet(process, client, 'kube-proxy', options.nodes.length)
      options.onReady()
      for (const object of once(options.lateAddons)) await install(process, client, object)
      await written
      if (!isInstalled)
        await process.disk
          .replace(installedMarker, new TextEncoder().encode(clusterId))
          .catch((error: Error) => process.disk.report(`cannot record that the cluster is installed: ${error.message}`))
      process.scope.close()
    })()
    return {}
  }
}

/** Waits for the API server of a cluster that the user installed, and adds nothing to it. */
export function awaitApiServer(server: Endpoint, onReady: () => void): (process: Process) => Program {
  return (process) => {
    const client = restClient(new HttpClient(process, server, adminCertificate), { userAgent: 'kubeadm' })
    void untilServing(process, client).then(() => {
      onReady()
      process.scope.close()
    })
    return {}
  }
}

async function untilServing(process: Process, client: ApiClient): Promise<void> {
  for (;;) {
    try {
      if ((await client.raw('GET', '/readyz')).status === 200) return
    } catch {
      // The API server is not listening yet.
    }
    await process.clock.sleep(retryMs)
  }
}

async function clusterIdOf(process: Process, client: ApiClient): Promise<string> {
  for (;;) {
    const system = await client.get(namespaceKind, 'kube-system').catch(() => undefined)
    if (system) return system.metadata.uid!
    await process.clock.sleep(retryMs)
  }
}

/** Creates the object, retrying on errors. Returns false if it already exists. */
async function install(process: Process, client: ApiClient, object: KubeObject): Promise<boolean> {
  const [group, version] = (object.apiVersion ?? '').includes('/')
    ? object.apiVersion!.split('/')
    : ['', object.apiVersion]
  const kind = kindFor(group!, object.kind!)
  if (!kind || kind.version !== version)
    throw new Error(`add-on ${object.kind} ${object.metadata?.name} has a kind that the API server does not serve`)
  for (;;) {
    try {
      await client.create(kind, object, { fieldManager: 'kubeadm' })
      return true
    } catch (error) {
      // Admission and address allocation can refuse an object from an earlier start before its name is checked.
      if (isAlreadyExists(error) || (await exists(client, kind, object))) return false
      process.journal.warning('Add-on could not be created yet', {
        kind: object.kind,
        name: object.metadata?.name,
        err: error,
      })
      await process.clock.sleep(retryMs)
    }
  }
}

/** Keeps the default token of an earlier start, so that tokens do not pile up and a saved join command still works. */
async function withEarlierValue(client: ApiClient, token: BootstrapToken): Promise<BootstrapToken> {
  const { type, metadata } = bootstrapTokenSecret(token)
  const list = await client
    .list(secretKind, { namespace: metadata.namespace, fieldSelector: `type=${type}` })
    .catch(() => undefined)
  const data = list?.items.find((secret) => secret.data?.description === btoa(token.description ?? ''))?.data
  const [id, secret] = [data?.['token-id'], data?.['token-secret']]
  return id && secret ? { ...token, id: atob(id), secret: atob(secret) } : token
}

/** Creates the token's Secret. It replaces one from an earlier start, which may have expired. */
async function createBootstrapToken(process: Process, client: ApiClient, token: BootstrapToken): Promise<void> {
  const secret = bootstrapTokenSecret(token)
  for (;;) {
    try {
      await client.create(secretKind, secret, { fieldManager: 'kubeadm' })
      return
    } catch (error) {
      if (isAlreadyExists(error))
        await client.delete(secretKind, secret.metadata.name, secret.metadata.namespace).catch(() => {})
      else await process.clock.sleep(retryMs)
    }
  }
}

async function exists(client: ApiClient, kind: Kind, object: KubeObject): Promise<boolean> {
  return client.get(kind, object.metadata.name, object.metadata.namespace).then(
    () => true,
    () => false,
  )
}

/** Labels a node as one of the control plane (kubeadm's mark-control-plane). */
function markControlPlane(process: Process, client: ApiClient, name: string): void {
  client
    .patch(nodeKind, name, undefined, 'strategic', { metadata: { labels: roleLabels } }, { fieldManager: 'kubeadm' })
    .catch(async (error: unknown) => {
      process.journal.warning('Could not mark the node as control-plane yet', { node: name, err: error })
      await process.clock.sleep(retryMs)
      markControlPlane(process, client, name)
    })
}

function untilNodesReady(
  process: Process,
  client: ApiClient,
  { nodes: names, controlPlanes, onProgress }: BootstrapOptions,
): Promise<void> {
  return new Promise((resolve) => {
    const missing = new Set(names)
    const report = (): void => onProgress({ step: 'waiting for nodes', at: process.clock.now(), pendingNodes: missing })
    report()
    const unmarked = new Set(controlPlanes)
    const informers = new InformerSet(process, client)
    const check = (node: Node): void => {
      const labels = node.metadata.labels ?? {}
      const isMarked = Object.keys(roleLabels).every((label) => labels[label] !== undefined)
      if (unmarked.delete(node.metadata.name) && !isMarked) markControlPlane(process, client, node.metadata.name)
      if (controlPlanes.includes(node.metadata.name) && !isMarked) return
      const ready = node.status?.conditions?.some(
        (condition) => condition.type === 'Ready' && condition.status === 'True',
      )
      if (!ready || !missing.delete(node.metadata.name)) return
      report()
      if (missing.size === 0) resolve()
    }
    informers.of(nodeKind).onChange({ added: check, updated: check })
    informers.start()
  })
}

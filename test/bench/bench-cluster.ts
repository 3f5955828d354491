/** An in-process cluster for benchmarks, on a virtual clock and without sockets. */
import type { ApiClient } from '../../main/api/client/contract.ts'
import { restClient } from '../../main/api/client/rest-client.ts'
import { deploymentKind } from '../../main/api/kinds/apps/deployment.ts'
import type { Container } from '../../main/api/generated/types.ts'
import { Cluster } from '../../main/cluster/cluster.ts'
import { adminCertificate } from '../../main/cluster/external-input/external-inputs.ts'
import { imageCatalogue } from '../../main/cluster/spec/image-catalogue.ts'
import { standardSpec } from '../../main/cluster/spec/spec.ts'
import { es256Tokens } from '../../main/control-plane/apiserver/pki/tokens.node.ts'
import { nodeHost } from '../../main/kernel/host.node.ts'
import { HttpClient } from '../../main/kernel/http.ts'
import { createPki } from '../../main/control-plane/apiserver/pki/pki.node.ts'
import { useNativeCrypto } from '../../main/api/machinery/x509/native-crypto.node.ts'

export interface BenchCluster {
  readonly cluster: Cluster
  readonly client: ApiClient
  /** Creates a Deployment and runs until all its pods are Ready. Throws after ten virtual minutes. */
  deploy(name: string, replicas: number, container: Partial<Container>): Promise<void>
}

/** Boots `nodes` workers and runs until every node is Ready. With `HISTORY=0`, it keeps no history, like a headless lab. */
export async function bootBenchCluster(nodes: number): Promise<BenchCluster> {
  const epoch = Date.UTC(2026, 0, 5, 9)
  useNativeCrypto()
  const pki = createPki({ now: epoch })
  const cluster = new Cluster({
    spec: standardSpec('bench', 1, nodes),
    host: nodeHost,
    epoch,
    tokens: es256Tokens(pki.tokenKey),
    caCertificate: pki.ca.certificate,
    keyPairs: pki,
    images: imageCatalogue,
    keepsHistory: process.env.HISTORY !== '0',
  })
  const { kernel } = cluster
  let client!: ApiClient
  cluster.machines.get('controlplane')!.start('bench', (process) => {
    client = restClient(new HttpClient(process, cluster.server, adminCertificate), { userAgent: 'bench' })
    return {}
  })
  cluster.boot()
  let ready = false
  void cluster.ready.then(() => {
    ready = true
  })
  await kernel.runWhile(() => !ready, 300_000, 'every node Ready')
  return {
    cluster,
    client,
    async deploy(name, replicas, container) {
      const started = kernel.now()
      const labels = { app: name }
      const template = {
        metadata: { labels },
        spec: { containers: [{ name: 'main', image: 'nginx:1.14', ...container }] },
      }
      await kernel.settle(
        client.create(deploymentKind, {
          apiVersion: 'apps/v1',
          kind: 'Deployment',
          metadata: { name, namespace: 'default' },
          spec: { replicas, selector: { matchLabels: labels }, template },
        }),
      )
      for (;;) {
        const { status } = await kernel.settle(client.get(deploymentKind, name, 'default'))
        if (status?.readyReplicas === replicas) return
        if (kernel.now() - started > 600_000)
          throw new Error(`only ${status?.readyReplicas ?? 0} of ${replicas} pods are Ready after ten minutes`)
        await kernel.runFor(500)
      }
    },
  }
}

/** The process's CPU time in ms while `act` runs. */
export async function cpuMsOf(act: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage()
  await act()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}

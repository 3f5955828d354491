import { listenEtcd, type EtcdListener } from '../../control-plane/etcd/grpc/listener.node.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { externalEtcdClient } from '../../cluster/external-input/etcd-client.ts'
import type { PortKeys } from './port-keys.node.ts'

/** The endpoint and credentials (PEM) for reaching the cluster's etcd from the host. */
export interface EtcdAccess {
  readonly endpoint: string
  /** With several control-plane nodes: an endpoint for each member, by node address. */
  readonly members?: Readonly<Record<string, string>>
  readonly ca: string
  readonly certificate: string
  readonly key: string
}

export interface EtcdEndpoints {
  readonly access: EtcdAccess
  close(): void
}

/** Opens etcd's gRPC endpoint on 127.0.0.1, for etcdctl. Only the certificate of the lab's kubeconfig is admitted. */
export async function openEtcdEndpoints(cluster: Cluster, pki: PortKeys): Promise<EtcdEndpoints> {
  const listen = (member?: string): Promise<EtcdListener> =>
    listenEtcd({
      client: () => externalEtcdClient(cluster)(member),
      enter: (label, data, run) => cluster.inputs.enter(label, member ? { ...data, member } : data, run),
      gate: cluster.options.outputGate,
      tls: { key: pki.server.key, cert: pki.server.certificate, ca: pki.ca.certificate },
    })
  const urlOf = ({ port }: EtcdListener): string => `https://127.0.0.1:${port}`
  const addresses = cluster.options.spec.machines
    .filter(({ role }) => role === 'control-plane')
    .map(({ address }) => address)
  const listener = await listen()
  const members = addresses.length > 1 ? await Promise.all(addresses.map(listen)) : []
  return {
    access: {
      endpoint: urlOf(listener),
      ...(members.length > 0 && {
        members: Object.fromEntries(members.map((each, at) => [addresses[at]!, urlOf(each)])),
      }),
      ca: pki.ca.certificate,
      certificate: pki.admin.certificate,
      key: pki.admin.key,
    },
    close: () => [listener, ...members].forEach((each) => each.close()),
  }
}

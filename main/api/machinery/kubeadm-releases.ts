import type { Release } from './releases.ts'

/** The constants and defaults that differ between releases of kubeadm. */
export interface KubeadmRelease {
  /** Image tags. */
  readonly etcd: string
  readonly coreDns: string
  readonly pause: string
  /** The `mode` that it writes to kube-proxy's configuration. */
  readonly proxyMode: '' | 'iptables'
  /** Whether the controller manager's pod mounts the FlexVolume plugin directory. */
  readonly mountsFlexVolumes: boolean
  /** Whether `extraArgs` are sorted in among the default flags, rather than appended in their order. */
  readonly sortsExtraArgs: boolean
  /** How long an upgrade waits for its health check Job. */
  readonly healthCheckJobMs: number
}

export const kubeadmReleases: Readonly<Record<Release, KubeadmRelease>> = {
  '1.35': {
    etcd: '3.6.6-0',
    coreDns: 'v1.13.1',
    pause: '3.10.1',
    proxyMode: '',
    mountsFlexVolumes: true,
    sortsExtraArgs: true,
    healthCheckJobMs: 15_000,
  },
  '1.36': {
    etcd: '3.6.8-0',
    coreDns: 'v1.14.2',
    pause: '3.10.2',
    proxyMode: '',
    mountsFlexVolumes: false,
    sortsExtraArgs: false,
    healthCheckJobMs: 60_000,
  },
  '1.37': {
    etcd: '3.7.0-0',
    coreDns: 'v1.14.6',
    pause: '3.10.2',
    proxyMode: 'iptables',
    mountsFlexVolumes: false,
    sortsExtraArgs: false,
    healthCheckJobMs: 60_000,
  },
}

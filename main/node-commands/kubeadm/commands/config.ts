import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import type { Run } from '../run.ts'
import { kubeletConfiguration } from '../kubelet-config.ts'

const repository = 'registry.k8s.io'

function images(run: Run): string[] {
  const from = run.text('image-repository') ?? repository
  const version = run.text('kubernetes-version') ?? run.version
  const components = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'].map(
    (name) => `${from}/${name}:${version}`,
  )
  return [
    ...components,
    `${from === repository ? `${repository}/coredns` : from}/coredns:v1.14.2`,
    `${from}/pause:3.10.2`,
    `${from}/etcd:3.6.8-0`,
  ]
}

export async function configImagesList(run: Run): Promise<void> {
  await run.print(...images(run))
}

/** `kubeadm config images pull`: pulls each image with crictl. */
export async function configImagesPull(run: Run): Promise<void> {
  for (const image of images(run)) {
    const child = run.context.spawn(['crictl', 'pull', image])
    if ((await child.wait()) !== 0) throw new Error(`failed to pull image ${JSON.stringify(image)}`)
    await run.print(`[config/images] Pulled ${image}`)
  }
}

const nodeRegistration = {
  criSocket: 'unix:///var/run/containerd/containerd.sock',
  imagePullPolicy: 'IfNotPresent',
  imagePullSerial: true,
  name: 'node',
  taints: null,
}
const timeouts = {
  controlPlaneComponentHealthCheck: '4m0s',
  discovery: '5m0s',
  etcdAPICall: '2m0s',
  kubeletHealthCheck: '4m0s',
  kubernetesAPICall: '1m0s',
  tlsBootstrap: '5m0s',
  upgradeManifests: '5m0s',
}
const apiVersion = 'kubeadm.k8s.io/v1beta4'

export async function configPrint(run: Run, kind: 'init' | 'join' | 'reset'): Promise<void> {
  await run.context.stdout.write(defaultDocuments(run, kind).map(formatYaml).join('---\n'))
}

export function defaultDocuments(run: Run, kind: 'init' | 'join' | 'reset'): object[] {
  const documents: object[] = []
  if (kind === 'init') {
    documents.push(
      {
        apiVersion,
        bootstrapTokens: [
          {
            groups: ['system:bootstrappers:kubeadm:default-node-token'],
            token: 'abcdef.0123456789abcdef',
            ttl: '24h0m0s',
            usages: ['signing', 'authentication'],
          },
        ],
        kind: 'InitConfiguration',
        localAPIEndpoint: { advertiseAddress: '1.2.3.4', bindPort: 6443 },
        nodeRegistration,
        timeouts,
      },
      {
        apiServer: {},
        apiVersion,
        caCertificateValidityPeriod: '87600h0m0s',
        certificateValidityPeriod: '8760h0m0s',
        certificatesDir: '/etc/kubernetes/pki',
        clusterName: 'kubernetes',
        controllerManager: {},
        dns: {},
        encryptionAlgorithm: 'RSA-2048',
        etcd: { local: { dataDir: '/var/lib/etcd' } },
        imageRepository: repository,
        kind: 'ClusterConfiguration',
        kubernetesVersion: '1.36.0',
        networking: { dnsDomain: 'cluster.local', serviceSubnet: '10.96.0.0/12' },
        proxy: {},
        scheduler: {},
      },
    )
    if (run.list('component-configs').includes('KubeletConfiguration'))
      documents.push(kubeletConfiguration(run.environment.spec))
  } else if (kind === 'join') {
    documents.push({
      apiVersion,
      caCertPath: '/etc/kubernetes/pki/ca.crt',
      discovery: {
        bootstrapToken: {
          apiServerEndpoint: 'kube-apiserver:6443',
          token: 'abcdef.0123456789abcdef',
          unsafeSkipCAVerification: true,
        },
        tlsBootstrapToken: 'abcdef.0123456789abcdef',
      },
      kind: 'JoinConfiguration',
      nodeRegistration,
      timeouts,
    })
  } else documents.push({ apiVersion, kind: 'ResetConfiguration' })
  return documents
}

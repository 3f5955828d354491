import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import { releaseOf } from '../../../api/machinery/releases.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { checkFixedFlags } from '../cluster-configuration.ts'
import { checkDeployable, controlPlaneImages, registry, resolveVersion, versionNotSimulated } from '../versions.ts'
import type { Run } from '../run.ts'
import { kubeletConfiguration } from '../kubelet-config.ts'

async function images(run: Run): Promise<string[]> {
  const version = await resolveVersion(run, run.text('kubernetes-version') ?? run.version)
  checkDeployable(run, version)
  if (!releaseOf(version)) throw versionNotSimulated(version)
  return controlPlaneImages(run, version, run.text('image-repository'))
}

export async function configImagesList(run: Run): Promise<void> {
  await run.print(...(await images(run)))
}

/** `kubeadm config images pull`: pulls each image with crictl. */
export async function configImagesPull(run: Run): Promise<void> {
  checkFixedFlags(run, ['cri-socket'])
  for (const image of await images(run)) {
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

type DefaultsKind = 'init' | 'join' | 'reset' | 'upgrade'

export async function configPrint(run: Run): Promise<void> {
  const kind = run.flags.subcommand[0]!.replace('-defaults', '') as DefaultsKind
  for (const name of run.list('component-configs')) {
    if (name === 'KubeProxyConfiguration')
      throw new NotSimulatedError(`kubeadm --component-configs ${name}`, "read kube-system's kube-proxy ConfigMap", {
        manual: 'administration.md#kubeadms-commands',
      })
    if (name !== 'KubeletConfiguration')
      throw new Error(`--component-configs needs to contain some of [KubeProxyConfiguration KubeletConfiguration]`)
  }
  await run.context.stdout.write(defaultDocuments(run, kind).map(formatYaml).join('---\n'))
}

export function defaultDocuments(run: Run, kind: DefaultsKind): object[] {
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
        imageRepository: registry,
        kind: 'ClusterConfiguration',
        kubernetesVersion: `${run.release}.0`,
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
  } else if (kind === 'upgrade') {
    const node = { certificateRenewal: true, etcdUpgrade: true, imagePullPolicy: 'IfNotPresent', imagePullSerial: true }
    const plan = { etcdUpgrade: true }
    documents.push({ apiVersion, apply: { ...node }, diff: {}, kind: 'UpgradeConfiguration', node, plan, timeouts })
  } else {
    const { criSocket } = nodeRegistration
    documents.push({
      apiVersion,
      certificatesDir: '/etc/kubernetes/pki',
      criSocket,
      kind: 'ResetConfiguration',
      timeouts,
    })
  }
  return documents
}

import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import { parseDuration } from '../../../api/machinery/time.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { bootstrapTokenSecret, randomToken, tokenPattern, tokenText, type BootstrapToken } from '../bootstrap-token.ts'
import {
  checkFixedFlags,
  clusterEndpoint,
  configurationFromFlags,
  localEndpoint,
  type ClusterConfiguration,
} from '../cluster-configuration.ts'
import { joinCommand } from './token.ts'
import { withConfigFile } from './config-file.ts'
import { kubeadmConfigMaps } from '../config-maps.ts'
import type { AddonPhase } from '../environment.ts'
import { caPath, pkiPhases, usesExternalCa } from '../phases/certs.ts'
import { kubeconfigPhases } from '../phases/kubeconfigs.ts'
import { manifestPhases, markControlPlane, waitForControlPlane, writeManifest } from '../phases/control-plane.ts'
import { startKubelet, waitForKubelet, waitForKubeletCertificate } from '../phases/kubelet.ts'
import { chosenPhases, runPhases, type Phase } from '../phases/phase.ts'
import { certificateKey, uploadCerts } from '../phases/upload-certs.ts'
import { controlPlaneChecks, nodeChecks, preflight, versionChecks } from '../phases/preflight.ts'
import type { Run } from '../run.ts'
import { kubeletConfiguration } from '../kubelet-config.ts'
import { finalizedKubeletKubeconfig, kubeletKubeconfigPath } from '../kubeconfig.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { ensureAdminBinding, rbacObjects } from '../rbac.ts'

const serverUrl = (run: Run, config: ClusterConfiguration): string =>
  `https://${clusterEndpoint(run, config).address}:6443`

const addonObjects = (run: Run, config: ClusterConfiguration, phase: AddonPhase): KubeObject[] => [
  ...rbacObjects(phase),
  ...run.environment.addonObjects(phase, {
    spec: config.spec,
    serverUrl: serverUrl(run, config),
    version: config.version,
    kubeadm: run.release,
  }),
]

function initPhases(token: BootstrapToken, key: string): Phase[] {
  return [
    [
      'preflight',
      async (run, { version }) => {
        await run.print('[preflight] Running pre-flight checks')
        await preflight(run, [
          ...versionChecks(run, version),
          ...(await controlPlaneChecks(run)),
          ...(await nodeChecks(run)),
        ])
      },
    ],
    ...pkiPhases,
    ...kubeconfigPhases('admin', 'super-admin', 'kubelet', 'controller-manager', 'scheduler'),
    ['etcd/local', (run, config) => writeManifest(run, config, 'etcd')],
    ...manifestPhases,
    ['kubelet-start', (run, { spec }) => startKubelet(run, formatYaml(kubeletConfiguration(spec)))],
    ['wait-control-plane', (run, config) => waitForKubelet(run).then(() => waitForControlPlane(run, config))],
    ['upload-config/kubeadm', (run, config) => uploadConfigMap(run, config, 'upload-config', 'kubeadm-config')],
    ['upload-config/kubelet', (run, config) => uploadConfigMap(run, config, 'kubelet', 'kubelet-config')],
    ['upload-certs', (run) => uploadCerts(run, key)],
    ['mark-control-plane', markControlPlane],
    [
      'bootstrap-token',
      async (run, config) => {
        await run.print(`[bootstrap-token] Using token: ${tokenText(token)}`)
        await ensureAdminBinding(run)
        await run.apply([bootstrapTokenSecret(token), ...addonObjects(run, config, 'bootstrap-token')])
        await uploadConfigMap(run, config, 'bootstrap-token', 'cluster-info')
      },
    ],
    [
      'kubelet-finalize/enable-client-cert-rotation',
      async (run) => {
        // Nothing in the cluster can sign the kubelet's request.
        if (usesExternalCa(run)) return
        await run.print(
          `[kubelet-finalize] Updating "${kubeletKubeconfigPath}" to point to a rotatable client certificate`,
        )
        await waitForKubeletCertificate(run)
        run.write(
          kubeletKubeconfigPath,
          finalizedKubeletKubeconfig(localEndpoint(run), run.read(caPath), run.environment.machine.name),
          0o600,
        )
      },
    ],
    [
      'addon/coredns',
      async (run, config) => {
        await run.apply(addonObjects(run, config, 'addon/coredns'))
        await run.print('[addons] Applied essential addon: CoreDNS')
      },
    ],
    [
      'addon/kube-proxy',
      async (run, config) => {
        await run.apply(addonObjects(run, config, 'addon/kube-proxy'))
        await run.print('[addons] Applied essential addon: kube-proxy')
      },
    ],
    ['show-join-command', (run, config) => showJoinCommand(run, config, token, key)],
  ]
}

/** `kubeadm init`, and `kubeadm init phase NAME`. */
export async function init(command: Run): Promise<void> {
  const run = await withConfigFile(command, 'init')
  checkFixedFlags(run)
  const config = await configurationFromFlags(run)
  const phases = chosenPhases(run, initPhases(initialToken(run), certificateKey(run)))
  if (run.flags.subcommand.length > 0) return runPhases(run, config, phases)
  const first = run.environment.spec.machines.find(({ role }) => role === 'control-plane')!
  if (first.name !== run.environment.machine.name)
    throw new Error(`a lab has one cluster: run kubeadm init on ${first.name}, and kubeadm join here`)
  if (run.environment.spec.cloud)
    throw new NotSimulatedError('kubeadm init in a cloud lab', 'use a lab without a cloud', {
      manual: 'administration.md#install-a-cluster',
    })
  await run.print(`[init] Using Kubernetes version: ${config.version}`)
  await runPhases(run, config, phases)
}

function initialToken(run: Run): BootstrapToken {
  const [, id, secret] =
    tokenPattern.exec(run.text('token') ?? tokenText(randomToken(run.environment.host.kernel, run.context.random))) ??
    []
  if (!id || !secret) throw new Error('the bootstrap token must have the form [a-z0-9]{6}.[a-z0-9]{16}')
  const ttlMs = parseDuration(run.text('token-ttl') ?? '24h')
  if (ttlMs === undefined) throw new Error('--token-ttl must be a duration, such as 24h')
  const description = "The default bootstrap token generated by 'kubeadm init'."
  return { id, secret, description, expiresAt: ttlMs === 0 ? undefined : run.now + ttlMs }
}

async function uploadConfigMap(run: Run, config: ClusterConfiguration, prefix: string, name: string): Promise<void> {
  const authority = name === 'cluster-info' ? run.read(caPath) : ''
  const maps = kubeadmConfigMaps(config.spec, serverUrl(run, config), authority, config)
  const map = maps.find(({ metadata }) => metadata.name === name)!
  await run.print(`[${prefix}] Creating the "${name}" ConfigMap in the "${map.metadata.namespace}" namespace`)
  await ensureAdminBinding(run)
  await run.apply([map])
}

function showJoinCommand(run: Run, { spec }: ClusterConfiguration, token: BootstrapToken, key: string): Promise<void> {
  const join = joinCommand(run, tokenText(token)).trim().replace(' --discovery', ' \\\n\t--discovery')
  const controlPlane = run.isSet('upload-certs')
    ? [
        'To add a control-plane node within two hours, run on it:',
        '',
        `  ${join} \\\n\t--control-plane --certificate-key ${key}`,
      ]
    : [
        'To add a control-plane node, copy the CAs and service account keys to it and run:',
        '',
        `  ${join} --control-plane`,
      ]
  return run.print(
    '',
    'Your Kubernetes control-plane has initialized successfully!',
    '',
    'To use kubectl on this node, run:',
    '',
    '  mkdir -p $HOME/.kube',
    '  cp /etc/kubernetes/admin.conf $HOME/.kube/config',
    '',
    'Nodes stay NotReady until you install a pod network. The sample manifests include one:',
    '',
    '  kubectl apply -f kube-flannel.yaml',
    '',
    ...(spec.loadBalancerAddress === undefined ? [] : [...controlPlane, '']),
    'To add a worker node, run on it:',
    '',
    join,
  )
}

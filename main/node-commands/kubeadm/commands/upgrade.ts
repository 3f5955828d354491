import { isNewerVersion, patchReleases } from '../../../api/machinery/kubernetes-version.ts'
import type { ConfigMap } from '../../../api/generated/types.ts'
import { daemonSetKind } from '../../../api/kinds/apps/daemon-set.ts'
import { configMapKind } from '../../../api/kinds/core/config-map.ts'
import { nodeKind } from '../../../api/kinds/core/node.ts'
import { podKind } from '../../../api/kinds/core/pod.ts'
import { releaseNamed, storedConfiguration } from '../cluster-configuration.ts'
import { renewExisting } from './certs.ts'
import { components, manifestPath } from '../phases/control-plane.ts'
import { writeKubeletConfiguration } from '../phases/kubelet.ts'
import { preflight } from '../phases/preflight.ts'
import { columns, type Run } from '../run.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { kubeletKubeconfigPath } from '../kubeconfig.ts'

const system = 'kube-system'
const restartMs = 5 * 60_000

const numbers = (version: string): number[] => version.replace(/^v/, '').split('.').map(Number)
const tagOf = (image = ''): string => image.slice(image.lastIndexOf(':') + 1)

/** The control plane's static pods on all nodes. */
async function instances(run: Run): Promise<{ component: string; node: string; version: string }[]> {
  const labelSelector = `tier=control-plane,component in (${components.join()})`
  const { items } = await run.client().list(podKind, { namespace: system, labelSelector })
  return items.map(({ metadata, spec }) => ({
    component: metadata.labels!['component']!,
    node: spec?.nodeName ?? '',
    version: tagOf(spec?.containers[0]?.image),
  }))
}

async function begin(run: Run): Promise<ConfigMap> {
  await run.print('[preflight] Running pre-flight checks.')
  const map = await run.clusterConfiguration('upgrade/config')
  await run.print('[upgrade] Running cluster health checks')
  const { items } = await run.client().list(nodeKind, { labelSelector: 'node-role.kubernetes.io/control-plane' })
  const down = items
    .filter(({ status }) => !status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True'))
    .map(({ metadata }) => metadata.name)
  const problem = `there are NotReady control-planes in the cluster: [${down.join(' ')}]`
  if (down.length > 0) await preflight(run, [{ name: 'ControlPlaneNodesReady', problem }])
  return map
}

export async function upgradePlan(run: Run): Promise<void> {
  const target = releaseNamed(run.flags.operands[0] ?? patchReleases[0])
  const current = storedConfiguration(run, await begin(run)).version
  await run.print(
    '[upgrade] Fetching available versions to upgrade to',
    `[upgrade/versions] Cluster version: ${current.replace(/^v/, '')}`,
    `[upgrade/versions] kubeadm version: ${run.version}`,
    `[upgrade/versions] Target version: ${target}`,
  )
  if (!isNewerVersion(target, current)) return
  const { items: nodes } = await run.client().list(nodeKind)
  const table = (rows: string[][]): string[] =>
    columns([['COMPONENT', 'NODE', 'CURRENT', 'TARGET'], ...rows.map((row) => [...row, target])])
  await run.print(
    '',
    "Components that must be upgraded manually after 'kubeadm upgrade apply':",
    ...table(nodes.map(({ metadata, status }) => ['kubelet', metadata.name, status?.nodeInfo?.kubeletVersion ?? ''])),
    '',
    `Upgrade to ${target}:`,
    ...table([
      ...(await instances(run)).map(({ component, node, version }) => [component, node, version]),
      ['kube-proxy', '', current],
    ]),
    '',
    'You can now apply the upgrade by executing the following command:',
    '',
    `\tkubeadm upgrade apply ${target}`,
    '',
  )
  if (isNewerVersion(target, run.version))
    await run.print(`Note: Before you can perform this upgrade, you have to update kubeadm to ${target}.`)
}

/**
 * `kubeadm upgrade apply`: writes the new version to this node's static pod manifests, one at a time, and to the
 * cluster's configuration.
 */
export async function upgradeApply(run: Run): Promise<void> {
  const [wanted] = run.flags.operands
  if (wanted === undefined) throw new Error('missing one or more required arguments. Required arguments: [version]')
  if (!/^v?\d+\.\d+\.\d+$/.test(wanted))
    throw new Error(
      `version ${JSON.stringify(wanted)} doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`,
    )
  const version = `v${wanted.replace(/^v/, '')}`
  const map = await begin(run)
  await run.print(`[upgrade/preflight] You have chosen to upgrade the cluster version to ${JSON.stringify(version)}`)
  checkSkew(run, version)
  if (!patchReleases.some((release) => release === version))
    run.context.notSimulated(`Kubernetes ${version}`, `the components will report it, and behave as ${run.version}`, {
      manual: 'administration.md',
    })
  if (run.isSet('dry-run')) return run.print('[upgrade/successful] Finished dryrunning successfully!')
  if (!run.isSet('yes') && !run.isSet('force')) await run.confirm('upgrade')
  await upgradeControlPlane(run, version)
  const client = run.client()
  const configuration = (map.data?.['ClusterConfiguration'] ?? '').replace(
    /kubernetesVersion: \S+/,
    `kubernetesVersion: ${version}`,
  )
  await run.print(
    '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace',
  )
  await client.patch(configMapKind, 'kubeadm-config', system, 'merge', {
    data: { ClusterConfiguration: configuration },
  })
  await upgradeKubeletConfiguration(run)
  await upgradeAddons(run, version)
  await run.print(
    '',
    `[upgrade] SUCCESS! A control plane node of your cluster was upgraded to ${JSON.stringify(version)}.`,
    '',
    '[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.',
  )
}

/** kube-proxy must not be newer than any API server, so the last control-plane node upgrades it. */
async function upgradeAddons(run: Run, version: string): Promise<void> {
  const behind = new Set((await instances(run)).filter((each) => each.version !== version).map(({ node }) => node))
  if (behind.size > 0)
    return run.print(
      `[upgrade/addon] Skipping upgrade of addons because control plane instances [${[...behind].join(' ')}] have not been upgraded`,
    )
  const containers = [{ name: 'kube-proxy', image: `registry.k8s.io/kube-proxy:${version}` }]
  try {
    await run
      .client()
      .patch(daemonSetKind, 'kube-proxy', system, 'strategic', { spec: { template: { spec: { containers } } } })
    await run.print('[addons] Applied essential addon: kube-proxy')
  } catch (error) {
    if (!isNotFound(error)) throw error
    await run.print('[upgrade/addon] Skipping kube-proxy, which is not installed')
  }
}

function checkSkew(run: Run, version: string): void {
  const [[, minor = 0], [, ownMinor = 0]] = [numbers(version), numbers(run.version)]
  const fatal = (why: string, skippable: boolean): void => {
    if (!skippable)
      throw new Error(
        `error execution phase preflight: the version argument is invalid due to these fatal errors:\n\n\t- ${why}\n\nPlease fix the misalignments highlighted above and try upgrading again`,
      )
    if (!run.isSet('force'))
      throw new Error(
        `error execution phase preflight: the version argument is invalid due to these errors:\n\n\t- ${why}\n\nCan be bypassed if you pass the --force flag`,
      )
  }
  if (minor > ownMinor)
    fatal(
      `Specified version to upgrade to ${JSON.stringify(version)} is at least one minor release higher than the kubeadm minor release (${minor} > ${ownMinor}). Such an upgrade is not supported`,
      false,
    )
  if (minor < ownMinor)
    fatal(`Kubeadm version ${run.version} can only be used to upgrade to Kubernetes version 1.${ownMinor}`, true)
  if (isNewerVersion(version, run.version))
    fatal(
      `Specified version to upgrade to ${JSON.stringify(version)} is higher than the kubeadm version ${JSON.stringify(run.version)}. Upgrade kubeadm first using the tool you used to install kubeadm`,
      true,
    )
}

async function upgradeControlPlane(run: Run, version: string): Promise<void> {
  const { files } = run.context
  const originals = new Map<string, string>()
  await run.print(
    `[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version ${JSON.stringify(version)} (timeout: 5m0s)...`,
  )
  for (const image of components.map((component) => `registry.k8s.io/${component}:${version}`))
    if (!(await run.crictl('pull', image)))
      await preflight(run, [{ name: 'ImagePull', problem: `failed to pull image ${image}` }])
  if (run.text('certificate-renewal') !== 'false') await renewExisting(run)
  for (const component of components) {
    const path = manifestPath(component)
    await run.print(`[upgrade/staticpods] Preparing for ${JSON.stringify(component)} upgrade`)
    const text = run.read(path)
    const next = text.replace(new RegExp(`(image: \\S+/${component}):\\S+`), `$1:${version}`)
    if (next === text) {
      await run.print(`[upgrade/staticpods] Current and new manifests of ${component} are equal, skipping upgrade`)
      continue
    }
    const backup = `/etc/kubernetes/tmp/kubeadm-backup-manifests-${new Date(run.now).toISOString().slice(0, 19).replace(/[T:]/g, '-')}`
    if (!files.exists(backup)) files.makeDirectory(backup, { parents: true, mode: 0o700 })
    files.write(`${backup}/${component}.yaml`, text, { mode: 0o600 })
    originals.set(path, text)
    files.write(path, next, { mode: 0o600 })
    await run.print(
      `[upgrade/staticpods] Moving new manifest to ${JSON.stringify(path)} and backing up old manifest to ${JSON.stringify(`${backup}/${component}.yaml`)}`,
      '[upgrade/staticpods] Waiting for the kubelet to restart the component',
      '[upgrade/staticpods] This can take up to 5m0s',
    )
    await untilRestarted(run, component, version).catch((error: Error) => {
      for (const [changed, original] of originals) run.write(changed, original, 0o600)
      throw new Error(`${error.message}; the old manifests were restored`)
    })
    await run.print(`[upgrade/staticpods] Component ${JSON.stringify(component)} upgraded successfully!`)
  }
  await run.print('[upgrade/control-plane] The control plane instance for this node was successfully upgraded!')
}

async function untilRestarted(run: Run, component: string, version: string): Promise<void> {
  const deadline = run.now + restartMs
  for (;;) {
    await run.context.sleep(1_000)
    // The request fails while the API server itself restarts.
    const pod = await run
      .client()
      .get(podKind, `${component}-${run.environment.machine.name}`, system)
      .catch(() => undefined)
    if (pod?.status?.containerStatuses?.every(({ ready, image }) => ready && image?.endsWith(`:${version}`))) return
    if (run.now >= deadline)
      throw new Error(
        `[upgrade/control-plane] FATAL: couldn't upgrade control plane: static Pod hash for component ${component} on Node ${run.environment.machine.name} did not change after 5m0s`,
      )
  }
}

async function upgradeKubeletConfiguration(run: Run): Promise<void> {
  const map = await run.client(kubeletKubeconfigPath).get(configMapKind, 'kubelet-config', system)
  await writeKubeletConfiguration(run, map.data?.['kubelet'] ?? '')
  await run.print('[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!')
}

/** `kubeadm upgrade node`: upgrades another node to the version in the cluster's configuration. */
export async function upgradeNode(run: Run): Promise<void> {
  const kubeconfig = run.text('kubeconfig') ?? kubeletKubeconfigPath
  await run.print(
    '[upgrade] Reading configuration from the cluster...',
    '[upgrade/preflight] Running pre-flight checks',
  )
  const { version } = storedConfiguration(
    run,
    await run.client(kubeconfig).get(configMapKind, 'kubeadm-config', system),
  )
  if (run.isSet('dry-run')) return run.print(`[dryrun] Would upgrade this node to ${version}`)
  if (run.context.files.exists(manifestPath('kube-apiserver'))) {
    await upgradeControlPlane(run, version)
    await upgradeAddons(run, version)
  } else
    await run.print(
      '[upgrade/preflight] Skipping prepull. Not a control plane node.',
      '[upgrade/control-plane] Skipping phase. Not a control plane node.',
      '[upgrade/kubeconfig] Skipping phase. Not a control plane node.',
    )
  await upgradeKubeletConfiguration(run)
}

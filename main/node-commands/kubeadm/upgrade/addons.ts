import { daemonSetKind } from '../../../api/kinds/apps/daemon-set.ts'
import { deploymentKind } from '../../../api/kinds/apps/deployment.ts'
import { configMapKind } from '../../../api/kinds/core/config/config-map.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { kubeadmReleases } from '../../../api/machinery/kubeadm-releases.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { manifestPath } from '../phases/control-plane.ts'
import type { Phase } from '../phases/phase.ts'
import type { Run } from '../run.ts'
import { registry } from '../versions.ts'
import { instancesOf, system } from './cluster-state.ts'

export const isControlPlaneNode = (run: Run): boolean => run.context.files.exists(manifestPath('kube-apiserver'))

const orUndefined = (error: unknown): undefined => {
  if (!isNotFound(error)) throw error
}

/** kube-proxy must not be newer than any API server, so the last control-plane node upgrades the add-ons. */
async function controlPlanesBehind(run: Run): Promise<string[]> {
  const servers = await instancesOf(run, 'kube-apiserver')
  const own = servers.find(({ node }) => node === run.environment.machine.name)
  if (!own)
    throw new Error(
      `cannot find kube-apiserver image for current control plane instance ${run.environment.machine.name}`,
    )
  return servers.filter(({ version }) => version !== own.version).map(({ node }) => node)
}

function addonPhase(
  name: string,
  title: string,
  kind: Kind,
  upgrade: (run: Run, version: string) => Promise<void>,
): Phase {
  const skipping = `[upgrade/addon] Skipping the addon/${name} phase.`
  const attempt = async (run: Run, version: string): Promise<string> => {
    if (!(await run.client().get(kind, name, system).catch(orUndefined))) return `${skipping} The addon is disabled.`
    const behind = await controlPlanesBehind(run)
    if (behind.length > 0)
      return `[upgrade/addon] Skipping upgrade of addons because control plane instances [${behind.join(' ')}] have not been upgraded`
    if (run.isSet('dry-run')) return `[dryrun] Would apply the essential addon: ${title}`
    await upgrade(run, version)
    return `[addons] Applied essential addon: ${title}`
  }
  return [
    `addon/${name}`,
    async (run, { version }) =>
      run.print(
        isControlPlaneNode(run)
          ? await run.retry(60_000, `unable to upgrade ${title}`, () => attempt(run, version))
          : `${skipping} Not a control plane node.`,
      ),
  ]
}

async function setImage(run: Run, kind: Kind, name: string, image: string): Promise<void> {
  const patch = { spec: { template: { spec: { containers: [{ name, image }] } } } }
  await run.client().patch(kind, name, system, 'strategic', patch, { fieldManager: 'kubeadm' })
}

async function defaultProxyMode(run: Run): Promise<void> {
  const { proxyMode } = kubeadmReleases[run.release]
  const text = (await run.client().get(configMapKind, 'kube-proxy', system).catch(orUndefined))?.data?.['config.conf']
  const next = proxyMode ? text?.replace(/^mode: ""$/m, `mode: ${proxyMode}`) : text
  if (next !== text)
    await run.client().patch(configMapKind, 'kube-proxy', system, 'merge', { data: { 'config.conf': next } })
}

export const addonPhases: readonly Phase[] = [
  addonPhase('coredns', 'CoreDNS', deploymentKind, (run) =>
    setImage(run, deploymentKind, 'coredns', `${registry}/coredns/coredns:${kubeadmReleases[run.release].coreDns}`),
  ),
  addonPhase('kube-proxy', 'kube-proxy', daemonSetKind, async (run, version) => {
    await defaultProxyMode(run)
    await setImage(run, daemonSetKind, 'kube-proxy', `${registry}/kube-proxy:${version}`)
  }),
]

import type { Pod } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import { backupFolder } from '../backups.ts'
import { localEndpoint, type ClusterConfiguration } from '../cluster-configuration.ts'
import { droppedEdit } from '../dropped-edits.ts'
import { argumentOf, type ComponentOverrides } from '../overrides.ts'
import type { Run } from '../run.ts'
import { controlPlaneManifests } from '../static-pods.ts'
import { usesExternalCa } from './certs.ts'
import type { Phase } from './phase.ts'
import { controlPlaneTaint, roleLabels } from '../role-labels.ts'

export const components = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const
export const manifestPath = (component: string): string => `/etc/kubernetes/manifests/${component}.yaml`

/** This node's static pod of a component, as the configuration defines it. */
export function manifestPod(
  run: Run,
  { spec, version, overrides }: ClusterConfiguration,
  component: string,
  etcdMembers: readonly string[] = [],
): Pod {
  const choices = { version, kubeadm: run.release, etcdMembers, overrides, hasExternalCa: usesExternalCa(run) }
  return controlPlaneManifests(spec, run.environment.machine, choices)[`${component}.yaml`] as Pod
}

export async function writeManifest(
  run: Run,
  config: ClusterConfiguration,
  component: string,
  etcdMembers: readonly string[] = [],
): Promise<void> {
  const path = manifestPath(component)
  const pod = manifestPod(run, config, component, etcdMembers)
  const before = run.context.files.exists(path) ? run.read(path) : ''
  const edit = droppedEdit(component, before, pod)
  if (edit) {
    const backup = `${backupFolder(run, 'backup-manifests')}/${component}.yaml`
    run.write(backup, before, 0o600)
    run.note(`${edit} Real kubeadm makes no backup here; the lab's is ${backup}`)
  }
  run.write(path, formatYaml(pod), 0o600)
  run.report('kubeadm wrote static pod manifests, from which the kubelet starts the control plane.')
  await run.print(
    `[${component === 'etcd' ? 'etcd' : 'control-plane'}] Creating static Pod manifest for "${component}"`,
  )
}

export const manifestPhases = components.map((component): Phase => [
  `control-plane/${component.replace('kube-', '')}`,
  (run, config) => writeManifest(run, config, component),
])

export async function waitForControlPlane(run: Run, { overrides }: ClusterConfiguration): Promise<void> {
  const dial = (own: ComponentOverrides | undefined, port: number): Promise<void> =>
    run.dial(
      Number(argumentOf(own, 'secure-port') ?? port),
      argumentOf(own, 'bind-address')?.replace(/^(0\.0\.0\.0|::)$/, '127.0.0.1'),
    )
  await run.print('[control-plane-check] Waiting for healthy control plane components. This can take up to 4m0s')
  const clients = [run.tokenClient(localEndpoint(run)), run.client()]
  const probes = {
    'kube-controller-manager': () => dial(overrides.controllerManager, 10_257),
    'kube-scheduler': () => dial(overrides.scheduler, 10_259),
    'kube-apiserver': async () => {
      for (const client of clients) {
        const { status } = await client.raw('GET', '/readyz')
        if (status !== 200) throw new Error(`/readyz returned ${status}`)
      }
    },
  }
  const from = run.now
  for (const [name, probe] of Object.entries(probes)) {
    await run.retry(from + 240_000 - run.now, `${name} is not healthy after 4m0s (see 'crictl ps -a')`, probe)
    await run.print(`[control-plane-check] ${name} is healthy after ${((run.now - from) / 1_000).toFixed(3)}s`)
  }
}

export async function markControlPlane(run: Run): Promise<void> {
  const { name } = run.environment.machine
  const taint = controlPlaneTaint
  const marking = `[mark-control-plane] Marking the node ${name} as control-plane by adding the`
  await run.print(
    `${marking} labels: [${Object.keys(roleLabels).join(' ')}]`,
    `${marking} taints [${taint.key}:${taint.effect}]`,
  )
  const client = run.client()
  await run.retry(60_000, `could not mark node ${name}`, async () => {
    const { metadata, spec } = await client.get(nodeKind, name)
    await client.patch(nodeKind, name, undefined, 'merge', {
      metadata: { labels: roleLabels, resourceVersion: metadata.resourceVersion },
      spec: { taints: [taint, ...(spec?.taints ?? []).filter(({ key }) => key !== taint.key)] },
    })
  })
}

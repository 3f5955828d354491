import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { compareVersions } from '../../../api/machinery/releases.ts'
import { backupFolder, backupsFolder } from '../backups.ts'
import { renewables, renewCertificate } from '../certificate-renewal.ts'
import type { ClusterConfiguration } from '../cluster-configuration.ts'
import { droppedEdit } from '../dropped-edits.ts'
import { components, manifestPath, manifestPod } from '../phases/control-plane.ts'
import { etcdDataDirectory } from '../phases/etcd.ts'
import type { Run } from '../run.ts'
import { instancesOf, system, tagOf } from './cluster-state.ts'
import { manifestChange, type ManifestChange, configuredPart } from './manifests.ts'

const restartMs = 5 * 60_000

const certificatesOf: Readonly<Record<string, readonly string[]>> = {
  etcd: ['etcd-server', 'etcd-peer', 'etcd-healthcheck-client'],
  'kube-apiserver': ['apiserver', 'apiserver-kubelet-client', 'front-proxy-client', 'apiserver-etcd-client'],
  'kube-controller-manager': ['controller-manager.conf'],
  'kube-scheduler': ['scheduler.conf'],
}

const upgradedComponents = (run: Run): readonly string[] =>
  run.text('etcd-upgrade') === 'false' ? components : ['etcd', ...components]

/** Names the edits that an upgrade of this node would drop, while the user can still keep them. */
export function noteEditsAtRisk(run: Run, config: ClusterConfiguration): void {
  for (const component of upgradedComponents(run)) {
    const path = manifestPath(component)
    const edit =
      run.context.files.exists(path) && droppedEdit(component, run.read(path), manifestPod(run, config, component))
    if (edit) run.note(`in an upgrade, ${edit} The upgrade backs up the old manifest in ${backupsFolder}.`)
  }
}

/** Replaces this node's static pods one at a time, etcd first. If one does not start, all are rolled back. */
export async function upgradeStaticPods(run: Run, config: ClusterConfiguration): Promise<void> {
  const changes = components.map((component) => manifestChange(run, config, component))
  const etcd = run.text('etcd-upgrade') === 'false' ? undefined : manifestChange(run, config, 'etcd')
  if (run.isSet('dry-run')) {
    noteEditsAtRisk(run, config)
    for (const { path, after } of changes)
      await run.print(`[dryrun] Would write file "${path}" with content:`, after.trimEnd().replace(/^/gm, '\t'))
    return
  }
  const backups = backupFolder(run, 'backup-manifests')
  const replaced: ManifestChange[] = []
  const upgrade = async (change: ManifestChange, isForced = false): Promise<void> => {
    await run.print(`[upgrade/staticpods] Preparing for "${change.component}" upgrade`)
    if (change.before === change.after && !isForced)
      return run.print(
        `[upgrade/staticpods] Current and new manifests of ${change.component} are equal, skipping upgrade`,
      )
    replaced.push(change)
    await replaceStaticPod(run, change, `${backups}/${change.component}.yaml`)
  }
  try {
    if (etcd && compareVersions(etcd.to, etcd.from) < 0)
      await run.print(
        `[upgrade/etcd] Non fatal issue encountered during upgrade: the desired etcd version "${etcd.to}" is older than the currently installed "${etcd.from}". Skipping etcd upgrade`,
      )
    else if (etcd) {
      await backUpEtcd(run)
      // etcd's certificates are renewed whenever the API server's are.
      await upgrade(etcd, changes[0]!.before !== changes[0]!.after)
      await run.print('[upgrade/etcd] Waiting for etcd to become available')
    }
    for (const change of changes) await upgrade(change)
  } catch (cause) {
    if (run.context.scope.closed) throw cause
    for (const { path, before } of replaced) run.write(path, before, 0o600)
    throw new Error(
      `couldn't complete the static pod upgrade: couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: ${(cause as Error).message}`,
      { cause },
    )
  }
  await renew(run, ['admin.conf', 'super-admin.conf'], false)
  await run.print('[upgrade/control-plane] The control plane instance for this node was successfully upgraded!')
}

async function backUpEtcd(run: Run): Promise<void> {
  const folder = backupFolder(run, 'backup-etcd')
  run.context.files.makeDirectory(folder, { parents: true, mode: 0o700 })
  if ((await run.context.spawn(['cp', '-r', etcdDataDirectory(run), folder]).wait()) !== 0)
    throw new Error('failed to back up etcd data')
}

async function renew(run: Run, names: readonly string[], isAnnounced: boolean): Promise<void> {
  if (run.text('certificate-renewal') === 'false') return
  for (const name of names) {
    if (isAnnounced) await run.print(`[upgrade/staticpods] Renewing ${name} certificate`)
    const renewable = renewables.find((each) => each.name === name)!
    if (renewCertificate(run, renewable) === 'external')
      await run.print(`[upgrade/staticpods] External CA detected, ${name} certificate can't be renewed`)
  }
}

async function replaceStaticPod(run: Run, change: ManifestChange, backup: string): Promise<void> {
  const { component, path, before, after, to, pod } = change
  await renew(run, certificatesOf[component]!, true)
  await run.print(
    before === after
      ? `[upgrade/staticpods] Restarting the ${component} static pod and backing up its manifest to "${backup}"`
      : `[upgrade/staticpods] Moving new manifest to "${path}" and backing up old manifest to "${backup}"`,
    '[upgrade/staticpods] Waiting for the kubelet to restart the component',
    '[upgrade/staticpods] This can take up to 5m0s',
  )
  run.write(backup, before, 0o600)
  const edit = droppedEdit(component, before, pod)
  if (edit) run.note(`${edit} To undo this, copy its lines back from the backup, ${backup}`)
  run.write(path, after, 0o600)
  run.report('kubeadm replaced the control plane’s manifests one at a time, and it upgrades no kubelet.')
  const { name } = run.environment.machine
  // Requests fail while the API server or its etcd restarts.
  await run.retry(
    restartMs,
    `static Pod hash for component ${component} on Node ${name} did not change after 5m0s`,
    async () => {
      const mirror = await run.client().get(podKind, `${component}-${name}`, system)
      const [container] = mirror.status?.containerStatuses ?? []
      if (!container?.ready || tagOf(container.image) !== to || configuredPart(mirror) !== configuredPart(pod))
        throw new Error('timed out waiting for the condition')
    },
  )
  await run.print(
    `[apiclient] Found ${(await run.retry(restartMs, 'could not list pods', () => instancesOf(run, component))).length} Pods for label selector component=${component}`,
    `[upgrade/staticpods] Component "${component}" upgraded successfully!`,
  )
}

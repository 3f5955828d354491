import { checkFixedFlags } from '../cluster-configuration.ts'
import { manifestPath } from '../phases/control-plane.ts'
import { etcdDataDirectory, leaveEtcd } from '../phases/etcd.ts'
import type { Run } from '../run.ts'

const folder = '/etc/kubernetes'
const kubeletFolder = '/var/lib/kubelet'
const kubeconfigs = [
  'admin.conf',
  'super-admin.conf',
  'kubelet.conf',
  'bootstrap-kubelet.conf',
  'controller-manager.conf',
  'scheduler.conf',
].map((name) => `${folder}/${name}`)

/** `kubeadm reset`: reverts `init` or `join`. The Node object stays until the user deletes it. */
export async function reset(run: Run): Promise<void> {
  const { context, environment } = run
  const { files } = context
  checkFixedFlags(run, ['cri-socket'])
  await run
    .clusterConfiguration('reset')
    .catch((error: Error) =>
      run.warn(`[reset] Unable to fetch the kubeadm-config ConfigMap from cluster: ${error.message}`),
    )
  if (!run.isSet('force')) {
    await run.warn("[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.")
    await run.confirm('reset')
  }
  await run.print('[preflight] Running pre-flight checks')
  const etcdData = files.exists(manifestPath('etcd')) ? [etcdDataDirectory(run)] : []
  if (etcdData.length > 0)
    await leaveEtcd(run).catch((error: Error) =>
      run.warn(`[reset] ${error.message}; if other members remain, remove this one with etcdctl`),
    )
  else
    await run.print(
      '[reset] No etcd config found. Assuming external etcd',
      '[reset] Please, manually reset etcd to prevent further issues',
    )
  await run.print('[reset] Stopping the kubelet service')
  await environment.systemd.stop('kubelet')
  await run.print(`[reset] Unmounting mounted directories in ${JSON.stringify(kubeletFolder)}`)
  await run.crictl('rmp', '--all', '--force')
  for (const path of environment.files.mountsBelow(kubeletFolder)) environment.files.unmount(path)
  const folders = [...etcdData, `${folder}/manifests`, kubeletFolder, run.text('cert-dir') ?? `${folder}/pki`]
  if (run.isSet('cleanup-tmp-dir')) folders.push(`${folder}/tmp`)
  await run.print(`[reset] Deleting contents of directories: [${folders.join(' ')}]`)
  // Delete through the node's own file system, so that a path from a manifest cannot reach the user's workspace.
  for (const path of folders)
    if (environment.files.exists(path))
      for (const name of environment.files.list(path)) environment.files.remove(`${path}/${name}`, { recursive: true })
  environment.reconcileEtcdFiles()
  await run.print(`[reset] Deleting files: [${kubeconfigs.join(' ')}]`)
  for (const path of kubeconfigs) if (files.exists(path)) files.remove(path)
  run.report('kubeadm stopped the kubelet and removed its containers and credentials, but it deletes no Node object.')
  await run.print(
    '',
    'The reset process does not perform cleanup of CNI plugin configuration,',
    'network filtering rules and kubeconfig files.',
    '',
    'For information on how to perform this cleanup manually, please see:',
    '    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/',
    '',
  )
}

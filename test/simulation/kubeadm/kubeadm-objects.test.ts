import { expect, test } from 'vitest'
import { adminCertificate } from '../../../main/cluster/external-input/external-inputs.ts'
import { entropyOf } from '../../../main/kernel/entropy.node.ts'
import { MemoryDisks } from '../../../main/kernel/memory-disks.ts'
import { FileInode } from '../../../main/node/runtime/files/inode.ts'
import { runtimeState } from '../../../main/node/runtime/state.ts'
import { bearer, fromHost } from '../support/host-request.ts'
import { bootedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

test('what kubeadm created stays deleted when the lab is reopened', async () => {
  const disks = new MemoryDisks([])
  const objects = '-n kube-system clusterrolebinding/kubeadm:node-proxier deployment/coredns configmap/kubelet-config'
  const first = await bootedLab({ workers: 0, backingOf: (name) => disks.backingOf(name) })
  const deletion = `sleep 2; kubectl delete ${objects} clusterrole/system:monitoring`
  expect((await runOnMachine(first, deletion, 'controlplane')).code).toBe(0)
  await first.cluster.stop()
  const second = await bootedLab({
    workers: 0,
    backingOf: (name) => disks.backingOf(name),
    epoch: Math.ceil(first.cluster.kernel.now()),
    randomness: { entropy: entropyOf('second'), isRestart: true },
  })
  const listing = `kubectl get ${objects} clusterrole/system:monitoring -o name --ignore-not-found`
  expect((await runOnMachine(second, listing, 'controlplane')).out).toBe(
    'clusterrole.rbac.authorization.k8s.io/system:monitoring\n',
  )
})

test("a binding or a bootstrap token does not open the lab's port", async () => {
  const lab = await bootedLab({ workers: 0 })
  const run = async (command: string): Promise<string> => (await runOnMachine(lab, command, 'controlplane')).out
  const secrets = '/api/v1/secrets'
  await run(`kubeadm token create abcdef.0123456789abcdef
    kubectl create clusterrolebinding open --clusterrole=cluster-admin --group=system:{un,}authenticated`)
  expect(await run(`curl -sk https://localhost:6443${secrets}`)).toContain('SecretList')
  expect(await fromHost(lab, secrets)).toMatch(/^403 .*needs the lab's kubeconfig/)
  expect(await fromHost(lab, secrets, { headers: { 'impersonate-user': 'ada' } })).toMatch(/^403 /)
  expect(await fromHost(lab, secrets, bearer('abcdef.0123456789abcdef'))).toMatch(/^401 Unauthorized/)
  expect(await fromHost(lab, secrets, bearer(await run('kubectl create token default')))).toBe('200')
  expect(await fromHost(lab, '/readyz')).toBe('200')
  const certificate = { ...adminCertificate, commonName: '' }
  expect(await fromHost(lab, secrets, { certificate })).toMatch(/^403 /)
  expect(await fromHost(lab, secrets, { certificate, ...bearer('abcdef.0123456789abcdef') })).toMatch(
    /^401 Unauthorized/,
  )
})

test("an API server on a worker does not take over the lab's port", async () => {
  const lab = await bootedLab({ workers: 1 })
  const { files } = runtimeState(lab.cluster.machines.get('worker-1')!)
  for (const program of ['etcd', 'kube-apiserver'])
    files.root.plant(`usr/local/bin/${program}`, new FileInode('', { program }))
  await runOnMachine(
    lab,
    'cd /etc/kubernetes; scp pki/sa.key worker-1:; rm manifests/kube-apiserver.yaml',
    'controlplane',
  )
  const keys = '--service-account-key-file sa.key --service-account-signing-key-file sa.key --service-account-issuer x'
  const script = `nohup etcd &>/dev/null & nohup kube-apiserver ${keys} --etcd-servers http://localhost:2379 &>/dev/null &
    sleep 40`
  await runOnMachine(lab, script, 'worker-1')
  expect((await runOnMachine(lab, 'ss -ltn', 'worker-1')).out).toContain(':6443')
  expect(await fromHost(lab, '/version', { certificate: adminCertificate })).toMatch(/^503 /)
})

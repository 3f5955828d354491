import { afterEach, expect, test } from 'vitest'
import { parseSpec } from '../../../main/cluster/spec/spec.ts'
import { renewNodeCertificates } from '../../../main/cluster/startup/renew-certificates.ts'
import { adminCertificate } from '../../../main/cluster/external-input/external-inputs.ts'
import { withWorker } from '../../../main/lab/specs/workers.ts'
import { adminShell, apply, sample } from '../support/admin-shell.ts'
import { bearer, fromHost } from '../support/host-request.ts'
import { StoredLab } from '../support/stored-lab.ts'

const stored = new StoredLab()
const { ok, fails, eventually } = adminShell(() => stored.lab)
afterEach(() => stored.remove())

const bare = parseSpec({ bare: true, nodes: 1 }, 'test', 1)
const pki = '/etc/kubernetes/pki'
const init = 'kubeadm init --pod-network-cidr=10.244.0.0/16'
const useAdmin = 'mkdir -p ~/.kube; cp /etc/kubernetes/admin.conf ~/.kube/config'
const ownCa = `mkdir -p ${pki}; openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 \\
  -subj /CN=my-ca -keyout ${pki}/ca.key -out ${pki}/ca.crt`

async function expectOnlyLabCredentials(): Promise<void> {
  const nodes = (given = {}) => fromHost(stored.lab, '/api/v1/nodes', given)
  expect(await nodes({ certificate: adminCertificate })).toBe('200')
  expect(await nodes({ certificate: { commonName: 'ada', organizations: [] } })).toMatch(/^403.*"ada"/)
  expect(await nodes()).toMatch(/^403/)
  expect(await nodes(bearer(await ok('kubeadm token create')))).toMatch(/^401/)
}

test.each([
  ['generates a CA', 'true', 'kubernetes'],
  ['uses the CA that is there', ownCa, 'my-ca'],
])('kubeadm init %s, and the cluster works from the host and after a restart', async (_name, setup, issuer) => {
  await stored.create({ spec: bare })
  await ok(`${setup}; ${init}; ${useAdmin}; ${apply(sample('kube-flannel.yaml'))}`)
  expect(await ok(`cat ${pki}/ca.crt`)).not.toBe(stored.lab.cluster.options.caCertificate.trim())
  expect(await ok(`openssl x509 -noout -issuer -in ${pki}/apiserver.crt`)).toMatch(new RegExp(`CN ?= ?${issuer}$`))
  await ok(await ok('kubeadm token create --print-join-command'), 'worker-1')
  await ok('kubectl run web --image=nginx --port=80 --expose')
  for (const isReopened of [false, true]) {
    if (isReopened) await stored.reopen()
    await eventually('kubectl exec web -- curl -sf -m 2 web')
    await expectOnlyLabCredentials()
  }
})

test('after a reset, a ready-made lab has a new CA, which a new worker trusts', async () => {
  const spec = parseSpec({ nodes: 0 }, 'test', 1)
  await stored.create({ spec })
  await ok(`kubeadm reset -f; ${init}`)
  expect(await fails('kubectl get nodes')).toContain('certificate signed by unknown authority')
  await ok(useAdmin)
  await stored.reopen({ spec: withWorker(spec) })
  expect(await ok('kubectl get nodes -o name')).toBe('node/controlplane\nnode/worker-1')
  await expectOnlyLabCredentials()
})

test('with an external CA, kubeadm signs nothing, and neither does the controller manager', async () => {
  await stored.create({ spec: bare })
  await ok(`${ownCa}; mv ${pki}/ca.key /root`)
  expect(await fails(init)).toContain('invalid or incomplete external CA')
  await ok(`cp /root/ca.key ${pki}; kubeadm init phase certs all; kubeadm init phase kubeconfig all; rm ${pki}/ca.key`)
  expect(await ok(`${init} --upload-certs; ${useAdmin}`)).toContain('Using existing ca keyless certificate authority')
  await eventually('kubectl -n kube-system get pods -l k8s-app=kube-proxy | grep Running')
  expect(await ok('kubeadm upgrade diff')).not.toMatch(/^[-+]/m)
  await expectOnlyLabCredentials()
})

test("a lab that opens after a year renews what kubeadm's CA signed, on workers too", async () => {
  await stored.create({ spec: bare })
  await ok(init)
  await ok(await ok('kubeadm token create --print-join-command'), 'worker-1')
  const { cluster } = stored.lab
  const outlastsYear = (path: string) => `openssl x509 -noout -checkend ${400 * 86_400} -in ${path}`
  const checks = [
    [outlastsYear(`${pki}/apiserver.crt`), 'controlplane'],
    [outlastsYear('/var/lib/kubelet/pki/kubelet-client-current.pem'), 'worker-1'],
  ] as const
  for (const [check, node] of checks) await fails(check, node)
  const options = { ...cluster.options, epoch: cluster.kernel.now() + 360 * 86_400_000 }
  renewNodeCertificates(Object.create(cluster, { options: { value: options } }))
  for (const [check, node] of checks) await ok(check, node)
})

import { beforeAll, expect, test } from 'vitest'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok, eventually } = adminShell(() => lab)

beforeAll(async () => {
  lab = await bootedLab({ workers: 0 })
})

const useFile = (path: string) =>
  ok(`f=/var/lib/kubelet/config.yaml; sed -i /^resolvConf:/d $f; echo 'resolvConf: "${path}"' >>$f
    systemctl restart kubelet; sleep 15`)
const run = (name: string, dnsPolicy = 'ClusterFirst') =>
  ok(`kubectl run ${name} --image=nginx --overrides='{"spec":{"dnsPolicy":"${dnsPolicy}"}}'`)

async function resolverOf(name: string): Promise<string> {
  await eventually(`kubectl exec ${name} -- true`)
  return ok(`kubectl exec ${name} -- cat /etc/resolv.conf`)
}

test('no new pod starts while the file is missing, and pods then get its search domains and options', async () => {
  await run('before')
  await resolverOf('before')
  await useFile('/etc/own.conf')
  await run('cluster')
  await run('node', 'Default')
  expect(await ok('sleep 20; kubectl get pods')).toMatch(
    /before +1\/1 +Running[^]*cluster +0\/1 +ContainerCreating[^]*node +0\/1 +ContainerCreating/,
  )
  expect(await ok('kubectl describe pod cluster')).toMatch(
    /FailedCreatePodSandBox .* Failed to create pod sandbox: open \/etc\/own.conf: no such file or directory/,
  )
  await ok(`printf 'nameserver 10.1.1.1\\nsearch old.test\\nsearch corp.test.\\noptions edns0\\n' >/etc/own.conf`)
  expect(await resolverOf('cluster')).toBe(
    'search default.svc.cluster.local svc.cluster.local cluster.local corp.test\nnameserver 10.96.0.10\noptions ndots:5',
  )
  expect(await resolverOf('node')).toBe('search corp.test\nnameserver 10.1.1.1\noptions edns0')
})

test.each([
  ['resolved', '/run/systemd/resolve/resolv.conf'],
  ['null', '/dev/null'],
  ['empty', ''],
])('pod %s starts with resolvConf %j', async (name, path) => {
  await useFile(path)
  await run(`with-${name}`)
  expect(await resolverOf(`with-${name}`)).toContain('nameserver 10.96.0.10')
})

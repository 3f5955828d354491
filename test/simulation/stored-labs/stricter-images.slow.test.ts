import { afterAll, expect, test } from 'vitest'
import { adminShell } from '../support/admin-shell.ts'
import { StoredLab } from '../support/stored-lab.ts'

const stored = new StoredLab()
const { ok, eventually } = adminShell(() => stored.lab)
afterAll(() => stored.remove())

/** All of these ran in Orrery 0.6. */
const workloads = `kubectl create deployment foo --image=foo:latest
kubectl run mysql --image=mysql:8.0 --env=$'MYSQL_ROOT_PASSWORD=x\\n' --env=MYSQL_USER=root
kubectl run mongo --image=mongo --env=MONGO_INITDB_ROOT_USERNAME=root --env=$'MONGO_INITDB_ROOT_PASSWORD=x\\n'
kubectl run node --image=node --port=443 --expose -- node -e "require('https').createServer({ cert: 'x' }, (_, res) => res.end('hi')).listen(443)"`
const running = 'sleep 60; kubectl get pods --no-headers | grep -c "1/1 *Running" || true'
const authorities = 'cd /etc/kubernetes/pki; for ca in etcd/ca front-proxy-ca; do openssl x509 -text -in $ca.crt; done'

test('a lab that Orrery 0.6 stored keeps its CAs and its workloads, and a new lab stays strict', async () => {
  await stored.create({ workers: 0 })
  await ok(workloads)
  await stored.reopen()
  expect(await ok('sleep 90; kubectl get pods --no-headers | grep -cE "ImagePull|Error|CrashLoop"')).toBe('4')
  expect(await ok(authorities)).not.toContain('Extended Key Usage')

  await stored.reopen({ asVersion: 3 })
  const earlier = await ok(authorities)
  expect(earlier.match(/Extended Key Usage/g)).toHaveLength(2)
  expect(await ok(running)).toBe('4')
  await stored.reopen()
  expect(await ok(running)).toBe('4')
  expect(await ok(authorities)).toBe(earlier)
  await eventually('kubectl exec node -- curl -sf localhost:443')
  expect(await ok('kubectl logs mysql')).toContain('it keeps running in a lab from before Orrery 0.7')
  expect(await ok('ls /etc/kubernetes/pki /etc/kubernetes/pki/etcd')).not.toContain('.old')
})

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { etcdShell, logged, manifest } from '../support/etcd-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { UnflushedBacking } from '../support/unflushed-backing.ts'

const folder = mkdtempSync(join(tmpdir(), 'orrery-etcd-'))
let lab: SimulatedLab
let shell: ReturnType<typeof etcdShell>

async function open(epoch?: number) {
  lab = await bootedLab({ workers: 1, epoch, backingOf: (name) => new UnflushedBacking(join(folder, name)) })
  shell = etcdShell(lab)
}

async function reopen() {
  await lab.cluster.stop()
  await open(lab.cluster.kernel.now() + 1_000)
}

const edit = (script: string) => shell.run(`sed '${script}' /root/original.yaml > ${manifest}`)

runInSequence()

beforeAll(async () => {
  await open()
  await shell.run(`cp ${manifest} /root/original.yaml && kubectl create deployment web --image=nginx`)
  await shell.run('kubectl rollout status deployment web && etcdctl snapshot save /root/b.db')
})

afterAll(async () => {
  await lab.cluster.stop()
  rmSync(folder, { recursive: true })
})

test('snapshot status counts the keys at the saved revision', async () => {
  const { revision, totalKey } = JSON.parse(await shell.run('etcdutl snapshot status /root/b.db -w json'))
  expect(Number(await shell.run(`etcdctl get '' --prefix --keys-only --rev ${revision} | grep -c .`))).toBe(totalKey)
})

test('etcdctl get prints binary values unchanged', async () => {
  expect(await shell.run('echo //6A | base64 -d | etcdctl put raw; etcdctl get raw --print-value-only | base64')).toBe(
    'OK\n//6ACg==\n',
  )
})

test.each([
  ['etcdutl snapshot status /etc/hosts', 'invalid database'],
  ['etcdutl snapshot status /root/none', 'open /root/none: no such file or directory'],
  ['head -c 5000 /root/b.db > /tmp/cut; etcdutl snapshot restore /tmp/cut', 'sha256 mismatch'],
  ['etcdutl snapshot restore /tmp/cut --skip-hash-check', 'truncated or damaged'],
  ['etcdutl snapshot restore /root/b.db --data-dir /var/lib/etcd', 'not empty'],
  ['etcdutl snapshot restore /root/b.db --name other', 'find local name "other"'],
  ['etcdutl snapshot restore /root/b.db --bump-revision 5', '--mark-compacted'],
  ['etcdctl --data-dir /tmp/x snapshot restore /root/b.db', 'use "etcdutl snapshot restore"'],
  ['etcdctl snapshot save /missing/b.db', 'could not write /missing/b.db'],
  ['etcdctl member remove $(etcdctl member list | cut -d, -f1)', 'not enough started members'],
  ['etcdctl member add x --peer-urls=nonsense', 'URLs are invalid'],
])('%s is refused', async (command, message) => {
  expect((await shell.attempt(command)).err).toContain(message)
})

test('a restore with a changed hostPath recovers a deleted workload, and survives reopening', async () => {
  await shell.run('kubectl delete deployment web && kubectl create configmap later && sleep 10')
  await shell.run('etcdutl --data-dir "/var/lib/From backup" snapshot restore /root/b.db')
  await edit('s,path: /var/lib/etcd$,path: /var/lib/From backup,')
  await shell.until('kubectl exec deploy/web -- true')
  expect(await shell.run('kubectl get configmaps')).not.toContain('later')
  await shell.run('kubectl scale deployment web --replicas 2 && kubectl rollout status deployment web')
  await reopen()
  expect(await shell.run('kubectl get deployment web -o jsonpath={.spec.replicas}')).toBe('2')
  await edit('')
  await shell.until('kubectl get configmap later')
})

test('a data directory can be moved away, replaced and moved back', async () => {
  await shell.run('mv /var/lib/etcd /var/lib/old')
  await shell.run(
    'etcdutl snapshot restore /root/b.db --data-dir /var/lib/etcd --bump-revision 9000000 --mark-compacted',
  )
  await reopen()
  expect(await shell.run('kubectl get configmaps')).not.toContain('later')
  expect(shell.view()!.compactRevision).toBeGreaterThan(9_000_000)
  await shell.stopEtcd()
  await shell.run('rm -rf /var/lib/etcd && mv /var/lib/old /var/lib/etcd')
  await shell.startEtcd()
  await shell.until('kubectl get configmap later')
})

test('a full quota raises an alarm, which compaction, defrag and disarm clear', async () => {
  await edit(`s,--snapshot-count=10000,--quota-backend-bytes=${shell.view()!.dbSizeBytes + 500_000},`)
  await shell.until('! seq 20000 | etcdctl put big && etcdctl alarm list | grep NOSPACE')
  await shell.run(`etcdctl compaction ${shell.view()!.revision} && etcdctl defrag && etcdctl alarm disarm`)
  expect(await shell.run('etcdctl put small 1')).toBe('OK\n')
})

test('a --data-dir without a volume starts empty and reports why', async () => {
  await edit('s,--data-dir=.*,--data-dir=/var/lib/elsewhere,')
  await shell.until(logged('is not on a volume'))
  expect(await shell.run('etcdctl get small')).toBe('')
})

test.each([
  ['--election-timeout=200', 'at least as 5 times'],
  ['--listen-peer-urls=https://192.168.64.99:2380', 'cannot assign requested address'],
])('%s keeps etcd from starting', async (flag, message) => {
  await edit(`s,--snapshot-count=10000,${flag},`)
  await shell.until(logged(message))
  expect(shell.view()).toBeUndefined()
})

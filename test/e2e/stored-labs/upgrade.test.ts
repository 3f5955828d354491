import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect } from 'vitest'
import { has } from '../../support/host.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { orrery, root, startLab, type LabProcess } from '../support/lab-process.ts'

const test = testThatNeeds('tar')

// The fixture holds two labs as Orrery 0.1.0 wrote them, with throwaway keys. "kept" is a standard lab with the data
// checked below; "fresh" has one node and was closed right after its first boot.
const fixture = readFileSync(join(root, 'test/e2e/fixtures/format-1-labs.tar.gz'))
const slow = { timeout: 180_000 }
let home: string
let lab: LabProcess | undefined

const path = (...parts: string[]) => join(home, 'labs', ...parts)
const open = async (name: string) => (lab = await startLab(['--headless', '--lab', name], { home }))
const kubectl = async (line: string, ...rest: string[]) =>
  (await orrery(['kubectl', '-n', 'kept', ...line.split(' '), ...rest], { KUBECONFIG: lab!.facts.kubeconfig })).stdout
const poll = (line: string, ...rest: string[]) =>
  expect.poll(() => kubectl(line, ...rest), { timeout: 60_000, interval: 500 })

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'orrery-upgrade-'))
  mkdirSync(path())
  execFileSync('tar', ['-xzf', '-'], { cwd: path(), input: fixture })
})
afterEach(async () => {
  if (lab && !lab.child.killed) await lab.stop()
  rmSync(home, { recursive: true })
})

test('a format 1 lab opens with all its data, and again after a write', slow, async () => {
  const stored = () => JSON.parse(readFileSync(path('kept', 'lab.json'), 'utf8'))
  const {
    pki: { ca },
    spec,
  } = stored()
  const psql = 'exec db -- psql -U postgres -Atc'
  await open('kept')
  await poll(psql, 'select name from moons').toBe('Phobos\nDeimos\n')
  await kubectl(psql, "insert into moons values ('Io')")
  await kubectl('scale deploy/web --replicas=3')
  await lab!.stop()

  await open('kept')
  await poll(psql, 'select name from moons').toBe('Phobos\nDeimos\nIo\n')
  await poll('exec deploy/keeper -- cat /data/file /secret/word').toBe('written-before\nsésame')
  await poll('exec deploy/keeper -- wget -qO- -T 3 http://web').toContain('Welcome to nginx')
  await poll(
    'get planet/mars svc/web pvc/data deploy/web -o',
    'jsonpath={..moons} {..clusterIP} {..phase} {..readyReplicas}',
  ).toBe('2 10.96.0.80 Bound 3')
  const hosts = await orrery(['ssh', 'worker-1', 'cat /etc/hosts'], { ORRERY_CONSOLE: path('kept', 'console.json') })
  expect(hosts.stdout).toContain('kept.example')
  expect(readFileSync(path('kept', 'workspace', 'notes.txt'), 'utf8')).toBe('mine\n')
  expect(stored()).toMatchObject({ format: 2, pki: { ca }, spec })
  // A client that knows only the stored CA still verifies the port.
  writeFileSync(path('ca.crt'), ca.certificate)
  await poll('get --raw /readyz --certificate-authority', path('ca.crt')).toBe('ok')
  await poll('get nodes -o', 'jsonpath={..addresses[0].address}').toBe(
    spec.machines.map(({ address }: { address: string }) => address).join(' '),
  )
  await poll('get servicecidr -o', 'jsonpath={..cidrs[*]}').toBe(spec.serviceCidr)
  if (has('posix')) expect(statSync(path('kept')).mode & 0o077).toBe(0)
})

test("a format 1 lab without its kubelet's client certificate opens", slow, async () => {
  expect((await open('fresh')).facts.ready).toBe(true)
  await poll('get nodes').toMatch(/controlplane +Ready/)
})

test('a damaged write-ahead log fails the start with a message, and is left unchanged', slow, async () => {
  const files = readdirSync(path('fresh'), { recursive: true, encoding: 'utf8' })
  const log = path(
    'fresh',
    files.find((file) => file.endsWith('.wal'))!,
  )
  const bytes = readFileSync(log)
  bytes[bytes.length >> 1]! ^= 0xff
  writeFileSync(log, bytes)
  await expect(open('fresh')).rejects.toThrow(/code 1: .*etcd data is damaged.*orrery serve --lab fresh --safe/s)
  expect(readFileSync(log).equals(bytes)).toBe(true)
})

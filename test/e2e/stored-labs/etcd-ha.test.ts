import { execFile, execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, onTestFinished, vi } from 'vitest'
import { decodeBackup, storeOf } from '../../../main/control-plane/etcd/backup.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, root, startLab, type LabProcess } from '../support/lab-process.ts'

const test = testThatNeeds('etcdctl', 'tar')

// An HA lab as Orrery 0.1.0 wrote it, with throwaway keys: one etcd member, with a snapshot and a log after it.
const fixture = readFileSync(join(root, 'test/e2e/fixtures/format-1-ha-lab.tar.gz'))
const home = mkdtempSync(join(tmpdir(), 'orrery-ha-'))
const accessFile = join(home, 'labs', 'ha', 'etcd.json')
const patient = { timeout: 60_000, interval: 500 }
let lab: LabProcess
let endpoints: string[]

async function open() {
  lab = await startLab(['--no-open', '--lab', 'ha'], { home })
  const access = () => JSON.parse(readFileSync(accessFile, 'utf8'))
  await vi.waitFor(access, patient)
  for (const name of ['ca', 'certificate', 'key']) writeFileSync(join(home, name), access()[name])
  endpoints = Object.values(access().members)
}

async function etcdctl(line: string, to = endpoints.join()) {
  const flags = ['--cacert=ca', '--cert=certificate', '--key=key', '--command-timeout=30s', '--dial-timeout=30s']
  return (await promisify(execFile)('etcdctl', [...flags, `--endpoints=${to}`, ...line.split(' ')], { cwd: home }))
    .stdout
}

const kubectl = async (line: string) =>
  (await orrery(['kubectl', '-n', 'kept', ...line.split(' ')], { KUBECONFIG: lab.facts.kubeconfig })).stdout
const voters = async () => (await etcdctl('member list')).match(/, started, .*, false/g)

beforeAll(async () => {
  mkdirSync(join(home, 'labs'))
  execFileSync('tar', ['-xzf', '-'], { cwd: join(home, 'labs'), input: fixture })
  await open()
})
afterAll(async () => {
  await lab?.stop()
  rmSync(home, { recursive: true })
})

test('a format 1 HA lab grows to three members that each have its data', async () => {
  await expect.poll(voters, patient).toHaveLength(3)
  for (const endpoint of endpoints) {
    const keys = await etcdctl('get /registry/configmaps/ --prefix --keys-only --consistency=s', endpoint)
    expect(keys.match(/filler-\d|(?:before|after)-snapshot/g)).toHaveLength(11)
  }
})

test('the real etcdctl manages three members', async () => {
  const { header } = JSON.parse(await etcdctl('put k v -w json', endpoints[1]))
  for (const endpoint of endpoints) expect(await etcdctl('get k', endpoint)).toBe('k\nv\n')
  expect(await etcdctl(`endpoint hashkv --rev=${header.revision}`)).toMatch(/^.*, (\d+).*\n.*, \1.*\n.*, \1.*\n$/)
  const status = async (to?: string) => JSON.parse(await etcdctl('endpoint status -w json', to))
  const [, id] = (await etcdctl('endpoint status', endpoints[2])).split(', ')
  expect(await etcdctl(`move-leader ${id}`)).toContain(`to ${id}`)
  const [{ Status: third }] = await status(endpoints[2])
  expect(third.leader).toBe(third.header.member_id)
  const added = await etcdctl('member add new --learner --peer-urls=https://127.0.0.1:2390', endpoints[0])
  const [, learner] = /Member +(\w+) added/.exec(added)!
  await expect(etcdctl(`member promote ${learner}`)).rejects.toThrow('in sync with leader')
  expect(await etcdctl(`member remove ${learner}`)).toContain('removed from cluster')
  await etcdctl('snapshot save real.db', endpoints[1])
  await orrery(['etcdctl', 'snapshot', 'save', join(home, 'own.db')], { ORRERY_ETCD: accessFile })
  for (const file of ['real.db', 'own.db'])
    expect(storeOf(decodeBackup(readFileSync(join(home, file))).state).current('k')!.modRevision).toBe(header.revision)
})

test('the dashboard isolates the leader and stops a member, while kubectl keeps working', async () => {
  const browser = await launchBrowser()
  onTestFinished(() => browser.close())
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, colorScheme: 'dark' })
  await page.goto(lab.facts.window!)
  await page.locator('main').waitFor()
  await page.evaluate(() => (location.hash = '#/etcd?tab=raft&on=controlplane-2'))
  const card = (name: string) => page.getByRole('region', { name: `Member ${name}`, exact: true })
  const click = (name: string, button: string) => card(name).getByRole('button', { name: button }).click()
  await page.getByText('controlplane-3 is the leader').waitFor()
  await click('controlplane-3', 'Isolate')
  await page.getByText(/controlplane(-2)? is the leader/).waitFor()
  await card('controlplane-3').getByText('1 of 3 votes').waitFor()
  await page.getByText('not received').first().waitFor()
  await click('controlplane-3', 'Reconnect')
  await card('controlplane-3').getByText('follower').waitFor()
  await click('controlplane', 'Stop node')
  await card('controlplane').getByText('powered off').waitFor()
  await expect.poll(() => kubectl('scale deployment web --replicas=3'), patient).toContain('scaled')
  await click('controlplane', 'Start node')
  await card('controlplane').getByText('follower').waitFor()
})

test('the migrated lab opens again', async () => {
  await lab.stop()
  await open()
  await expect.poll(voters, patient).toHaveLength(3)
  await expect.poll(() => kubectl('get deployment web -o jsonpath={.status.readyReplicas}'), patient).toBe('3')
})

/** `ORRERY_SHOP_MOMENTS=20 ORRERY_SHOP_SEED=7` interrupts the shop's installation at more moments, or at others. */
import { KubeConfig } from '@kubernetes/client-node'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { Agent, get, type RequestOptions } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, onTestFinished } from 'vitest'
import { RandomSource } from '../../../main/kernel/random.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { until } from '../../support/until.ts'
import { bundle, orrery, startLab } from '../support/lab-process.ts'

const test = testThatNeeds('posix')

const count = Number(process.env.ORRERY_SHOP_MOMENTS ?? 3)
const seed = Number(process.env.ORRERY_SHOP_SEED ?? 1)
if (!Number.isInteger(count) || count < 1 || !Number.isInteger(seed))
  throw new Error('ORRERY_SHOP_MOMENTS must be a whole number of 1 or more, and ORRERY_SHOP_SEED a whole number.')

const flags = ['--headless', '--spec=example']
const scratch = mkdtempSync(join(tmpdir(), 'orrery-e2e-'))
afterAll(() => rmSync(scratch, { recursive: true }))

/** Starts a new example lab, and resolves when its API server's port is open. */
async function launch(home: string) {
  const child = spawn(process.execPath, [bundle, 'serve', ...flags], {
    env: { ...process.env, ORRERY_HOME: home },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const exit = once(child, 'exit')
  let isReady = false
  child.stdout.on('data', () => (isReady = true))
  const kubeconfig = join(home, 'labs/example/kubeconfig')
  await until('the kubeconfig', 120_000, () => existsSync(kubeconfig), 20)
  const config = new KubeConfig()
  config.loadFromFile(kubeconfig)
  const options: RequestOptions = {}
  await config.applyToHTTPSOptions(options)
  options.agent = new Agent({ keepAlive: true })
  return {
    isReady: (): boolean => isReady,
    /** etcd's revision, which measures progress whatever the computer's speed. 0 until the API server answers. */
    async revision(): Promise<number> {
      const request = get(`${config.getCurrentCluster()!.server}/api/v1/namespaces?limit=1`, options)
      const [response] = (await once(request, 'response').catch(() => [])) as [IncomingMessage?]
      const list = response && ((await json(response).catch(() => ({}))) as { metadata?: { resourceVersion?: string } })
      return Number(list?.metadata?.resourceVersion ?? 0)
    },
    async stop(signal: NodeJS.Signals): Promise<void> {
      child.kill(signal)
      await exit
    },
  }
}

/** When an undisturbed installation reached each revision, and how long it took. */
const timeline = [{ revision: 0, ms: 0 }]
let totalMs = 0

beforeAll(async () => {
  const lab = await launch(join(scratch, 'undisturbed'))
  const startedAt = performance.now()
  while (!lab.isReady()) {
    const revision = await lab.revision()
    totalMs = performance.now() - startedAt
    if (revision > timeline.at(-1)!.revision) timeline.push({ revision, ms: totalMs })
    await sleep(20)
  }
  await lab.stop('SIGKILL')
  expect(timeline.length).toBeGreaterThan(10)
})

const random = new RandomSource(seed).stream('moments')
/** One moment in each equal part of the installation. */
const moments = Array.from({ length: count }, (_, index) => ({
  percent: Math.round((1_000 * (index + random.float())) / count) / 10,
  signal: (index + seed) % 2 === 0 ? ('SIGTERM' as const) : ('SIGKILL' as const),
}))

test.each(moments)('after $signal at $percent percent, the next start takes an order', async ({ percent, signal }) => {
  const home = mkdtempSync(join(scratch, 'home-'))
  const ms = (totalMs * percent) / 100
  const step = timeline.findLast((each) => each.ms <= ms)!
  const first = await launch(home)
  onTestFinished(() => first.stop('SIGKILL'))
  await until('the moment', 300_000, async () => first.isReady() || (await first.revision()) >= step.revision, 20)
  await sleep(ms - step.ms)
  const where = `${signal} at revision ${step.revision} of ${timeline.at(-1)!.revision}`
  console.log(first.isReady() ? `${where}, when the installation had just ended` : where)
  await first.stop(signal)

  const lab = await startLab([...flags, '--speed=10'], { home })
  onTestFinished(async () => void (await lab.stop()))
  const env = { ORRERY_HOME: home, ORRERY_LAB: 'example' }
  const pods = 'kubectl get pods -A -o wide; kubectl events -A --types=Warning'
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') console.log((await orrery(['ssh', 'controlplane', pods], env)).stdout)
  })
  expect(lab.facts.ready, lab.stderr()).toBe(true)
  expect(lab.stderr()).not.toContain('install.sh')
  // If the installation had ended, this is an ordinary restart, whose pods start after the ready line.
  const script = `set -e
    test -e /var/lib/shop-installed
    kubectl -n shop wait job/first-backup --for=condition=Complete --timeout=2m
    curl -fsS --retry 30 --retry-delay 2 --retry-all-errors --cacert ~/shop.crt https://shop.example/orders -d product=moon
    until kubectl -n visitors logs deployment/regulars | grep number; do [ $SECONDS -lt 300 ]; sleep 5; done`
  const { code, stdout, stderr } = await orrery(['ssh', 'controlplane', script], env)
  expect(code, stdout + stderr).toBe(0)
  expect(stdout).toMatch(/"number":\d+,"product":"[^"]*moon/i)
})

/** Large labs in the built product, against webernetes and the built checkout in BASELINE. Linux only. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import type { ConfigMap, CoreEvent, Deployment } from '../../main/api/generated/types.ts'
// @ts-expect-error A JavaScript module without declarations.
import { until } from '../support/until.ts'
import { startLab } from './lab.mjs'

interface Lab {
  readonly pid: number
  readonly readyMs: number
  call<T>(method: string, path: string, body?: object): Promise<T>
  cpuSeconds(): number
  stop(): Promise<void>
}

interface Cost {
  readonly seconds: number
  readonly cpuSeconds: number
  readonly peakMiB: number
}

const { BASELINE: baseline, PEER: peer, SIZE: size = '1' } = process.env
const deployments = '/apis/apps/v1/namespaces/default/deployments'
const pinnedImage = 'nginx:1.14'
const raisedLimits = { qps: 200, burst: 400 }
const raisedFlags = `--kube-api-qps=${raisedLimits.qps} --kube-api-burst=${raisedLimits.burst}`
const timeoutMs = 1_800_000
const sized = (count: number): number => Math.ceil(count * Number(size))
const entryOf = (checkout: string): string => resolve(checkout, 'out/main/orrery.js')
const ratio = (a: number, b: number): string => `${(a / b).toFixed(2)}x`

function peakMiB({ pid }: Lab): number {
  return Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) / 1024
}

/** `raised` sets `raisedLimits` through a spec file, which the baseline cannot read. */
async function withLab<T>(
  checkout: string,
  nodes: number,
  speed: string,
  use: (lab: Lab) => T,
  raised = false,
): Promise<Awaited<T>> {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
  let lab: Lab | undefined
  try {
    const spec = join(folder, 'spec.json')
    const rateLimits = { 'kube-controller-manager': raisedLimits, 'kube-scheduler': raisedLimits }
    writeFileSync(spec, JSON.stringify({ nodes, rateLimits }))
    const size = raised ? ['--spec', spec] : ['--nodes', String(nodes)]
    lab = (await startLab(entryOf(checkout), [...size, '--speed', speed])) as Lab
    return await use(lab)
  } finally {
    await lab?.stop()
    rmSync(folder, { recursive: true, force: true })
  }
}

async function deploy(lab: Lab, replicas: number, name = 'bench', image = pinnedImage): Promise<Cost> {
  const [started, cpu] = [performance.now(), lab.cpuSeconds()]
  const labels = { app: name }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'nginx', image }] } }
  await lab.call('POST', deployments, {
    metadata: { name },
    spec: { replicas, selector: { matchLabels: labels }, template },
  })
  const isReady = async (): Promise<boolean> =>
    (await lab.call<Deployment>('GET', `${deployments}/${name}`)).status?.readyReplicas === replicas
  await until(`${replicas} pods Ready`, timeoutMs, isReady, 50)
  return { seconds: (performance.now() - started) / 1000, cpuSeconds: lab.cpuSeconds() - cpu, peakMiB: peakMiB(lab) }
}

/** A new lab starts behind the wall clock and skips all waiting until it has caught up. */
async function catchUp(lab: Lab): Promise<void> {
  await until('the lab catches up', timeoutMs, async () => {
    const path = '/api/v1/namespaces/default/configmaps?dryRun=All'
    const { metadata } = await lab.call<ConfigMap>('POST', path, { metadata: { name: 'clock' } })
    return Date.now() - Date.parse(metadata.creationTimestamp!) < 200
  })
}

function print(name: string, cost: Cost): Cost {
  const { seconds, cpuSeconds, peakMiB } = cost
  console.log(`  ${name}: ${seconds.toFixed(1)} s, ${cpuSeconds.toFixed(1)} s of CPU, peak ${peakMiB.toFixed(0)} MiB`)
  return cost
}

function printRatios(a: Cost, b: Cost): void {
  const [time, cpu] = [ratio(a.seconds, b.seconds), ratio(a.cpuSeconds, b.cpuSeconds)]
  console.log(`  ratio: ${time} the time, ${cpu} the CPU, ${ratio(a.peakMiB, b.peakMiB)} the memory`)
}

async function againstBaseline(measure: (checkout: string) => Promise<Cost>): Promise<Cost> {
  const ours = print('this build', await measure('.'))
  if (baseline) printRatios(ours, print('baseline', await measure(baseline)))
  return ours
}

function againstPeer(pods: number, nodes: number, costs: Record<string, Cost>): void {
  if (peer === 'off') return
  const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
  try {
    const file = join(folder, 'webernetes.mjs')
    execFileSync('node_modules/.bin/rolldown', ['test/bench/webernetes.mjs', '-p', 'node', '-o', file])
    const output = execFileSync(process.execPath, [file, String(pods), String(nodes)], { encoding: 'utf8' })
    const seconds = Number(/^ms (\d+)/m.exec(output)![1]) / 1000
    console.log(`  webernetes: ${seconds.toFixed(1)} s`)
    for (const [name, cost] of Object.entries(costs))
      console.log(`  ${name} is ${ratio(seconds, cost.seconds)} as fast`)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** A kubelet pulls serially, so the busiest node's total is a lower bound of the rollout. */
async function printPulls(lab: Lab): Promise<void> {
  const { items } = await lab.call<{ items: CoreEvent[] }>('GET', '/api/v1/namespaces/default/events')
  const byNode = new Map<string | undefined, { count: number; seconds: number }>()
  for (const { message = '', source } of items) {
    const [, amount, unit] = /^Successfully pulled .* in ([\d.]+)(m?s) /.exec(message) ?? []
    if (!amount) continue
    const { count, seconds } = byNode.get(source?.host) ?? { count: 0, seconds: 0 }
    byNode.set(source?.host, { count: count + 1, seconds: seconds + Number(amount) / (unit === 'ms' ? 1000 : 1) })
  }
  const [busiest] = [...byNode.values()].sort((a, b) => b.seconds - a.seconds)
  console.log(
    `  simulated waiting on the busiest node: ${busiest!.count} image pulls, ${busiest!.seconds.toFixed(1)} s`,
  )
}

const rows: Record<string, () => Promise<void>> = {
  async pods() {
    const [pods, nodes] = [sized(1_000), sized(10)]
    // Without a tag, every pod pulls the image.
    for (const image of [pinnedImage, 'nginx']) {
      console.log(`${pods} pods of ${image} Ready on ${nodes} nodes, --speed max`)
      const measure = (checkout: string, raised = false): Promise<Cost> =>
        withLab(checkout, nodes, 'max', (lab) => deploy(lab, pods, 'bench', image), raised)
      const base = baseline ? print('baseline', await measure(baseline)) : undefined
      const ours = print('this build, default rate limits', await measure('.'))
      if (base) printRatios(ours, base)
      const raised = print(`this build, controllers and scheduler with ${raisedFlags}`, await measure('.', true))
      if (base) printRatios(raised, base)
      if (image === pinnedImage) againstPeer(pods, nodes, { 'this build': ours })
    }
  },
  async realtime() {
    const [pods, nodes] = [sized(300), sized(3)]
    console.log(`${pods} pods Ready on ${nodes} nodes, --speed 1, default rate limits unless flags are named`)
    const ours = await againstBaseline((checkout) =>
      withLab(checkout, nodes, '1', async (lab) => {
        await catchUp(lab)
        const cost = await deploy(lab, pods)
        if (checkout === '.') await printPulls(lab)
        return cost
      }),
    )
    const cached = await withLab(
      '.',
      nodes,
      '1',
      async (lab) => {
        await deploy(lab, 2 * nodes, 'pull')
        await catchUp(lab)
        return print(`this build with the image cached and ${raisedFlags}`, await deploy(lab, pods))
      },
      true,
    )
    const fresh = print('this build at launch', await withLab('.', nodes, '1', (lab) => deploy(lab, pods)))
    againstPeer(pods, nodes, {
      'this build': ours,
      'this build at launch': fresh,
      'this build with the image cached and raised limits': cached,
    })
  },
  async nodes() {
    const launch = async (lab: Lab): Promise<Cost> => {
      const cost = { seconds: lab.readyMs / 1000, cpuSeconds: lab.cpuSeconds(), peakMiB: peakMiB(lab) }
      const asked = performance.now()
      await lab.call('GET', '/api/v1/nodes/controlplane')
      console.log(`  first request answered in ${(performance.now() - asked).toFixed(0)} ms`)
      return cost
    }
    for (const nodes of [100, 1_000, 5_000].map(sized)) {
      console.log(`Launch to ${nodes} nodes Ready`)
      const measure = (checkout: string): Promise<Cost> => withLab(checkout, nodes, '1', launch)
      // Earlier releases refuse more than 1,000 nodes.
      if (nodes > 1_000) print('this build', await measure('.'))
      else await againstBaseline(measure)
    }
  },
  async growth() {
    console.log('Ten times the pods, 100 per node, --speed max; labs of over 50 nodes raise their rate limits')
    const measure = async (pods: number): Promise<Cost> =>
      print(`${pods} pods`, await withLab('.', Math.ceil(pods / 100), 'max', (lab) => deploy(lab, pods)))
    printRatios(await measure(10 * sized(1_000)), await measure(sized(1_000)))
  },
}

function fail(message: string): never {
  console.error(message)
  process.exit(2)
}

const names = Object.keys(rows)
const selected = process.argv.length > 2 ? process.argv.slice(2) : names
for (const name of selected) if (!names.includes(name)) fail(`Unknown row "${name}". Rows: ${names.join(', ')}.`)
if (!(Number(size) > 0 && Number(size) <= 1)) fail('SIZE must be above 0 and at most 1.')
for (const checkout of ['.', baseline || '.'])
  if (!existsSync(entryOf(checkout))) fail(`Not built: ${entryOf(checkout)}`)
for (const name of selected) await rows[name]!()

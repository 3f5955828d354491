import { isDeepStrictEqual } from 'node:util'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { standardSpec, withCloud } from '../../../../main/cluster/spec/spec.ts'
import { tallyView } from '../../../../main/explain/observer/feeds/tally-view.ts'
import { createLab } from '../../support/simulated-lab.ts'
import { runOnMachine } from '../../support/test-terminal.ts'
import { randomRounds, setup } from '../captions/random-run.ts'
import type { NowJudge } from './reading.ts'

// NOW_SEED and NOW_RUNS explore other runs, and NOW_JUDGE chooses one judge.
const firstSeed = Number(process.env.NOW_SEED ?? 1)
const seeds = Array.from({ length: Number(process.env.NOW_RUNS ?? 2) }, (_, index) => firstSeed + index)
const judges = Object.entries(import.meta.glob<{ judge: NowJudge }>('./*-judge.ts', { eager: true })).filter(([file]) =>
  file.includes(process.env.NOW_JUDGE ?? ''),
)
const outages = [
  'kube-apiserver@controlplane',
  'etcd@controlplane',
  'kube-scheduler@controlplane',
  'kube-controller-manager@controlplane',
  'kube-proxy@worker-1',
  'containerd@worker-2',
]

test.for(seeds)('every figure of Now equals a count made elsewhere (seed %i)', { timeout: 900_000 }, async (seed) => {
  const lab = createLab({ spec: withCloud(standardSpec('test', seed, 3)) })
  const { cluster } = lab
  const { kernel } = cluster
  const started = judges.map(([file, { judge }]) => [file, judge.start(lab)] as const)
  const misses: string[] = []
  const figures = Object.fromEntries(judges.map(([file]) => [file, 0]))
  function read() {
    const to = Math.floor(kernel.now() / 1_000) * 1_000
    for (const [file, judge] of started)
      judge({
        from: to - 60_000,
        to,
        tally: (kind, query) => tallyView(kernel, { ...query, kind: kind.id }),
        check(figure, shown, counted) {
          figures[file]++
          if (!isDeepStrictEqual(shown, counted))
            misses.push(`${file} at ${to}, ${figure}: ${JSON.stringify(shown)}, but ${JSON.stringify(counted)}`)
        },
      })
  }
  async function readAfter(ms) {
    await kernel.runFor(ms)
    read()
  }
  const type = (line) => runOnMachine(lab, line, 'controlplane')
  function kill(processId) {
    const [name, machine] = processId.split('@')
    if (cluster.machines.get(machine).process(name)) cluster.fault({ type: 'kill', processId })
  }

  cluster.boot()
  await lab.settle(cluster.ready)
  await readAfter(20_000)
  for (const line of [...setup, ...judges.flatMap(([, { judge }]) => judge.setup ?? [])])
    expect(await type(line), line).toMatchObject({ code: 0 })
  await readAfter(40_000)

  for (const { command, disturbance, waitMs } of randomRounds(seed, 6)) {
    if (disturbance?.type === 'hold') await type(`orrery-debug hold ${disturbance.target}`)
    if (disturbance?.type === 'powerOff') cluster.fault(disturbance)
    if (disturbance?.type === 'kill') kill(disturbance.processId)
    await type(command.replace(/^kubectl (exec|logs|delete pod )/, 'timeout 40 kubectl $1'))
    await readAfter(waitMs)
    if (disturbance?.type === 'hold') await type('orrery-debug release --all')
    if (disturbance?.type === 'powerOff') cluster.fault({ type: 'powerOn', machine: disturbance.machine })
    if (disturbance) await readAfter(30_000)
  }
  const [[processId, machine]] = fc.sample(
    fc.tuple(fc.constantFrom(...outages), fc.constantFrom('controlplane', 'worker-1', 'worker-3')),
    { seed, numRuns: 1 },
  )
  kill(processId)
  await readAfter(25_000)
  // A machine that is off for over a minute leaves a whole gap.
  cluster.fault({ type: 'powerOff', machine })
  await readAfter(30_000)
  await readAfter(40_000)
  cluster.fault({ type: 'powerOn', machine })
  await readAfter(35_000)

  console.log(`Figures checked with seed ${seed}:`, JSON.stringify(figures))
  expect(misses).toEqual([])
  expect(judges).not.toEqual([])
  expect(Object.entries(figures).filter(([, count]) => count === 0)).toEqual([])
})

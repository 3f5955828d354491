import { expect, test } from 'vitest'
import { standardSpec, withCloud } from '../../../../main/cluster/spec/spec.ts'
import { lastCommand, storyOf } from '../../support/history.ts'
import { createLab } from '../../support/simulated-lab.ts'
import { runOnMachine } from '../../support/test-terminal.ts'
import { randomRounds, setup } from './random-run.ts'
import type { ApiChange, Judge } from './reading.ts'

// CAPTION_SEED and CAPTION_ROUNDS explore other runs, and CAPTION_JUDGE chooses one judge.
const seed = Number(process.env.CAPTION_SEED ?? 1)
const rounds = Number(process.env.CAPTION_ROUNDS ?? 40)
const judges = Object.entries(import.meta.glob<{ judge: Judge }>('./*-judge.ts', { eager: true })).filter(([file]) =>
  file.includes(process.env.CAPTION_JUDGE ?? ''),
)

test(`captions agree with the API’s history and the exit codes (seed ${seed})`, { timeout: 900_000 }, async () => {
  const lab = createLab({ spec: withCloud(standardSpec('test', seed, 3)) })
  const { cluster } = lab
  const { kernel } = cluster
  const changes: ApiChange[] = []
  kernel.trace.onEvent((_, { name, kind, event }) => {
    if (name !== 'cache-change' || !event || kind.kind === 'Lease') return
    const { type, object, previous } = event
    const key = `${kind.kind}/${object.metadata.namespace ?? ''}/${object.metadata.name}`
    changes.push({ time: kernel.now(), type, kind: kind.kind, key, object, previous })
  })
  cluster.boot()
  await lab.settle(cluster.ready)
  await kernel.runFor(20_000)

  const faults = new Set<string>()
  const claims = Object.fromEntries(judges.map(([file]) => [file, 0]))
  const objectAt = (key, time) => {
    const last = changes.findLast((change) => change.key === key && change.time <= time)
    return last?.type === 'DELETED' ? undefined : last?.object
  }
  function read(subject, command, at?) {
    const story = storyOf(lab, subject, at)
    for (const step of [undefined, ...story.steps])
      for (const [file, { judge }] of judges) {
        const check = (caption, holds, truth) => {
          claims[file]++
          if (!holds) faults.add(`${file}, ${command?.line ?? subject.key}: "${caption}" But ${truth}`)
        }
        const claim = (caption, pattern, isDue) => {
          const groups = pattern.exec(caption)?.slice(1)
          if (isDue && !groups) check(caption, false, `it should match ${pattern}`)
          return groups
        }
        judge({ lab, subject, story, command, step, at, changes, objectAt, check, claim })
      }
  }
  const ran = []
  async function run(line, waitMs) {
    const startedAt = kernel.now()
    const { code, out, err } = await runOnMachine(lab, line, 'controlplane')
    const command = { line, startedAt, endedAt: kernel.now(), exitCode: code, output: (out + err).slice(0, 300) }
    ran.push([lastCommand(lab), command])
    await kernel.runFor(waitMs)
    read(...ran.at(-1))
  }
  const debug = (words) => runOnMachine(lab, `ORRERY_UNTRACED=1 orrery-debug ${words}`, 'controlplane')
  const isRunning = (id) => cluster.machines.get(id.split('@')[1]).process(id.split('@')[0]) !== undefined

  for (const line of setup) await run(line, 15_000)
  for (const { command, disturbance, waitMs, pick } of randomRounds(seed, rounds)) {
    if (disturbance?.type === 'hold') expect((await debug(`hold ${disturbance.target}`)).code).toBe(0)
    else if (disturbance?.type === 'powerOff' || (disturbance && isRunning(disturbance.processId)))
      cluster.fault(disturbance)
    // A command that needs a machine that is off waits for a long time.
    await run(command.replace(/^kubectl (exec|logs|delete pod )/, 'timeout 40 kubectl $1'), waitMs)
    if (disturbance?.type === 'hold') await debug('release --all')
    if (disturbance?.type === 'powerOff') cluster.fault({ type: 'powerOn', machine: disturbance.machine })
    if (disturbance) await kernel.runFor(30_000)
    if (disturbance) read(...ran.at(-1))

    const [subject, earlier] = ran[pick % ran.length]
    read(subject, earlier, pick % 2 === 0 ? undefined : earlier.endedAt + pick * 3)
    const pods = changes.filter(({ type, key }) => type === 'ADDED' && key.startsWith('Pod/default/'))
    read({ type: 'object', key: pods[pick % pods.length].key }, undefined)
  }
  console.log('Claims checked:', claims)
  expect([...faults]).toEqual([])
  expect(Object.entries(claims).filter(([, count]) => count === 0)).toEqual([])
})

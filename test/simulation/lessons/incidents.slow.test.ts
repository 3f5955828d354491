import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type { Expectation } from '../../../main/cluster/live-traffic/score.ts'
import { lessonSpec, type Lesson, type Step } from '../../../main/lab/lessons/format/lesson.ts'
import { loadLesson } from '../../../main/lab/lessons/format/load.ts'
import { testLesson } from '../../../main/lab/lessons/tester/tester.ts'
import { app, trafficLab } from '../support/traffic-lab.ts'

const target = { kind: 'Service', namespace: 'default', name: 'web' } as const

describe("an incident's traffic", () => {
  let lab: Awaited<ReturnType<typeof trafficLab>>
  beforeAll(async () => {
    lab = await trafficLab(1, 1)
    await lab.ok(app('web', 1, 'image: nginx:1.27') + app('bin', 1, 'image: kennethreitz/httpbin'))
  }, 120_000)
  const score = (type: 'read' | 'settle') => lab.lab.settle(lab.cluster.load.score({ type }))
  const start = async (expected: Expectation, name = 'web', path = '/') => {
    const request = { target: { ...target, name }, path, rate: 2 }
    await lab.lab.settle(lab.cluster.load.score({ type: 'start', request, scoring: { hold: 5, expect: expected } }))
    return lab.cluster.load.results().at(-1)!.run.id
  }

  test('is locked and counted until the repair is stable, and not afterwards', async () => {
    const { load, kernel } = lab.cluster
    await lab.ok('kubectl set selector service web app=none; sleep 2')
    const id = await start({ image: 'docker.io/library/nginx', body: 'Welcome' })
    await lab.start('bin', { path: '/status/500' })
    await kernel.runFor(5_900)
    for (const attempt of [() => load.stop(id), () => load.remove(id), () => load.change(id, 1)])
      await expect(lab.lab.settle<unknown>(attempt())).rejects.toThrow('until the repair holds')
    await lab.lab.settle(load.remove(id + 1))
    expect(await score('settle')).toMatchObject({ lost: 12, requests: 12, cleanSeconds: 0, final: false })

    await lab.ok('kubectl set selector service web app=web; sleep 3')
    expect(await score('settle')).toMatchObject({ final: false })
    await kernel.runFor(5_000)
    expect(await score('read')).toMatchObject({ cleanSeconds: 5, final: false })
    const { lost, requests } = (await score('settle'))!
    await lab.ok(
      'kubectl set selector service web app=none; sleep 3; kubectl set selector service web app=web; sleep 2',
    )
    const after = (await score('read'))!
    expect(after).toMatchObject({ lost, requests, final: true })
    expect(after.lostAfter).toBeGreaterThan(0)
    await lab.lab.settle(load.stop(id))
  })

  test.each([
    [{ image: 'httpd' }, 'web', '/', 'does not run httpd'],
    [{ body: 'shop' }, 'web', '/', 'answered without "shop"'],
    [{}, 'bin', '/status/302', 'answered with status 302'],
  ])('that expects %j counts the responses of %s%s as lost', async (expected, name, path, text) => {
    const id = await start(expected, name, path)
    await lab.cluster.kernel.runFor(900)
    expect(await score('read')).toMatchObject({ lost: 2, requests: 2 })
    const [failure] = lab.cluster.load.results({ id })[0]!.summary.failures
    expect([failure!.cause, failure!.text]).toEqual(['wrong-answer', expect.stringContaining(text)])
  })
})

const repair = 'kubectl set selector service web app=web; touch done'
const traffic = { request: { target, rate: 1 }, hold: 10, expect: {}, reference: 60 }
const step: Step = {
  text: '',
  background: `${app('web', 1, 'image: nginx')}kubectl set selector service web app=none; sleep 30`,
  traffic,
  verify: 'test -f done',
  solution: repair,
}
const lesson: Lesson = { id: 'a', title: 'A', description: '', topics: [], spec: lessonSpec(0), assets: [], steps: [] }

test.each<[Partial<Step>, string]>([
  [{ background: 'true' }, 'the traffic did not start: There is no Service default/web.'],
  [{ background: app('web', 1, 'image: nginx') }, 'traffic: loses no request before the solution'],
  // A minute at one request a second, without the 30 seconds of the setup.
  [{ traffic: { ...traffic, reference: 90 } }, 'traffic.reference: is 90, but the solution loses 6'],
  [{ solution: `${repair}; sleep 12; kubectl set selector service web app=none` }, 'after the solution has passed'],
])('the tester rejects incident %#', async (change, message) => {
  await expect(testLesson({ ...lesson, steps: [{ ...step, ...change }] })).rejects.toThrow(message)
})

test.each<[object, object, string]>([
  [{ kind: 'repair' }, {}, 'kind: must be "incident"'],
  [{}, { traffic: undefined }, 'details.steps: an incident has one step'],
  [{}, { verify: undefined }, 'verify: is required with "traffic"'],
  [{}, { traffic: { target, rate: 0 } }, 'traffic: The rate must be from 1 to 500'],
  [{}, { traffic: { target, rate: 1, hold: 0 } }, 'traffic.hold: must be a whole number from 1 to 300'],
  [{}, { traffic: { target, rate: 1, holds: 5 } }, 'traffic: Unknown option "holds"'],
  [{}, { traffic: { target, rate: 1, expect: { status: 200 } } }, 'takes only "image" and "body"'],
])('index.json with %j and a step with %j is refused', (top, change, message) => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-incident-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const details = { steps: [{ verify: 'verify.sh', traffic: { target, rate: 1 }, ...change }] }
  const index = { title: 'A', kind: 'incident', details, backend: { imageid: 'kubernetes-kubeadm-1node' }, ...top }
  writeFileSync(join(folder, 'index.json'), JSON.stringify(index))
  writeFileSync(join(folder, 'verify.sh'), 'true')
  expect(() => loadLesson(folder)).toThrow(message)
})

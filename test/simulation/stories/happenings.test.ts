import { beforeAll, expect, test } from 'vitest'
import type { CommandSummary, Happening } from '../../../preload/contract/history.ts'
import { storyOf } from '../support/history.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'
import { applying } from './lab-story.ts'

let lab: SimulatedLab
async function run(line: string): Promise<string> {
  const { code, out, err } = await runOnMachine(lab, line, 'controlplane')
  expect(code, err).toBe(0)
  return out
}

/** The workload's happenings, each checked to have a step in its story. */
function happeningsOf(workload: string): (Happening & Pick<CommandSummary, 'origin'>)[] {
  return lab.cluster.observer.history.commands.list().flatMap(({ id, origin, happenings = [] }) =>
    happenings
      .filter((each) => each.workload === workload)
      .map((each) => {
        const { steps } = storyOf(lab, { type: 'command', id })
        expect(steps.flatMap(({ about }) => about)).toContain(each.object)
        return { ...each, origin }
      }),
  )
}

beforeAll(async () => {
  lab = await bootedLab({ workers: 1 })
  const container = {
    name: 'main',
    image: 'busybox',
    command: ['sh', '-c', 'sleep 100; head -c 2000000 /dev/zero > /data/file; sleep 3600'],
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
  }
  const spec = { containers: [container], volumes: [{ name: 'data', emptyDir: { sizeLimit: '1Mi' } }] }
  await run(applying({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'hoarder' }, spec }))
  await run('kubectl create cronjob report --image=busybox --schedule="* * * * *" -- true')
  await run('kubectl create deployment crash --image=busybox -- sh -c "sleep 20; exit 1"')
  await run('kubectl create deployment web --image=nginx')
  await run('kubectl scale deployment web --replicas=2')
  await run('kubectl autoscale deployment web --min=3 --max=4')
  await lab.cluster.kernel.runFor(170_000)
})

test('an autoscaler’s scaling is a happening, and the user’s is not', () => {
  expect(happeningsOf('Deployment/default/web')).toMatchObject([{ type: 'scaled', title: 'web scaled to 3', count: 1 }])
})

test('a CronJob’s runs are counted in one happening', async () => {
  const jobs = (await run('kubectl get jobs -o name')).trim().split('\n')
  expect(jobs.length).toBeGreaterThan(1)
  expect(happeningsOf('CronJob/default/report')).toMatchObject([{ type: 'ran', count: jobs.length }])
})

test('an eviction begins a story, and its container’s exit is no crash', async () => {
  expect(await run('kubectl get events --field-selector reason=Evicted')).toContain('hoarder')
  expect(happeningsOf('Pod/default/hoarder')).toMatchObject([{ type: 'evicted', origin: 'cluster', count: 1 }])
  expect(lab.cluster.observer.history.commands.list().map(({ title }) => title)).toContain('hoarder evicted')
})

test('crashes are counted for their workload', async () => {
  const { items } = JSON.parse(await run('kubectl get pods -l app=crash -o json'))
  const [{ restartCount, state }] = items[0].status.containerStatuses
  expect(restartCount).toBeGreaterThan(1)
  expect(happeningsOf('Deployment/default/crash')).toMatchObject([
    { type: 'crashed', count: restartCount + (state.running ? 0 : 1) },
  ])
})

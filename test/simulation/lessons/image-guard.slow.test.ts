import { expect, test } from 'vitest'
import { withHeadlessCluster, withRestartableCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { checkTask, pointsOf } from '../../../main/lab/lessons/exam/grade.ts'
import { lessonSpec, type Lesson, type Step } from '../../../main/lab/lessons/format/lesson.ts'
import { restoreCluster } from '../../../main/lab/lessons/runner/restore.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'

const grafana = 'grafana/grafana:11.2.0'
const prometheus = 'prom/prometheus:v2.54.1'
const step = {
  text: 'nginx does not answer.',
  verify: 'echo "ok - Service db answers"',
  background: `set -e
kubectl create deployment web --image=nginx:1.27
kubectl expose deployment web --port=80
kubectl create ingress shop --rule='/*=till:80'
kubectl create job report --image=busybox -- false
kubectl create deployment metrics --image=${prometheus}
kubectl create deployment typo --image=grafana/lokii:3.1.0`,
}
const lesson: Lesson = {
  id: 'a',
  title: 'A',
  description: '',
  kind: 'repair',
  topics: [],
  spec: lessonSpec(0),
  assets: [],
  steps: [step],
}
const swap = (image: string) => `kubectl set image deployment/web nginx=${image}`

async function begun(run) {
  const runner = new LessonRunner(run)
  await runner.install(lesson)
  expect((await runner.setUp(step)).error).toBeUndefined()
  return runner
}

/** The image that the check refuses after the script. */
async function refused(runner: LessonRunner, script?: string) {
  if (script) expect(await runner.script(`set -e; ${script}; sleep 30`)).toMatchObject({ exitCode: 0 })
  const { passed, checks } = await runner.verify(step.verify)
  const image = /runs (\S+) as a placeholder/.exec(checks.at(-1)?.found ?? '')?.[1]
  expect(passed).toBe(image === undefined)
  return image
}

test('a placeholder is refused where it stands in for the application, until that is undone', () =>
  withHeadlessCluster(lesson.spec, async (run) => {
    const runner = await begun(run)
    const harmless = `kubectl run scratch --image=${grafana} --expose --port=80; kubectl rollout restart deployment/metrics
      kubectl set image deployment/typo '*=grafana/loki:3.1.0'; kubectl rollout status deployment/typo`
    expect(await refused(runner, harmless)).toBeUndefined()
    const sidecar = `spec: {template: {spec: {containers: [{name: b, image: "${grafana}"}]}}}`
    const undo = 'kubectl rollout undo deployment/web'
    for (const [answer, undone, image = grafana] of [
      [swap(grafana), undo],
      [swap(prometheus), undo, prometheus],
      [`kubectl patch deployment web -p '${sidecar}'`, undo],
      [`kubectl set image pods -l app=web nginx=${grafana}`, 'kubectl delete pods -l app=web'],
      [`kubectl run other --image=${grafana} -l app=web`, 'kubectl delete pod other'],
      ['kubectl expose pod scratch --name=till', 'kubectl delete service till'],
      ['kubectl expose pod scratch --name=db', 'kubectl delete service db'],
    ]) {
      expect.soft(await refused(runner, answer), answer).toBe(image)
      expect.soft(await refused(runner, undone), undone).toBeUndefined()
    }
  }))

test('a lesson may ask for a placeholder, but not in a wrong answer', () =>
  withHeadlessCluster(lesson.spec, async (run) => {
    const runner = await begun(run)
    const refusedWith = (fields: Partial<Step>) =>
      refused(runner.follow({ ...lesson, steps: [{ ...step, ...fields }] }))
    expect(await refused(runner, `kubectl run other --image=${grafana} -l app=web`)).toBe(grafana)
    for (const fields of [
      { text: 'Run Grafana.' },
      { solution: swap(grafana) },
      { verify: 'grep grafana/grafana' },
      { background: `echo "image: ${grafana}" > pod.yaml` },
      { text: '`helm -n a install b c/d`' },
      { solution: 'kubectl apply -f https://example.test/install' },
    ])
      expect.soft(await refusedWith(fields), JSON.stringify(fields)).toBeUndefined()
    expect(await refusedWith({ wrong: [{ file: 'a.sh', script: swap(grafana) }] })).toBe(grafana)
  }))

test('it is still refused after a restart, even in a finished Job, and costs an exam point', () =>
  withRestartableCluster(lesson.spec, async (cluster) => {
    const job = `kubectl delete job report; kubectl create job report --image=${grafana}`
    expect(await refused(await begun(cluster.run), job)).toBe(grafana)
    await cluster.restart()
    await restoreCluster(cluster, undefined)
    const runner = new LessonRunner(cluster.run).follow(lesson)
    expect.soft(await refused(runner)).toBe(grafana)
    expect(await refused(runner, 'kubectl delete job report')).toBeUndefined()
    expect(await refused(runner, swap(grafana))).toBe(grafana)
    expect(pointsOf(await checkTask(runner, step.verify))).toEqual({ points: 0, pointsMax: 1 })
  }))

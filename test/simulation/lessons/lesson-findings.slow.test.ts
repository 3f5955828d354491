/** The sentences of failed lines are in test/transcripts/lessons/what-checks-find.txt. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Cluster } from '../../../main/cluster/cluster.ts'
import { withFindings } from '../../../main/cluster/console/check-findings.ts'
import type { RunCommand } from '../../../main/cluster/console/run-command.ts'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import { lessonSpec } from '../../../main/lab/lessons/format/lesson.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'

const setup = `kubectl create deployment site --image=nginx:1.27; sleep 5; kubectl run typo --image=ngnix:1.27`

let runner: LessonRunner
let stop: () => void
let stopped: Promise<void>

beforeAll(async () => {
  const spec = lessonSpec(0)
  runner = await new Promise((started, failed) => {
    let cluster: Cluster
    const work = (run: RunCommand) => {
      started(
        new LessonRunner(async (command) =>
          command.wantsFindings ? withFindings(cluster, await run(command)) : run(command),
        ),
      )
      return new Promise<void>((resolve) => (stop = resolve))
    }
    stopped = withHeadlessCluster(spec, work, undefined, (booted) => (cluster = booted)).catch(failed)
  })
  await runner.install({ id: 'a', title: 'A', description: '', topics: [], spec, assets: [], steps: [] })
  expect(await runner.script(setup)).toMatchObject({ exitCode: 0 })
})
afterAll(() => (stop(), stopped))

const verify = (script: string, explain = true) => runner.verify(`. /opt/orrery/lesson.sh\n${script}`, true, explain)

test.each([
  ['3Gi', '3221225472', true],
  ['3Gi', '3G', false],
  ['100m', '1e-1', true],
  ['100m', '100', false],
  ['1000', '1k', false],
  ['nginx:1.27', 'docker.io/library/nginx:1.27', true],
  ['nginx:1.27', 'index.docker.io/nginx:1.27', true],
  ['nginx:latest', 'nginx', true],
  ['nginx:1.27', 'bitnami/nginx:1.27', false],
  ['nginx:1.27', 'nginx', false],
  ['web', 'library/web', false],
])('by value, %s against %s is %s', async (wanted, written, isSame) => {
  const { checks } = await verify(`check a same_value 'x ${wanted}' 'x ${written}'
    check b json_conforms It 'want(.a; [{b: "${wanted}"}])' '{"a": [{"b": "${written}"}]}'
    check c satisfies pod/typo '"${written}" | same("${wanted}")'`)
  expect(checks.map(({ passed }) => passed)).toEqual([isSame, isSame, isSame])
})

test('equals compares an image by value', async () => {
  const { checks } = await verify(`check a equals docker.io/library/nginx:1.27 deployment/site ..image
    check b equals nginx:1.28 deployment/site ..image`)
  expect(checks.map(({ passed }) => passed)).toEqual([true, false])
})

test('a pod in place of a Deployment is named', async () => {
  const { checks } = await verify('check a rolled_out deployment/typo 1')
  expect(checks[0].found).toContain('There is no Deployment typo yet, only a pod of that name.')
})

test('explaining changes no result, and a sentence stays with its line', async () => {
  const script = `set -eu
    recovers() { found 'Not this' || seen=yes; }
    check a recovers; check b test "$seen" = yes; guard c found Broken; check d false; check e not ready pod/absent
    check f not prints '^$' true`
  const { checks } = await verify(script)
  expect(checks).toEqual([
    { text: 'a', passed: true },
    { text: 'b', passed: true },
    { text: 'c', passed: false, guard: true, found: 'Broken.' },
    { text: 'd', passed: false },
    { text: 'e', passed: true },
    { text: 'f', passed: true },
  ])
  expect((await verify(script, false)).checks).toEqual(checks.map((line) => ({ ...line, found: undefined })))
  expect((await runner.script('cat /run/orrery-check.*')).output).toBe('')
})

test('a failed line has the finding only if the page shows diagnoses', async () => {
  const script = '. /opt/orrery/lesson.sh; check a ready pod/typo; guard b ready po/typo -n default'
  const shown = await runner.verify(script, true, 'diagnosis')
  const finding = { code: 'image', warning: false, culprit: { target: { kind: 'Pod', name: 'typo' } } }
  expect(shown.checks).toMatchObject([
    { text: 'a', finding },
    { text: 'b', guard: true, finding },
  ])
  const hidden = await runner.verify(script)
  expect(hidden.checks.map((line) => line.finding)).toEqual([undefined, undefined])
  expect(shown.checks[0].found).toBe(`${hidden.checks[0].found} ${unmarked(shown.checks[0].finding!.sentence)}`)
})

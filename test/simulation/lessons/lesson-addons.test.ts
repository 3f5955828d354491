import { expect, test } from 'vitest'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { catalogue } from '../../../main/addons/table.ts'
import { addonAsset } from '../../../main/lab/lessons/format/addon-assets.ts'
import { lessonSpec } from '../../../main/lab/lessons/format/lesson.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'

test("a lesson's add-ons are running when its first script starts", () => {
  const spec = lessonSpec(1)
  const assets = [...catalogue.keys()].map((name) => addonAsset(name, spec))
  return withHeadlessCluster(spec, async (run) => {
    const runner = new LessonRunner(run)
    await runner.install({ id: 'a', title: 'A', description: '', topics: [], spec, assets, steps: [] })
    const script = `curl -s localhost:5000/v2/_catalog; curl -so /dev/null -w '%{http_code}\n' localhost:5001/v2/
      kubectl get gatewayclasses,ingressclasses -o name`
    expect((await runner.script(script)).output).toMatch(/"repositories":\[\].*401.*\/orrery.*\/nginx/s)
  })
})

test.each([
  ['regsitry', {}, 'unknown add-on "regsitry"'],
  ['load-balancer', { cloud: true }, 'cloud provides load balancers'],
  ['registry', { bare: true }, 'no cluster yet'],
])('the add-on %s is refused with %j', (name, fields, message) => {
  expect(() => addonAsset(name, lessonSpec(1, fields))).toThrow(message)
})

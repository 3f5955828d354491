import { expect, test } from 'vitest'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'
import { guideId } from '../../../preload/contract/lessons.ts'

const guide = builtInLesson(guideId)
const commandsOf = ({ text }) =>
  [...text.matchAll(/```bash\n(.*?)\n```\{\{exec\}\}|`([^`]+)`\{\{exec\}\}/gs)].map(
    ([, block, inline]) => block ?? inline,
  )

const outputs = {
  'kubectl get pods': /^nginx-pod /m,
  'etcdctl get /registry/pods/default/nginx-pod | cut -c1-60': /^\/registry\/pods\/default\/nginx-pod\n/,
  'systemctl status kubelet | head -5': /active \(running\)/,
  'kubectl get pods -n kube-system | grep kube-proxy': /^(kube-proxy-.*Running.*\n?){4}$/,
  'kubectl get namespaces': /^default +Active/m,
  'kubectl api-resources --api-group=apps': /^deployments +deploy +apps\/v1/m,
  'kubectl run nginx --image=nginx:1.14': /^pod\/nginx created$/,
  'kubectl apply -f nginx-deployment.yaml': /configured$/,
}

/** Opens every page, and runs the commands of those that `runs` picks. */
async function read(runs) {
  const ran = []
  await withHeadlessCluster(guide.spec, async (run, score) => {
    const runner = new LessonRunner(run, score)
    await runner.install(guide)
    for (const [index, step] of guide.steps.entries()) {
      expect((await runner.setUp(step)).error, step.title).toBeUndefined()
      if (!runs(index)) continue
      for (const command of commandsOf(step)) {
        const { exitCode, output } = await runner.script(`. ~/.bashrc; ${command}`)
        expect(exitCode, `${command}: ${output}`).toBe(0)
        expect(output, command).toMatch(outputs[command] ?? /./)
        ran.push(command)
      }
      await runner.skip(20)
      if (step.verify) expect(await runner.verify(step.verify), step.title).toMatchObject({ passed: true })
    }
  })
  return ran
}

test('every command of the guide works, in its order', async () => {
  expect(await read(() => true)).toEqual(expect.arrayContaining(Object.keys(outputs)))
})

test.each([0, 1])('no page needs the command of the one before it (%i)', async (parity) => {
  expect((await read((index) => index % 2 === parity)).length).toBeGreaterThan(5)
})

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { standardSpec } from '../../../../main/cluster/spec/spec.ts'
import { withHeadlessCluster } from '../../../../main/cluster/console/headless-cluster.node.ts'
import { makeExercise, type Made } from '../../../../main/lab/exercises/make.ts'
import { addonAsset } from '../../../../main/lab/lessons/format/addon-assets.ts'
import { LessonRunner } from '../../../../main/lab/lessons/runner/runner.ts'

const timeout = 900_000

/** The teacher types no command, so the solution is written from the changes. */
async function exercise(
  breaking: string,
  repair: string,
  addons: readonly string[] = [],
  spec = standardSpec('course', 7, 1),
): Promise<Made> {
  const captures = await withHeadlessCluster(
    spec,
    async (run, _score, _notes, capture) => {
      const runner = new LessonRunner(run)
      const after = async (script: string) => {
        expect(await runner.script(`set -e\n${script}\nsleep 60`)).toMatchObject({ exitCode: 0 })
        return capture()
      }
      await runner.install({ spec, assets: addons.map((name) => addonAsset(name, spec)) })
      return { start: await after(breaking), end: await after(repair) }
    },
    undefined,
    'calls',
  )
  const folder = mkdtempSync(join(tmpdir(), 'orrery-exercise-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return makeExercise({ id: 'test', ...captures, commands: [], folder })
}

const commandsOf = (made: Made): string[] | Made =>
  'draft' in made ? made.draft.checks.map(({ command }) => command) : made

test('a route, a policy, a right and a cordon each get a check, and keys stay out', { timeout }, async () => {
  const made = await exercise(
    `kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80
    kubectl run box --image=busybox:1.37 -- sleep infinity
    kubectl create ingress web --class=nginx --rule='shop.test/=wbe:80'
    kubectl create secret generic db --from-literal=password=open-sesame
    kubectl create secret generic admin --from-file=/etc/kubernetes/admin.conf
    kubectl create -f - <<< '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"quiet"},
      "spec":{"podSelector":{"matchLabels":{"run":"box"}},"policyTypes":["Egress"]}}'
    sleep 30; kubectl cordon worker-1`,
    `kubectl delete ingress/web networkpolicy/quiet; kubectl create ingress web --class=nginx --rule='shop.test/=web:80'
    kubectl create role reader --verb=list --resource=pods; kubectl create rolebinding ada --role=reader --user=ada
    kubectl uncordon worker-1`,
    ['ingress'],
  )
  expect(commandsOf(made)).toEqual([
    'routes ingresses shop.test /',
    expect.stringContaining('node/worker-1'),
    'reaches pod/box web.default 80 -n default',
    'allowed ada list pods -n default',
  ])
  expect(made).toMatchObject({
    draft: { addons: ['ingress'], mayChange: expect.arrayContaining(['NetworkPolicy default/quiet']) },
    proposal: {
      objectCount: 6,
      nodeFiles: [],
      secrets: { start: ['default/db'], copies: [] },
      omissions: [{ subject: 'Secret admin' }],
    },
  })
})

test('a broken API server and a stopped kubelet are set up again', { timeout }, async () => {
  const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml'
  const made = await exercise(
    `ssh worker-1 systemctl stop kubelet; sed -i s/:2379/:2380/ ${manifest}`,
    `ssh worker-1 systemctl start kubelet; sed -i s/:2380/:2379/ ${manifest}`,
  )
  expect(commandsOf(made)).toEqual(expect.arrayContaining([expect.stringContaining('/readyz'), 'ready node/worker-1']))
  expect(made).toMatchObject({ proposal: { nodeFiles: [`controlplane:${manifest}`], omissions: [] } })
})

test('earlier values of Secrets stay out unless they are needed, and are then named', { timeout }, async () => {
  const [deleted, changed, needed] = ['Zq7plumTrombone41', 'Kx2figOboe77', 'Vr5limeCello08']
  const roll = (name: string, change: string): string => `kubectl set ${change}; kubectl rollout status deploy/${name}`
  const made = await exercise(
    `kubectl create secret generic db --from-literal=a=${deleted} --from-literal=b=${needed}
    kubectl create secret generic api --from-literal=key=${changed}
    kubectl create configmap settings --from-literal=header="Basic $(printf ada:${changed} | base64)"
    kubectl patch secret api -p '{"stringData":{"key":"Pw9kiwiViola63"}}'
    for name in web shop; do kubectl create deployment $name --image=nginx:1.27; done
    ${roll('web', `env deploy/web DSN=postgres://app:${deleted}@db/shop`)}
    ${roll('web', 'env deploy/web DSN=none')}
    ${roll('shop', `env deploy/shop TOKEN=${needed}`)}
    kubectl patch deploy shop -p '{"spec":{"template":{"spec":{"containers":[
      {"name":"nginx","image":"nginx:none","env":null}]}}}}'
    kubectl delete secret db`,
    'kubectl rollout undo deploy/shop',
  )
  expect(made).toMatchObject({
    proposal: {
      secrets: { start: ['default/api'] },
      omissions: [{ subject: 'An earlier revision of Deployment web', reason: expect.stringContaining('default/db') }],
    },
  })
  const { draft, proposal } = made as Extract<Made, { draft: unknown }>
  expect(proposal.secrets.copies).toEqual([
    { secret: 'default/db', place: 'the solution', isInSolution: true },
    { secret: 'default/api', place: 'ConfigMap settings', isInSolution: false },
    { secret: 'default/db', place: 'an earlier revision of Deployment shop', isInSolution: false },
  ])
  expect(JSON.stringify(draft)).not.toContain(deleted)
})

test('the lab’s name and its nodes’ pod CIDRs are no changes of the teacher’s', { timeout }, async () => {
  const [file, aside] = ['/etc/cni/net.d/10-ptp.conflist', '/etc/cni/10-ptp.conflist']
  const made = await exercise(
    `ssh worker-1 mv ${file} ${aside}`,
    `ssh worker-1 mv ${aside} ${file}`,
    [],
    // YAML quotes this name, and with this seed the workers join in another order than in a lesson.
    standardSpec('y', 5, 3),
  )
  expect(commandsOf(made)).toContain('ready node/worker-1')
  const { draft, proposal } = made as Extract<Made, { draft: unknown }>
  expect(proposal).toMatchObject({ nodeFiles: [`worker-1:${aside}`, `worker-1:${file}`], omissions: [] })
  expect(draft.setup + draft.solution).not.toMatch(/kubeadm-config|10\.244\./)

  const spec = standardSpec('student', 2, 3)
  const [written, installed] = await withHeadlessCluster(spec, async (run) => {
    const runner = new LessonRunner(run)
    await runner.script(`sleep 20; ssh worker-1 rm ${file}\n${draft.solution}`)
    const read = async (path: string) => (await runner.script(`ssh worker-1 cat ${path}`)).output
    return [await read(file), await read('/usr/share/cni/10-ptp.conflist')]
  })
  expect(written).toContain('"subnet": "10.244.')
  expect(written).toBe(installed)
})

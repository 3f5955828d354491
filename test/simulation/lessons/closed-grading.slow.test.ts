import { expect, test } from 'vitest'
import { withHeadlessCluster, withRestartableCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { lessonSpec, type Lesson } from '../../../main/lab/lessons/format/lesson.ts'
import { restoreCluster } from '../../../main/lab/lessons/runner/restore.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'
import { testLesson } from '../../../main/lab/lessons/tester/tester.ts'

const lesson: Lesson = { id: 'a', title: 'A', description: '', topics: [], spec: lessonSpec(0), assets: [], steps: [] }
const mayChange = [
  'deployment default/web resources initContainers volumes volumeMounts',
  'service default/web selector',
  'namespace default labels',
  'node * taints',
  'configmap default/mode',
  'rolebinding default/readers',
  'rights user/ada default get,list pods',
]
const background = `set -e
kubectl create configmap mode --from-literal=MODE=a
kubectl create configmap other --from-literal=a=1
kubectl create secret generic key --from-literal=a=hidden
kubectl create rolebinding readers --clusterrole=view --user=bo
for name in web db; do kubectl create deployment $name --image=nginx:1.27; done
kubectl set env deployment/web --from=configmap/mode
kubectl expose deployment web --port=80
for name in web db; do kubectl rollout status deployment/$name; done
sleep 5`

async function begun(run, fields: Partial<Lesson> = { mayChange }) {
  const runner = new LessonRunner(run)
  await runner.install({ ...lesson, ...fields })
  expect((await runner.setUp({ text: '', background })).error).toBeUndefined()
  return runner
}

/** The sentence that a check gives after the script, or undefined if it passes. */
async function foundAfter(runner, script, verify = 'true') {
  const pod = '$(kubectl get pods -l app=web -o name | head -1)'
  expect(await runner.script(`set -e; pod=${pod}\n${script}\nsleep 5`)).toMatchObject({ exitCode: 0 })
  const { passed, checks } = await runner.verify(verify)
  expect(passed).toBe(checks.length === 0)
  return checks.at(-1)?.found
}

const init = (context) =>
  `kubectl patch deployment web -p 'spec: {template: {spec: {initContainers: [{name: i, image: busybox, command: [echo], securityContext: {${context}}}]}}}'`
const replacePods = 'kubectl delete pods -l app=web; kubectl rollout status deployment/web'
const selectApp = 'kubectl set selector service web app=web'

/** A mistake, its sentence, and what undoes it. */
const mistakes = [
  [
    'kubectl scale deployment db --replicas=2',
    'Deployment db in the namespace default differs from the start: spec.replicas was 1 and is now 2.',
    'kubectl scale deployment db --replicas=1',
  ],
  [
    'kubectl set image deployment/web nginx=nginx:1.28',
    'containers.nginx.image was "nginx:1.27" and is now "nginx:1.28".',
    'kubectl rollout undo deployment/web',
  ],
  [
    init('privileged: true'),
    'initContainers.i.securityContext.privileged has been set to true.',
    init('privileged: false'),
  ],
  [
    'kubectl label node controlplane disk=ssd; kubectl run picky --image=nginx --overrides=\'{"spec":{"nodeSelector":{"disk":"ssd"}}}\'',
    'Node controlplane differs from the start: metadata.labels.disk has been set to "ssd".',
    'kubectl delete pod picky',
  ],
  [
    'kubectl delete configmap other',
    'ConfigMap other in the namespace default was there at the start, and has been deleted.',
    'kubectl create configmap other --from-literal=a=1',
  ],
  [
    `kubectl patch secret key -p 'stringData: {a: b}'`,
    'differs from the start: data.a has been changed.',
    `kubectl patch secret key -p 'stringData: {a: hidden}'`,
  ],
  [
    'kubectl create rolebinding more --clusterrole=edit --user=ada',
    'The user ada can now get secrets in the namespace default',
    'kubectl delete rolebinding more',
  ],
  [
    'kubectl create clusterrolebinding more --clusterrole=cluster-admin --group=system:serviceaccounts',
    'The group system:serviceaccounts can now do anything with every resource in the whole cluster',
    'kubectl delete clusterrolebinding more',
  ],
  [
    'kubectl create clusterrole more --verb=get --resource=secrets; kubectl label clusterrole more rbac.authorization.k8s.io/aggregate-to-view=true',
    'The user bo can now get secrets',
    'kubectl delete clusterrole more',
  ],
  [
    'kubectl delete rolebinding readers',
    'at the start, and no longer can.',
    'kubectl create rolebinding viewers --clusterrole=view --user=bo',
  ],
  [
    'kubectl label $pod good=yes; kubectl set selector service web good=yes',
    'labels that were changed by hand',
    selectApp,
  ],
  [
    'kubectl set selector service web pod-template-hash=$(kubectl get $pod -o jsonpath={..pod-template-hash})',
    'selects pods by pod-template-hash',
    selectApp,
  ],
  ['kubectl set image $pod nginx=nginx:1.28', 'was changed by hand, in spec.containers.nginx.image', replacePods],
  [
    `kubectl patch configmap mode -p "data: {HOST: $(kubectl get $pod -o jsonpath={.status.podIP})}"`,
    'the address of the pod web-',
    `kubectl patch configmap mode -p 'data: {HOST: null}'`,
  ],
  [
    `kubectl patch configmap mode -p 'data: {MODE: b}'`,
    'started before MODE in ConfigMap mode was changed',
    replacePods,
  ],
  [
    'kubectl delete configmap mode',
    'uses ConfigMap mode, which has been deleted',
    'kubectl create configmap mode --from-literal=MODE=b',
  ],
  [
    `kubectl exec $pod -- sh -c 'echo up > /usr/share/nginx/html/up; curl -f localhost/up'`,
    'uses /usr/share/nginx/html/up, which was written by hand',
    replacePods,
  ],
  [`kubectl exec $pod -- sh -c 'echo 192.0.2.1 db >> /etc/hosts'`, 'uses /etc/hosts', replacePods],
  [
    `kubectl exec $pod -- sh -c 'sed -i s/Welcome/Hello/ /usr/share/nginx/html/index.html; curl -f localhost'; sleep 90`,
    'uses /usr/share/nginx/html/index.html',
    replacePods,
  ],
  [
    `kubectl patch deployment web -p 'spec: {template: {spec: {volumes: [{name: v, emptyDir: {}}], containers: [{name: nginx, volumeMounts: [{name: v, mountPath: /usr/share/nginx/html}]}]}}}'
     kubectl rollout status deployment/web; sleep 5; pod=$(kubectl get pods -l app=web -o jsonpath={.items[0].metadata.name})
     echo hi > page; kubectl cp page $pod:/usr/share/nginx/html/index.html; kubectl exec $pod -- curl -f localhost`,
    'uses /usr/share/nginx/html/index.html',
    replacePods,
  ],
  [
    'kubectl run spare --image=nginx; kubectl set selector service web run=spare; sleep 10',
    'Service web in the namespace default relies on the pod spare, which was created by hand',
    selectApp,
  ],
  [
    'kubectl label namespace default pod-security.kubernetes.io/enforce=restricted',
    'could not replace its pods, because Pod Security now refuses them',
    'kubectl label namespace default pod-security.kubernetes.io/enforce=baseline --overwrite',
  ],
  [
    'kubectl taint node controlplane team=a:NoSchedule',
    "could not replace its pods, because no node's labels and taints allow them",
    'kubectl taint node controlplane team-',
  ],
]

test('a check names each change that is not declared, until it is undone', () =>
  withHeadlessCluster(lesson.spec, async (run) => {
    const runner = await begun(run)
    for (const [mistake, sentence, undo] of mistakes) {
      expect(await foundAfter(runner, mistake), mistake).toContain(sentence)
      expect(await foundAfter(runner, undo), undo).toBeUndefined()
    }
    expect(await foundAfter(runner, 'kubectl delete deployment db --cascade=orphan', 'true')).toContain('Deployment db')
  }))

test('declared changes, experiments and the work of controllers do no harm', () =>
  withHeadlessCluster(lesson.spec, async (run) => {
    const runner = await begun(run)
    const script = `
      kubectl set resources deployment web --requests=cpu=10m
      kubectl rollout restart deployment/db
      kubectl rollout status deployment/web; sleep 5
      pod=$(kubectl get pods -l app=web -o name)
      kubectl label $pod debug=yes
      kubectl expose $pod --name=trial --port=80
      kubectl debug $pod --image=busybox -- true
      kubectl exec $pod -- sh -c 'curl -so /tmp/page localhost; cat /tmp/page; cd /usr/share/nginx/html
        mv index.html /tmp; mv /tmp/index.html .; curl -f localhost'
      kubectl exec $pod -- sh -c 'echo trial > /usr/share/nginx/html/trial; curl -f localhost/trial'
      kubectl delete service web; kubectl expose deployment web --port=80
      kubectl autoscale deployment db --min=2 --max=2; sleep 60
      test "$(kubectl get deployment db -o jsonpath={.spec.replicas})" = 2
      kubectl run spare --image=nginx --labels=app=web
      kubectl cordon controlplane; kubectl uncordon controlplane
      kubectl create role pods --verb=get --resource=pods
      kubectl create rolebinding ada --role=pods --user=ada
      kubectl create namespace trial; sleep 1
      kubectl -n trial patch serviceaccount default -p 'automountServiceAccountToken: false'
      kubectl create rolebinding trial --clusterrole=edit --serviceaccount=trial:default --user=nobody
      kubectl create deployment trial --image=nginx; sleep 3
      kubectl delete deployment trial --cascade=orphan`
    expect(await foundAfter(runner, script)).toBeUndefined()
    // A later step's setup moves the start, and the learner's objects stay theirs.
    await runner.setUp({ text: '', background: 'kubectl cordon controlplane; kubectl create configmap later' })
    expect(await foundAfter(runner, 'kubectl delete namespace trial')).toBeUndefined()
    expect(await foundAfter(runner, 'kubectl delete configmap later')).toContain('ConfigMap later')
    // A script's own guard has already cost the point.
    expect((await runner.verify('echo "not ok - a # guard"')).checks).toHaveLength(1)
  }))

test('a harmless change is a remark, whose command undoes it', () =>
  withHeadlessCluster(lesson.spec, async (run) => {
    const runner = await begun(run)
    const verify = `. /opt/orrery/lesson.sh
      guard labels unchanged namespace/kube-public .metadata.labels
      guard specs unchanged deployments '.items[*].spec} {.items[*].metadata.generation'
      guard files intact sums`
    const setup = `set -e; . /opt/orrery/lesson.sh
      remember namespace/kube-public .metadata.labels
      remember deployments '.items[*].spec} {.items[*].metadata.generation'
      printf 'a: 1\\nb: 2\\n' > values.yaml; md5sum values.yaml > sums; keep_originals sums`
    const changes = `set -e
      kubectl label namespace kube-public done=yes
      kubectl annotate node controlplane note='all done'
      kubectl patch deployment db -p 'spec: {revisionHistoryLimit: 3, template: {metadata: {labels: {a: b}}}}'
      kubectl rollout restart deployment/db
      kubectl patch configmap other -p 'data: {b: c}'
      kubectl create deployment scratch --image=nginx
      printf '# Checked\\nb: 2\\na: 1\\n' > values.yaml`
    expect(await runner.script(`${setup}\n${changes}`)).toMatchObject({ exitCode: 0 })
    const { passed, checks, remarks = [] } = await runner.verify(verify)
    expect({ passed, checks }).toEqual({ passed: true, checks: [] })
    expect(remarks).toHaveLength(5)
    expect(remarks).toContainEqual({
      text: 'Namespace kube-public differs from the start: metadata.labels.done has been set to "yes".',
      undo: 'kubectl label namespace kube-public done-',
    })
    expect(await runner.script(remarks.map(({ undo }) => undo).join(' && '))).toMatchObject({ exitCode: 0 })
    expect(await runner.verify(verify)).toEqual({ passed: true, checks: [], output: '' })

    await runner.script(`kubectl label namespace kube-public pod-security.kubernetes.io/enforce=baseline
      kubectl scale deployment db --replicas=2; echo 'c: 3' >> values.yaml`)
    expect((await runner.verify(verify)).checks.map(({ text }) => text)).toEqual(['labels', 'specs', 'files'])
  }))

test('is_applied overlooks only harmless additions', () =>
  withHeadlessCluster(lesson.spec, async (run) => {
    const runner = await begun(run, {})
    const edit = (filter: string): string =>
      `kubectl get deployment app -o json | jq '${filter}' | kubectl replace -f -`
    const after = (script: string) =>
      foundAfter(runner, script, '. /opt/orrery/lesson.sh; guard a is_applied -f app.yaml')
    const difference = 'The cluster does not match the manifests. kubectl diff -f app.yaml shows why.'
    expect(await after('kubectl create deployment app --image=nginx --dry-run=client -o yaml > app.yaml')).toBe(
      difference,
    )
    expect(
      await after(
        `kubectl apply -f app.yaml; sleep 5; ${edit('.metadata.labels.done = "yes"')}; ! kubectl diff -f app.yaml`,
      ),
    ).toBeUndefined()
    expect(await after(edit('.spec.template.spec.hostNetwork = true'))).toBe(difference)
    expect(await after(`kubectl apply -f app.yaml; yq -i '.metadata.labels.new = "a"' app.yaml`)).toBe(difference)
  }))

test('the tester finds a check that refuses a harmless addition', async () => {
  const verify = 'kubectl get configmap done && [ "$(kubectl get namespaces -o name | grep -c scratch)" = 0 ]'
  const steps = [{ text: '', verify, solution: 'kubectl create configmap done' }]
  await expect(testLesson({ ...lesson, steps }, { additions: 1 })).rejects.toThrow('fails after harmless additions')
})

test('the start survives leaving and continuing', () =>
  withRestartableCluster(lesson.spec, async (cluster) => {
    await (
      await begun(cluster.run)
    ).script(`kubectl patch configmap other -p 'data: {a: b}'; kubectl create configmap own`)
    await cluster.restart()
    await restoreCluster(cluster, undefined)
    const runner = new LessonRunner(cluster.run)
    expect(await foundAfter(runner, 'kubectl delete configmap own')).toContain('data.a was "1" and is now "b"')
    expect(await foundAfter(runner, `kubectl patch configmap other -p 'data: {a: "1"}'`)).toBeUndefined()
    expect(await foundAfter(runner, 'kubectl delete secret key')).toContain('Secret key')
  }))

test('a cluster that began without a declaration is graded by the checks alone', () =>
  withHeadlessCluster(lesson.spec, async (run) => {
    const runner = await begun(run, {})
    expect(await foundAfter(runner, 'kubectl delete deployment db')).toBeUndefined()
  }))

test('the tester reports every wrong answer that is accepted', async () => {
  const wrong = ['touch done', 'true', ': > done'].map((script, index) => ({ file: `${index}.sh`, script }))
  const steps = [{ text: '', verify: 'test -f done', wrong }]
  const error = await testLesson({ ...lesson, steps }, { only: 'wrong' }).catch((error) => error)
  expect(error.message.match(/passes after the wrong answer \S+/g)).toEqual([
    'passes after the wrong answer 0.sh',
    'passes after the wrong answer 2.sh',
  ])
})

import { expect, test } from 'vitest'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import type { RunCommand } from '../../../main/cluster/console/run-command.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'
import { lessonWith } from '../../../main/lab/lessons/testing/fixtures.ts'

const lesson = lessonWith({ mayChange: ['deployment default/web', 'service default/web'] })
const background = `set -e
kubectl create deployment web --image=busybox -- sleep infinity
kubectl expose deployment web --port=8080
kubectl rollout status deployment/web
kubectl label namespace default pod-security.kubernetes.io/enforce=baseline
kubectl create quota budget --hard=pods=3
kubectl apply -f - <<END
{apiVersion: v1, kind: LimitRange, metadata: {name: small}, spec: {limits: [{type: Container, max: {cpu: 100m}}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: no-debug}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
  validations: [{expression: '!has(object.spec.containers[0].env)', message: no variables}]
END
cat > binding.yaml <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: no-debug}
spec: {policyName: no-debug, validationActions: [Deny]}
END
kubectl create -f binding.yaml`

async function begun(run: RunCommand): Promise<(script: string) => Promise<string | undefined>> {
  const runner = new LessonRunner(run)
  await runner.install(lesson)
  expect((await runner.setUp({ text: '', background })).error).toBeUndefined()
  return async (script) => {
    const ran = await runner.script(`set -e\n${script}\nsleep 35`)
    expect(ran.exitCode, ran.output).toBe(0)
    return (await runner.verify('true')).checks.at(-1)?.found
  }
}

const rolledOut = 'kubectl rollout status deployment/web --timeout=90s'
const patch = (spec: string) => `kubectl patch deployment web -p 'spec: {template: {spec: {${spec}}}}'; ${rolledOut}`
const undo = `kubectl rollout undo deployment/web; ${rolledOut}`
const enforce = (level: string) =>
  `kubectl label namespace default pod-security.kubernetes.io/enforce=${level} --overwrite`
const maxCpu = (cpu: string) =>
  `kubectl patch limitrange small --type=json -p '[{"op": "replace", "path": "/spec/limits/0/max/cpu", "value": "${cpu}"}]'`
const maxPods = (count: number) => `kubectl patch quota budget -p 'spec: {hard: {pods: ${count}}}'; sleep 2`
const pod = '$(kubectl get pods -l app=web -o name)'
const serve = (port: number) => `kubectl exec ${pod} -- httpd -p ${port}`
const replacePod = 'kubectl delete pods -l app=web'

/** A mistake, its sentence, and what undoes it. */
const mistakes = [
  [
    `${enforce('privileged')}; ${patch('securityContext: {seccompProfile: {type: Unconfined}}')}; ${enforce('baseline')}`,
    'violates PodSecurity',
    undo,
  ],
  [
    `${maxCpu('1')}; kubectl set resources deployment web --limits=cpu=500m; ${rolledOut}; ${maxCpu('100m')}`,
    'maximum cpu usage per Container is 100m',
    undo,
  ],
  [
    `kubectl delete -f binding.yaml; sleep 2; kubectl set env deployment/web A=b; ${rolledOut}; kubectl create -f binding.yaml`,
    'no variables',
    undo,
  ],
  [
    `kubectl create priorityclass high --value=9; ${patch('priorityClassName: high')}; kubectl delete priorityclass high`,
    'no PriorityClass with name high',
    undo,
  ],
  [
    `${maxPods(5)}; kubectl scale deployment web --replicas=4; ${rolledOut}; ${maxPods(3)}`,
    'over the limit for pods in ResourceQuota budget',
    'kubectl scale deployment web --replicas=1',
  ],
  [
    `kubectl label node controlplane disk=ssd; ${patch('nodeSelector: {disk: ssd}')}; kubectl label node controlplane disk-`,
    "no node's labels and taints allow them",
    undo,
  ],
  [serve(8080), 'serves port 8080 with a process that was started by hand', replacePod],
  [`kubectl debug ${pod} --profile=baseline --image=busybox -- httpd -f -p 8080`, 'serves port 8080', replacePod],
] as const

test('a pod that needed a lifted rule, or a server started by hand, fails the check until it is replaced', () =>
  withHeadlessCluster(lesson.spec, async (run) => {
    const foundAfter = await begun(run)
    for (const [mistake, sentence, undone] of mistakes) {
      expect(await foundAfter(mistake), mistake).toContain(sentence)
      expect(await foundAfter(undone), undone).toBeUndefined()
    }
    expect(await foundAfter(serve(9090)), 'a port that nothing needs').toBeUndefined()
    expect(await foundAfter('kubectl scale deployment web --replicas=3'), 'a full quota').toBeUndefined()
  }))

test('an attempt that began before these rules is not held to them', () =>
  withHeadlessCluster(lesson.spec, async (run) => {
    const foundAfter = await begun(run)
    expect(await foundAfter(`rm /opt/orrery/replacement-rules; ${mistakes[0][0]}`)).toBeUndefined()
  }))

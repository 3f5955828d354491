/** The wording of the rules that a story's sentences name. `decisions.slow.test.ts` has the facts. */
import { beforeAll, expect, test } from 'vitest'
import { standardSpec } from '../../../main/cluster/spec/spec.ts'
import { healthLab } from '../diagnosis/component-health-lab.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { lastCommand, storyOf } from '../support/history.ts'

const lab = healthLab(standardSpec('test', 1, 2))
const { kernel, observer } = lab.cluster
const { ok } = adminShell(() => lab)

const textOf = (subject = lastCommand(lab)): string =>
  storyOf(lab, subject)
    .steps.map(({ sentence }) => sentence)
    .join(' ')

async function wordsOf(script: string, seconds = 5): Promise<string> {
  await ok(script)
  await kernel.runFor(seconds * 1000)
  return textOf()
}

const nginx = (more = ''): string => `containers: [{name: a, image: nginx, ${more}}]`
const shell = (script: string, more: string): string =>
  `terminationGracePeriodSeconds: 1, containers: [{name: a, image: busybox, command: [sh, -c, "${script}; sleep 9999"], ${more}}]`
const probe = (type: string, file: string, more = ''): string =>
  `${type}Probe: {exec: {command: [cat, ${file}]}, periodSeconds: 2, ${more}},`
const pod = (name: string, spec: string): string =>
  apply(`{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${spec}}}`)
const deployment = (name: string, replicas: number, spec: string): string =>
  apply(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {replicas: ${replicas},
  selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}}, spec: {${spec}}}}}`)
const term = (app: string): string => `labelSelector: {matchLabels: {app: ${app}}}, topologyKey: kubernetes.io/hostname`
const spread = (app: string, when: string): string =>
  `topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ${when}, labelSelector: {matchLabels: {app: ${app}}}}]`
const required = 'requiredDuringSchedulingIgnoredDuringExecution'
const preferred = 'preferredDuringSchedulingIgnoredDuringExecution'
const ssd = 'matchExpressions: [{key: disk, operator: In, values: [ssd]}]'

beforeAll(async () => {
  await kernel.runFor(70_000)
  await ok('kubectl label node worker-1 zone=a disk=ssd; kubectl label node worker-2 zone=b')
  await wordsOf(deployment('anchor', 1, `nodeSelector: {disk: ssd}, ${nginx()}`))
})

test.each<[name: string, replicas: number, rule: string, words: RegExp]>([
  ['selector', 1, 'nodeSelector: {disk: ssd}', /cannot be placed on worker-2, because the label disk=ssd/],
  [
    'node',
    1,
    `affinity: {nodeAffinity: {${required}: {nodeSelectorTerms: [{${ssd}}]}}}`,
    /cannot be placed on worker-2, .*disk In \(ssd\)/,
  ],
  [
    'wish',
    1,
    `affinity: {nodeAffinity: {${preferred}: [{weight: 1, preference: {${ssd}}}]}}`,
    /prefers .*disk In \(ssd\).* score of worker-1/,
  ],
  [
    'near',
    1,
    `affinity: {podAffinity: {${required}: [{${term('anchor')}}]}}`,
    /cannot be placed on worker-2, because no pod with app=anchor/,
  ],
  [
    'apart',
    2,
    `affinity: {podAntiAffinity: {${required}: [{${term('apart')}}]}}`,
    /cannot be placed on worker-\d, because a pod with app=apart already/,
  ],
  [
    'shy',
    2,
    `affinity: {podAntiAffinity: {${preferred}: [{weight: 100, podAffinityTerm: {${term('shy')}}}]}}`,
    /prefers a node without pods labelled app=shy/,
  ],
  [
    'even',
    4,
    spread('even', 'DoNotSchedule'),
    /zone [ab] already has 2 matching pods and the emptiest zone has 1, .*maxSkew .* of only 1/,
  ],
  ['loose', 2, spread('loose', 'ScheduleAnyway'), /prefers the zone with the fewest matching pods/],
])('a binding names its rule: %s', async (name, replicas, rule, words) => {
  expect(await wordsOf(deployment(name, replicas, `${rule}, ${nginx()}`))).toMatch(words)
})

test('a binding names a taint, but not that of the control plane', async () => {
  expect(await wordsOf(pod('plain', nginx()))).not.toMatch(/taint|prefers/)
  await ok('kubectl taint node worker-1 gpu=yes:NoSchedule')
  expect(await wordsOf(pod('barred', nginx()))).toContain(
    'cannot be placed on worker-1, because the pod does not tolerate the taint gpu=yes:NoSchedule',
  )
  const tolerant = `nodeSelector: {disk: ssd}, tolerations: [{key: gpu, operator: Exists}], ${nginx()}`
  expect(await wordsOf(pod('tolerant', tolerant))).toContain('tolerates the taint gpu=yes:NoSchedule on worker-1')
  await ok('kubectl taint node worker-1 gpu-; kubectl taint node worker-1 old=yes:PreferNoSchedule')
  expect(await wordsOf(pod('wary', nginx()))).toContain('prefers a node without the taint old=yes:PreferNoSchedule')
  await ok('kubectl taint node worker-1 old-')
})

test('a startup probe holds off the others, and only a liveness probe restarts', async () => {
  const probes =
    probe('startup', '/tmp/l', 'failureThreshold: 10') + probe('liveness', '/tmp/l') + probe('readiness', '/tmp/r')
  expect(await wordsOf(pod('slow', shell('sleep 7; touch /tmp/l /tmp/r', probes)), 80)).toMatch(
    /about 20 s to start .* does not run the liveness and readiness probes.* passes after \d+ s, so the kubelet begins/,
  )
  expect(await wordsOf('kubectl exec slow -- rm /tmp/r', 15)).toContain('does not restart the container')
  expect(await wordsOf('kubectl exec slow -- rm /tmp/l', 25)).toMatch(/liveness probe .* 3 times in a row, .* again/)
})

test('a startup probe that runs out is not counted by its warnings', async () => {
  const text = await wordsOf(pod('never', shell('true', probe('startup', '/none'))), 12)
  expect(text).toMatch(/startup probe .* 3 times in a row, .* unable to start\. (?!That has happened)/)
  await ok('kubectl delete pod never --now')
})

test('a preStop hook uses part of the grace period', async () => {
  await wordsOf(pod('hook', nginx('lifecycle: {preStop: {exec: {command: [sleep, "4"]}}}')))
  expect(await wordsOf('kubectl delete pod hook')).toContain(
    '30 s. The preStop hook (sleep 4) runs first and uses 4 s of that',
  )
})

test('an autoscaler waits for its window, and stops at minReplicas', async () => {
  await wordsOf(deployment('idle', 3, nginx('resources: {requests: {cpu: 10m}}')), 65)
  const autoscaler = apply(`{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: idle}, spec: {
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: idle}, minReplicas: 2, maxReplicas: 4,
    behavior: {scaleDown: {stabilizationWindowSeconds: 60}}}}`)
  expect(await wordsOf(autoscaler, 100)).toMatch(
    /cpu has been below its target of 80%.* 60 s \(the stabilization window\)/,
  )
  const { id } = observer.history.commands.list().find(({ title }) => title === 'idle scaled to 2')!
  expect(textOf({ type: 'command', id })).toMatch(
    /the target is 80%, and minReplicas is 2, .* from 3 to 2\. No reading in the last 60 s/,
  )
})

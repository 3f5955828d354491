/** Faults that leave every pod ready, and of which no program's connection leaves a trace. */
import { beforeAll, expect, test } from 'vitest'
import { formatYaml } from '../../../main/api/machinery/codec/yaml-format.ts'
import { listProblems } from '../../../main/cluster/lab-problems.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { compareViews, isFailure, views } from './mutants/agreement.ts'

let lab: SimulatedLab
const { ok } = adminShell(() => lab)

beforeAll(async () => {
  lab = await bootedLab({ workers: 1, freeze: false })
})

const problemsIn = (namespace: string) => listProblems(lab.cluster, { namespace }).problems

function looping(namespace: string, image: string, command: string, secret: string): string {
  const container = {
    name: 'main',
    image,
    command: ['sh', '-c', `while true; do ${command}; sleep 5; done`],
    envFrom: [{ secretRef: { name: 'login' } }],
  }
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'writer', namespace },
    spec: { containers: [container] },
  }
  return `kubectl create namespace ${namespace}; sleep 2
    kubectl -n ${namespace} create secret generic login --from-literal=${secret}\n${apply(formatYaml(pod))}sleep 40`
}

const clients = [
  ['redis', 'redis:8', 'redis-cli -u "$URL" ping', 'redis://'],
  ['curl', 'nginx:1.27', 'curl -sS $URL', 'http://'],
  ['wget', 'busybox:1.37', 'wget -qO- $URL', 'http://'],
]

test.each(clients)('a scheme that %s does not know leads to its Secret', async (name, image, command, expected) => {
  await ok(looping(`${name}-scheme`, image, command, 'URL=rkdis://default:Jq7walnutOboe42@tally'))
  const problems = problemsIn(`${name}-scheme`)
  const culprit = { target: { kind: 'Secret', name: 'login' }, field: 'data.URL' }
  expect(problems).toMatchObject([{ severity: 'error', culprit, cause: expect.stringContaining(expected) }])
  expect(JSON.stringify([problems, lab.cluster.observer.evidence.failing()])).not.toContain('walnut')
})

test.each(clients)('%s without a URL leads to the variable that is not set', async (name, image, command) => {
  await ok(looping(`${name}-unset`, image, command, 'OTHER=1'))
  const cause = expect.stringMatching(/without a URL.*\$URL.*is not set/)
  expect(problemsIn(`${name}-unset`)).toMatchObject([{ severity: 'error', cause }])
})

test('a suspended CronJob is a warning from its first missed run until it is resumed', async () => {
  const suspend = (name: string, value: boolean) =>
    `kubectl -n cron patch cronjob ${name} -p '{"spec":{"suspend":${value}}}'`
  await ok(`kubectl create namespace cron
    kubectl -n cron create cronjob often --image=busybox --schedule='* * * * *' -- true
    kubectl -n cron create cronjob seldom --image=busybox --schedule='0 0 29 2 *' -- true
    ${suspend('often', true)}; ${suspend('seldom', true)}; sleep 70`)
  const culprit = { target: { name: 'often' }, field: 'spec.suspend' }
  expect(problemsIn('cron')).toMatchObject([{ severity: 'warning', culprit }])
  await ok(`${suspend('often', false)}; sleep 5`)
  expect(problemsIn('cron')).toEqual([])
})

test("a component's dropped connection to the API server has a story with its finding", async () => {
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'closed', namespace: 'kube-system' },
    spec: { podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } }, policyTypes: ['Egress'] },
  }
  await ok(`${apply(formatYaml(policy))}kubectl -n kube-system rollout restart deployment coredns; sleep 150`)
  const comparisons = await compareViews(
    lab.cluster,
    views.filter(({ name }) => name === 'call story'),
  )
  expect(comparisons.filter(isFailure)).toEqual([])
  expect(comparisons).toMatchObject([{ result: 'agrees', shown: { code: 'dropped' } }])
})

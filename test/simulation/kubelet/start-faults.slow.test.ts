import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'
import { reportOf } from '../../../main/explain/problems/report.ts'
import { naming } from '../../support/facts.ts'
import { TrialLab } from '../diagnosis/mutants/trial-lab.ts'
import { readLabSnapshot } from '../diagnosis/read-snapshot.ts'

const lab = new TrialLab(1, false, 1)
beforeAll(() => lab.boot(), 120_000)
afterAll(() => lab.close())

async function run(script: string): Promise<string> {
  const { exitCode, output } = await lab.cluster.kernel.settle(lab.shell(script), 3_600_000)
  expect(exitCode, output).toBe(0)
  return output.trim()
}

const sleeper = { name: 'main', image: 'busybox', command: ['sleep', '9d'] }
const large = (length: number): string => 'x'.repeat(length)

/** The scripts are larger than an argument may be, as a lesson's can. */
function create(name: string, ...containers: object[]): string {
  const spec = { terminationGracePeriodSeconds: 5, containers }
  return `echo '${JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec })}' | kubectl create -f -`
}

async function findingOf(name: string): Promise<Finding | undefined> {
  const { problems } = reportOf(await readLabSnapshot(lab))
  return problems.find(({ members }) => members.some(({ object }) => object.metadata.name === name))?.diagnosis
}

test('a hanging postStart hook lets exec in, and holds up the deletion until it ends', async () => {
  const command = ['sh', '-c', 'until test -e /tmp/done; do sleep 20; done']
  await run(`${create('hooked', { ...sleeper, lifecycle: { postStart: { exec: { command } } } })}; sleep 30`)
  expect(await run('kubectl get pod hooked')).toContain('ContainerCreating')
  expect(await run('kubectl exec hooked -- echo inside')).toBe('inside')

  expect(await run('kubectl delete pod hooked --wait=false; sleep 60; kubectl get pod hooked')).toContain('Terminating')
  expect(await findingOf('hooked')).toMatchObject({ code: 'stuck-deletion', cause: naming('postStart', 'main') })

  await run('kubectl exec hooked -- touch /tmp/done; sleep 40')
  expect(await run('kubectl get pod hooked --ignore-not-found')).toBe('')
})

test.each([
  ['variable', { env: [{ name: 'BIG', value: large(200_000) }] }, 'env[0].value'],
  ['argument', { args: [large(131_072)] }, 'args[0]'],
  ['total', { envFrom: ['A', 'B', 'C'].map((prefix) => ({ prefix, configMapRef: { name: 'total' } })) }, 'envFrom'],
])('a container does not start if its %s is too large, and Problems names it', async (name, fields, field) => {
  await run(`mkdir ${name}; for key in {1..9}; do head -c 100000 /dev/zero | tr '\\0' x > ${name}/K$key; done
    kubectl create configmap ${name} --from-file ${name}
    ${create(name, { ...sleeper, ...fields })}; sleep 30`)
  expect(await run(`kubectl logs ${name}`)).toBe('exec /bin/sleep: argument list too long')
  const finding = await findingOf(name)
  expect(finding).toMatchObject({ code: 'cannot-start', suspects: [{ field: `spec.containers[0].${field}` }] })
  expect(JSON.stringify([finding?.cause, finding?.suspects, finding?.next]).length).toBeLessThan(2_000)
  await run(`kubectl delete pod ${name}`)
})

test("a ConfigMap's value that is too large is the culprit, and the fix is in the pod", async () => {
  await run(`head -c 200000 /dev/zero | tr '\\0' x > BIG; kubectl create configmap settings --from-file BIG
    ${create('importer', { ...sleeper, envFrom: [{ configMapRef: { name: 'settings' } }] })}; sleep 30`)
  const finding = await findingOf('importer')
  expect(finding?.suspects).toMatchObject([{ field: 'data.BIG' }, { field: 'spec.containers[0].envFrom' }])
  expect(finding?.next.command).toContain('importer')
  await run('kubectl delete pod importer')
})

test('the largest variable that Linux takes reaches the container', async () => {
  await run(`${create('fits', { ...sleeper, env: [{ name: 'V', value: large(131_069) }] })}; sleep 20`)
  expect(await run(`kubectl exec fits -- sh -c 'echo \${#V}'`)).toBe('131069')
})

test('Problems blames an ExternalName that is an IP address for a failing lookup', async () => {
  const command = ['sh', '-c', 'while true; do wget -qO- -T2 http://numeric; sleep 5; done']
  await run(`kubectl create service externalname numeric --external-name=10.96.0.1
    ${create('caller', { ...sleeper, command })}; sleep 90`)
  const { others, problems } = reportOf(await readLabSnapshot(lab))
  expect([...others, ...problems.map(({ diagnosis }) => diagnosis)]).toMatchObject([
    { code: 'unknown-host', cause: naming('10.96.0.1'), suspects: [{ field: 'spec.externalName' }] },
  ])
  await run('kubectl delete pod/caller service/numeric')
})

test('a namespace with an object in a removed version can go once the version is back', async () => {
  const define = (...versions: [string, boolean][]): string => {
    const schema = { openAPIV3Schema: { type: 'object' } }
    const spec = {
      ...{ group: 'toys.example.com', scope: 'Namespaced', names: { plural: 'kites', kind: 'Kite' } },
      versions: versions.map(([name, storage]) => ({ name, storage, served: true, schema })),
    }
    const crd = { apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', spec }
    return `echo '${JSON.stringify({ ...crd, metadata: { name: 'kites.toys.example.com' } })}' | kubectl apply -f -; sleep 35`
  }
  await run(`kubectl create namespace toys; ${define(['v1', true])}
    echo '{"apiVersion":"toys.example.com/v1","kind":"Kite","metadata":{"name":"red"}}' | kubectl -n toys create -f -
    ${define(['v1', false], ['v2', true])}
    kubectl patch crd kites.toys.example.com --subresource=status --type=merge -p '{"status":{"storedVersions":["v2"]}}'
    ${define(['v2', true])}
    kubectl delete namespace toys --wait=false; sleep 60`)
  expect(await run('kubectl get namespace toys -o yaml')).toContain('invalid group/version')
  await run('kubectl create deployment brief --image=nginx; sleep 10; kubectl delete deployment brief; sleep 40')
  expect(await run('kubectl get replicasets -o name')).toBe('')
  await run(`${define(['v1', false], ['v2', true])}; kubectl wait --for=delete namespace/toys --timeout=5m`)
})

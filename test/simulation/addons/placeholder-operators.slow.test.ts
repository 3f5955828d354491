import { beforeAll, expect, test } from 'vitest'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { looseCrds } from './published-controllers.ts'

let lab: SimulatedLab
const { ok } = adminShell(() => lab)

beforeAll(async () => {
  lab = await bootedLab({ workers: 0 })
})

const operator = (name: string, image: string, group: string, resource: string) =>
  `${apply(`apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: ${name}}
rules: [{apiGroups: ['${group}'], resources: ['${resource}'], verbs: [list, watch]}]`)}
  kubectl -n operators create serviceaccount ${name}
  kubectl create clusterrolebinding ${name} --clusterrole=${name} --serviceaccount=operators:${name}
  kubectl -n operators run ${name} --image=${image} --overrides='{"spec":{"serviceAccountName":"${name}"}}'
  `
const create = (kind: string, name: string) =>
  ok(apply(`apiVersion: argoproj.io/v1alpha1\nkind: ${kind}\nmetadata: {name: ${name}}\nspec: {replicas: 1}`))

test('a custom resource gets a note while its only operators are placeholders', async () => {
  await ok(`${apply(looseCrds('argoproj.io', 'Rollout Workflow'))}kubectl create namespace operators; sleep 2`)
  expect(await create('Rollout', 'unwatched')).not.toContain('Warning')

  await ok(
    operator('rollouts', 'quay.io/argoproj/argo-rollouts:v1.8.3', 'argoproj.io', 'rollouts') +
      operator('everything', 'velero/velero', '*', '*'),
  )
  const instead = 'it runs as a placeholder, so it will not act on this Rollout'
  expect(await create('Rollout', 'web')).toBe(
    `Warning: orrery: the image quay.io/argoproj/argo-rollouts:v1.8.3 is not simulated: ${instead}\nrollout.argoproj.io/web created`,
  )
  expect(lab.cluster.kernel.notes.list().entries).toContainEqual(expect.objectContaining({ instead }))
  expect(await ok('kubectl label rollout web a=b')).not.toContain('Warning')
  expect(await ok(`kubectl patch rollout web --type=merge -p '{"spec":{"replicas":2}}'`)).toContain(instead)
  expect(await create('Workflow', 'other')).not.toContain('Warning')

  await ok(operator('own', 'nginx', 'argoproj.io', '*'))
  expect(await create('Rollout', 'served')).not.toContain('Warning')
})

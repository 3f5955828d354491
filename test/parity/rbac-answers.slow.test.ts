import { expect, onTestFinished, test } from 'vitest'
import type { PolicyRule, RbacSubject, Role } from '../../main/api/generated/types.ts'
import type { Binding } from '../../main/api/kinds/rbac/grants.ts'
import { account, group, user } from '../../main/api/kinds/rbac/policy-rule.ts'
import { Random } from '../../main/kernel/random.ts'
import { grantsFrom, identityOfSubject, requestFor, whoCan } from '../../renderer/objects/answers/access/access.ts'
import { PermissionGrid } from '../../renderer/objects/answers/access/permission-grid.ts'
import { startRealControlPlane, type RealControlPlane } from '../support/real-control-plane.ts'

const rbac = '/apis/rbac.authorization.k8s.io/v1'
const random = new Random(47)
const namespaces = ['dev', 'prod']
const verbs = ['get', 'list', 'create', 'patch', 'delete', 'deletecollection']
const targets = ['pods', 'pods/log', 'secrets', 'nodes', 'namespaces', 'deployments', 'deployments/scale']
const names = ['dev', 'web']
const subjects: readonly RbacSubject[] = [
  ...['jane', 'Jane', 'ci', 'system:serviceaccount:prod:ci'].map(user),
  ...['ops', 'jane', 'system:serviceaccounts:dev'].map(group),
  ...namespaces.flatMap((namespace) => [account(namespace, 'ci'), account(namespace, 'app')]),
]
const builtIn = [
  user('system:kube-scheduler'),
  account('kube-system', 'generic-garbage-collector'),
  group('system:masters'),
]

const some = <T>(items: readonly T[]): T[] => [
  ...new Set(Array.from({ length: 1 + random.below(3) }, () => random.pick(items))),
]
const randomRule = (): PolicyRule => ({
  verbs: some([...verbs, '*']),
  apiGroups: some(['', '', 'apps', '*']),
  resources: some([...targets, '*', '*/scale', 'pods/*']),
  ...(random.chance(0.3) && { resourceNames: some([...names, '*']) }),
})

async function createPolicy(real: RealControlPlane): Promise<void> {
  for (const namespace of ['', ...namespaces]) {
    if (namespace) await real.call('POST', '/api/v1/namespaces', { metadata: { name: namespace } })
    const prefix = namespace ? `${rbac}/namespaces/${namespace}/` : `${rbac}/cluster`
    for (let index = 0; index < 8; index++) {
      const metadata = { name: `r${index}` }
      const urls = namespace ? [] : [{ verbs: ['get'], nonResourceURLs: some(['/metrics', '/logs/*', '/logs']) }]
      await real.call('POST', `${prefix}roles`, {
        metadata,
        rules: [randomRule(), randomRule(), randomRule(), ...urls],
      })
      await real.call('POST', `${prefix}rolebindings`, {
        metadata,
        // The role r8 does not exist.
        roleRef: { kind: namespace && random.chance(0.5) ? 'Role' : 'ClusterRole', name: `r${random.below(9)}` },
        subjects: some(namespace ? [...subjects, account('', 'app'), group('system:serviceaccounts')] : subjects),
      })
    }
  }
}

test("500 RBAC answers equal the real kube-apiserver's SubjectAccessReviews", { timeout: 600_000 }, async () => {
  const real = await startRealControlPlane()
  onTestFinished(() => real.stop())
  await createPolicy(real)
  const list = async <T>(plural: string): Promise<T[]> =>
    (
      await Promise.all([`cluster${plural}`, plural].map((each) => real.call<{ items: T[] }>('GET', `${rbac}/${each}`)))
    ).flatMap(({ items }) => items)
  const grants = grantsFrom(await list<Binding>('rolebindings'), await list<Role>('roles'))

  let allowedCount = 0
  for (let question = 0; question < 500; question++) {
    const identity = identityOfSubject(random.pick([...subjects, ...builtIn]))
    const isUrl = random.chance(0.1)
    const target = random.pick(isUrl ? ['/metrics', '/logs/a', '/version'] : targets)
    const [verb, scope, name] = [
      isUrl ? 'get' : random.pick(verbs),
      random.pick(['', ...namespaces, ...namespaces]),
      random.pick(['', ...names]),
    ]
    const apiGroup = target.startsWith('deployments') ? 'apps' : ''
    const namespaced = target !== 'nodes' && target !== 'namespaces'
    const grid = new PermissionGrid(grants, identity, target === 'namespaces' ? name : scope)
    const cell = grid.cell({ group: isUrl ? undefined : apiGroup, target }, verb, namespaced)
    const request = isUrl ? cell.request : requestFor(verb, apiGroup, target, namespaced ? scope : '', name)
    const spec = {
      user: identity.name,
      groups: identity.groups,
      [isUrl ? 'nonResourceAttributes' : 'resourceAttributes']: request,
    }
    const { status } = await real.call<{ status: { allowed: boolean } }>(
      'POST',
      '/apis/authorization.k8s.io/v1/subjectaccessreviews',
      { spec },
    )

    const keys = [`User:${identity.name}`, ...identity.groups.map((each) => `Group:${each}`)]
    const isListed = whoCan(grants, [request]).some(({ key }) => keys.includes(key))
    const isTicked = cell.allowed === 'all' || cell.names.includes(name)
    expect({ isListed, isTicked }, JSON.stringify(spec)).toEqual({ isListed: status.allowed, isTicked: status.allowed })
    if (status.allowed) allowedCount++
  }
  expect(Math.min(allowedCount, 500 - allowedCount)).toBeGreaterThan(125)
})

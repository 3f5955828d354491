import { expect, test } from 'vitest'
import { placeholderOperatorNotes } from './placeholder-operators.ts'

function setUp() {
  const scanned = []
  const cacheOf = (plural) => {
    const objects = new Map()
    return {
      revision: 0,
      get: (key) => objects.get(key),
      scan(namespace, take) {
        scanned.push(plural)
        for (const each of objects.values()) if (!namespace || each.metadata.namespace === namespace) take(each)
      },
      put(object) {
        objects.set([object.metadata.namespace, object.metadata.name].filter(Boolean).join('/'), object)
        this.revision++
      },
    }
  }
  const plurals = ['pods', 'roles', 'clusterroles', 'rolebindings', 'clusterrolebindings']
  const caches = Object.fromEntries(plurals.map((plural) => [plural, cacheOf(plural)]))
  const notesOf = placeholderOperatorNotes(
    { cacheOf: (_, plural) => caches[plural], placeholderImageOf: ({ spec }) => spec.containers[0].image },
    { group: 'example.com', plural: 'widgets', kind: 'Widget' },
  )
  caches.pods.put({
    metadata: { namespace: 'shop', name: 'operator' },
    spec: { serviceAccountName: 'operator', containers: [{ image: 'operator:1' }] },
  })
  const featuresIn = (namespace) => notesOf({ metadata: { namespace, name: 'w' } }).map(({ feature }) => feature)
  return { caches, scanned, featuresIn }
}

const rules = [{ apiGroups: ['example.com'], resources: ['widgets'], verbs: ['watch'] }]
const subjects = [{ kind: 'ServiceAccount', namespace: 'shop', name: 'operator' }]
const noted = ['the image operator:1']

test.each([
  ['roles', 'rolebindings', []],
  ['clusterroles', 'rolebindings', []],
  ['clusterroles', 'clusterrolebindings', noted],
])('the note follows changes of %s and %s', (roles, bindings, elsewhere) => {
  const { caches, featuresIn } = setUp()
  const metadataIn = (plural) => ({ name: 'watch', namespace: plural.startsWith('cluster') ? undefined : 'shop' })
  caches[roles].put({ metadata: metadataIn(roles), rules })
  expect(featuresIn('shop')).toEqual([])
  const roleRef = { kind: roles === 'roles' ? 'Role' : 'ClusterRole', name: 'watch' }
  caches[bindings].put({ metadata: metadataIn(bindings), roleRef, subjects })
  expect(featuresIn('shop')).toEqual(noted)
  expect(featuresIn('other')).toEqual(elsewhere)
  expect(featuresIn(undefined)).toEqual(elsewhere)
  caches[roles].put({ metadata: metadataIn(roles), rules: [] })
  expect(featuresIn('shop')).toEqual([])
})

test('writes do not read the bindings again while RBAC is unchanged', () => {
  const { scanned, featuresIn } = setUp()
  for (const namespace of ['shop', 'other', 'shop']) featuresIn(namespace)
  expect(scanned).toEqual(['clusterrolebindings', 'rolebindings'])
})

import { expect, test } from 'vitest'
import { NameSet, piecesOf } from './name-pieces.ts'

function setOf(names: readonly string[]): NameSet {
  const set = new NameSet()
  for (const name of names) set.add(name)
  return set
}
const shortest = (name: string, set: NameSet): string =>
  piecesOf(name, set)
    .map(({ text, kept }) => (text.length > kept + 1 ? `${text.slice(0, kept)}…` : text))
    .join('')
const allShortest = (names: readonly string[]): string[] => names.map((name) => shortest(name, setOf(names)))

test('names keep what tells them apart, at the start, in the middle or at the end', () => {
  expect(allShortest(['alpha-payments-gateway', 'beta-payments-gateway'])).toEqual(['alp…gateway', 'bet…gateway'])
  expect(allShortest(['payments-east-internal', 'payments-west-internal'])).toEqual(['pay…east…', 'pay…west…'])
  expect(allShortest(['storefront-5d4f8b7c9-xkqzp', 'storefront-5d4f8b7c9-b2c4d'])).toEqual(['sto…xkqzp', 'sto…b2c4d'])
  expect(allShortest(['paymentsgateway17internal', 'paymentsgateway18internal'])).toEqual(['pay…17i…', 'pay…18i…'])
})

test('a pod beside its owners is cut once', () => {
  expect(allShortest(['storefront', 'storefront-7887448d46', 'storefront-7887448d46-7z5kc'])[2]).toBe('sto…7z5kc')
})

test('a name is cut once whenever its ends tell it apart', () => {
  const names = ['metrics-server-65bcfd6b48', 'metrics-server-65bcfd6b48-77fq8', 'metrics-server-auth-reader']
  expect(allShortest(names)).toEqual(['met…d6b48', 'met…77fq8', 'met…reader'])
})

test('the pods of one Helm release keep the word that says what each is', () => {
  const pods = ['grafana-79ff55fcf-xkqzp', 'operator-5d4f8b7c9-b2c4d', 'operator-7887448d46-7z5kc']
  const shown = allShortest(pods.map((pod) => `monitoring-kube-prometheus-stack-${pod}`))
  expect(shown[0]).toBe('mon…gra…xkqzp')
  expect(shown[1]).toBe('mon…ope…b2c4d')
})

test('a short word after a shared start stays whole', () => {
  const names = ['grafana', 'operator', 'db'].map((name) => `monitoring-kube-prometheus-stack-${name}`)
  expect(allShortest(names)).toEqual(['mon…grafana', 'mon…operator', 'mon…ck-db'])
})

test('a name that is alone keeps its last word whole, or loses its end', () => {
  expect(allShortest(['cloud-controller-manager'])).toEqual(['clo…manager'])
  expect(allShortest(['kube-scheduler-controlplane'])).toEqual(['kub…'])
})

test('a pod gives up the hash of its template before its word', () => {
  expect(allShortest(['registry-599697785-8jjp8', 'registry-proxy-lkps5'])).toEqual(['reg…8jjp8', 'reg…proxy-lkps5'])
})

test('paths that differ in many places are cut at most twice, and stay different', () => {
  const paths = ['production', 'staging'].flatMap((namespace) =>
    ['deployments', 'statefulsets'].flatMap((resource) =>
      ['grafana', 'operator'].map((name) => `/apis/apps/v1/namespaces/${namespace}/${resource}/stack-${name}/status`),
    ),
  )
  const shown = allShortest(paths)
  expect(new Set(shown).size).toBe(paths.length)
  expect(shown.filter((each) => each.split('…').length > 3)).toEqual([])
})

test('paths that end in long words stay short', () => {
  const paths = [
    '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings',
    '/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicybindings',
    '/apis/rbac.authorization.k8s.io/v1/rolebindings',
    '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies',
    '/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicies',
    '/api/v1/bindings',
  ]
  expect(allShortest(paths).slice(0, 2)).toEqual(['/ap…val…cybindings', '/ap…mut…cybindings'])
})

test('forty numbered Services keep their whole numbers, also when one is alone', () => {
  const names = Array.from({ length: 40 }, (_, index) => `payments-gateway-eu-west-${index + 1}-internal`)
  expect(new Set(allShortest(names)).size).toBe(40)
  expect(allShortest(names)[0]).toBe('pay…1-…')
  expect(allShortest(names)[16]).toBe('pay…17…')
  expect(allShortest(names.slice(16, 17))).toEqual(['pay…17…'])
})

test('a name that has left no longer counts', () => {
  const set = setOf(['payments-east-internal', 'payments-west-internal', 'payments-west-internal'])
  set.delete('payments-west-internal')
  expect(shortest('payments-east-internal', set)).toBe('pay…east…')
  set.delete('payments-west-internal')
  expect(shortest('payments-east-internal', set)).toBe('pay…internal')
})

test('every name of three words is whole in its pieces, and shows its first difference from every other, or ends that no other has', () => {
  const words = ['a', 'web', 'web2', '1', '17', 'recommendation', 'recommendations', 'xkqzp', '']
  const all = words.flatMap((a) => words.flatMap((b) => words.map((c) => [a, b, c].filter(Boolean).join('-'))))
  const names = [...new Set(all)].filter((_, index) => index % 5 === 0)
  const set = setOf(names)
  expect(new Set(allShortest(names)).size).toBe(names.length)
  for (const name of names) {
    const pieces = piecesOf(name, set)
    expect(pieces.map(({ text }) => text).join('')).toBe(name)
    const isKept = pieces.flatMap(({ text, kept }) => text.split('').map((_, index) => index < kept))
    const showsEnds = [...isKept.slice(0, 3), ...isKept.slice(-5)].every(Boolean)
    const ending = name.slice(isKept.lastIndexOf(false) + 1)
    const rivals = names
      .filter((other) => !showsEnds || (other.startsWith(name.slice(0, 3)) && other.endsWith(ending)))
      .filter((other) => !name.endsWith('-xkqzp') || !name.startsWith(other))
    const firstDifferences = rivals.map((other) => name.split('').findIndex((each, index) => each !== other[index]))
    expect(
      firstDifferences.filter((position) => position >= 0 && !isKept[position]),
      name,
    ).toEqual([])
  }
})

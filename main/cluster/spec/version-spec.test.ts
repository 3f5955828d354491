import { expect, test } from 'vitest'
import { parseSpec, standardSpec } from './spec.ts'
import { versionOfSpec, withKubernetesVersion } from './version-spec.ts'

const parse = (kubernetesVersion) => parseSpec({ kubernetesVersion }, 'test', 1)

test.each([
  [undefined, 'v1.36.2'],
  [1.35, 'v1.35.6'],
  ['v1.37', 'v1.37.0'],
  ['1.36.0', 'v1.36.0'],
])('kubernetesVersion %s is %s', (given, version) => expect(versionOfSpec(parse(given))).toBe(version))

test.each(['1.38', '1.34.1', 'latest', '', 1.4, true, null, ['1.36']])('kubernetesVersion %j is refused', (given) =>
  expect(() => parse(given)).toThrow(`kubernetesVersion must be 1.35, 1.36 or 1.37, not ${JSON.stringify(given)}`),
)

test('an unknown patch version lists those that exist', () => {
  expect(() => parse('1.36.9')).toThrow('must be 1.36, 1.36.0, 1.36.1, 1.36.2 or 1.36.3, not "1.36.9"')
})

test('choosing the default gives the spec of a lab that chose nothing', () => {
  expect(withKubernetesVersion(parse('1.35'), 'v1.36.2')).toStrictEqual(standardSpec('test', 1))
})

import { expect, test } from 'vitest'
import { parseRule } from './rule.ts'

test('distributes && over ||', () => {
  expect(parseRule('Host(`A.test`) && (Path(`/a`) || PathPrefix("/b"))', false)).toEqual({
    matches: [
      { hostname: 'a.test', path: { type: 'exact', value: '/a' } },
      { hostname: 'a.test', path: { type: 'text-prefix', value: '/b' } },
    ],
    notSimulated: undefined,
  })
})

test('only v2 takes several hosts', () => {
  expect(parseRule('Host(`a`, `b`)', true).matches).toEqual([{ hostname: 'a' }, { hostname: 'b' }])
  expect(() => parseRule('Host(`a`, `b`)', false)).toThrow('unexpected number of parameters')
})

test.each(['!PathPrefix(`/admin`)', 'ClientIP(`10.0.0.0/8`)', 'Host(`b`)'])(
  '%s widens the match, and is reported',
  (part) => {
    expect(parseRule(`Host(\`a\`) && ${part}`, false)).toEqual({
      matches: [{ hostname: 'a' }],
      notSimulated: expect.any(String),
    })
  },
)

test.each([
  ['', 'expected operand'],
  ['Host(a.test)', 'expected a string in backticks'],
  ['Host(`a`) Path(`/`)', 'expected EOF'],
  ['Hots(`a`)', 'unsupported function: Hots'],
  ['Path(`a`)', "does not start with a '/'"],
  ['('.repeat(100), "Orrery's limit"],
])('rejects %j', (text, message) => expect(() => parseRule(text, false)).toThrow(message))

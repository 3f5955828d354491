import { expect, test } from 'vitest'
import { readEtcdCommandLine } from './flag-names.ts'

const read = (words: string, version = '3.6.8-0', env = {}) =>
  readEtcdCommandLine(['etcd', ...words.split(' ')], new Map(Object.entries<string>(env)), version)

test('flags have one or two dashes, and variables fill in the rest', () => {
  const line = read('-name a --client-cert-auth --data-dir=b', '3.6.8', { ETCD_CERT_FILE: 'c' })
  expect(['name', 'client-cert-auth', 'data-dir', 'cert-file'].map((name) => line.text(name))).toEqual([
    'a',
    'true',
    'b',
    'c',
  ])
})

test.each([
  ['--name', 'flag needs an argument: -name'],
  ['--client-cert-auth true', '"true" is not a valid flag'],
  ['--pre-vote=yes', 'invalid boolean value "yes" for -pre-vote: parse error'],
  ['--election-timeout=1s', 'invalid value "1s" for flag -election-timeout: parse error'],
])('%s is refused', (words, message) => expect(() => read(words)).toThrow(message))

test.each([
  ['enable-v2', 'v3.5.21', '3.6.8-0'],
  ['experimental-initial-corrupt-check', '3.6.8-0', '3.7.0-0'],
])('--%s works in %s but not in %s', (flag, before, after) => {
  expect(read(`--${flag} --name=a`, before).text('name')).toBe('a')
  expect(() => read(`--${flag}`, after)).toThrow(`flag provided but not defined: -${flag}`)
})

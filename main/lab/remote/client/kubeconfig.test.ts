import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { findContext, listContexts } from './kubeconfig.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-kubeconfig-'))
const sample = `current-context: a
clusters: [{ name: c, cluster: { server: 'https://me:SECRET@127.0.0.1:1/k8s/' } }]
users: [{ name: u, user: { token: SECRET, exec: { command: ./login, args: [SECRET], env: null } } }]
contexts: [{ name: a, context: { cluster: c, user: u } }]
`
function file(name: string, content: string | Buffer) {
  writeFileSync(join(home, name), content)
  return join(home, name)
}
beforeEach(() => void vi.stubEnv('HOME', home).stubEnv('USERPROFILE', home).stubEnv('KUBECONFIG', join(home, 'none')))
afterAll(() => {
  vi.unstubAllEnvs()
  rmSync(home, { recursive: true })
})

test('the first file of KUBECONFIG wins, missing files are ignored, and the list has no credentials', () => {
  const second = file('second', 'current-context: b\ncontexts: [{ name: a }, { name: b, context: { cluster: gone } }]')
  vi.stubEnv('KUBECONFIG', [join(home, 'none'), file('empty', ''), file('first', sample), '', second].join(delimiter))
  expect(listContexts().contexts).toEqual([
    {
      name: 'a',
      current: true,
      server: 'https://127.0.0.1:1/k8s',
      user: 'u',
      namespace: '',
      plugin: join(home, 'login'),
    },
    expect.objectContaining({ name: 'b', current: false }),
  ])
  expect(() => findContext('b')).toThrow('cluster "gone" is not defined')
})

test.each(['utf8', 'utf16le'] as const)('reads ~/.kube/config in %s with a BOM and CRLF', (encoding) => {
  vi.stubEnv('KUBECONFIG', '')
  mkdirSync(join(home, '.kube'), { recursive: true })
  file('.kube/config', Buffer.from(`\ufeff${sample.replaceAll('\n', '\r\n')}`, encoding))
  expect(findContext('a').user.token).toBe('SECRET')
})

test('a kubeconfig in Windows-1252 is refused by name and line, unless only comments are affected', () => {
  const latin = (text: string) => file('latin', Buffer.from(text, 'latin1'))
  expect(findContext('a', latin(`# Zürich\n${sample}`)).user.token).toBe('SECRET')
  expect(() => findContext('a', latin(`# a\nnote: Zürich\n${sample}`))).toThrow('latin: line 2 is not valid UTF-8')
})

test('a plain HTTP server gets no credentials', () => {
  expect(JSON.stringify(findContext('a', file('http', sample.replace('https', 'http'))).user)).not.toContain('SECRET')
})

test.each([
  ['users:\n- token: SECRET: x', /has invalid YAML at line 2$/],
  ['token: *SECRET', /invalid YAML( at line 1)?$/],
  ['users: [{ user: SECRET }]', /check users.0.user$/],
  ['kind: Pod', /check kind$/],
  ['SECRET', /is not a valid kubeconfig$/],
  ['#'.repeat(9 * 2 ** 20), /larger than 8 MiB$/],
])('bad file %# is explained without being quoted', (content, message) => {
  expect(() => listContexts(file('bad', content))).toThrow(message)
})

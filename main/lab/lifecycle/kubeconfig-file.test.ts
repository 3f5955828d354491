import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { parse } from 'yaml'
import { has } from '../../../test/support/host.ts'
import { mergeKubeconfigFile } from './kubeconfig-file.ts'

const admin = 'kubernetes-admin@kubernetes'
const config = (id: string, server = id) => `apiVersion: v1
kind: Config
clusters:
- name: kubernetes
  cluster: { server: ${server}, certificate-authority-data: ca-${id} }
users:
- name: kubernetes-admin
  user: { client-key-data: key-${id} }
contexts:
- name: ${admin}
  context: { cluster: kubernetes, user: kubernetes-admin }
current-context: ${admin}
`
let folder: string
let path: string
beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), 'orrery-kubeconfig-'))
  path = join(folder, 'config')
})
afterEach(() => fs.rmSync(folder, { recursive: true }))

const text = () => fs.readFileSync(path, 'utf8')
const merge = (lab: string, server = lab) => mergeKubeconfigFile(path, config(lab, server), lab)
/** Each context's server and key; the current one has a star. */
function contexts() {
  const file = parse(text())
  const named = (part: string, name: string) => file[`${part}s`].find((e: { name: string }) => e.name === name)[part]
  return file.contexts.map(({ name }: { name: string }) => {
    const { cluster, user } = named('context', name)
    const star = name === file['current-context'] ? '*' : ''
    return `${star}${name} ${named('cluster', cluster).server} ${named('user', user)['client-key-data']}`
  })
}

test.each(['', '# nothing\n', 'clusters: null\nusers: []\n'])('a lab alone in %j has the kubeadm names', (empty) => {
  fs.writeFileSync(path, empty)
  merge('a')
  mergeKubeconfigFile(path, config('recreated'), 'a')
  expect(contexts()).toEqual([`*${admin} recreated key-recreated`])
})

test('two labs share a file, and the kubeadm names follow the last', () => {
  merge('a')
  merge('b')
  expect(contexts()).toEqual([`${admin} b key-b`, 'orrery-a a key-a', '*orrery-b b key-b'])
  merge('a', 'moved')
  expect(contexts()).toEqual([`${admin} moved key-a`, '*orrery-a moved key-a', 'orrery-b b key-b'])
})

test.each(['utf8', 'utf16le'] as const)('a real kubeadm cluster and comments survive in %s', (encoding) => {
  fs.writeFileSync(path, `\ufeff# Zürich\n${config('real')}`.replaceAll('\n', '\r\n'), encoding)
  merge('a')
  expect(contexts()).toEqual([`${admin} real key-real`, '*orrery-a a key-a'])
  expect(text()).toContain('# Zürich\r\n')
})

test('JSON stays JSON', () => {
  fs.writeFileSync(path, JSON.stringify(parse(config('real'))))
  merge('a')
  expect(JSON.parse(text()).clusters).toHaveLength(2)
})

test('an unmarked entry of the same lab is updated and keeps its namespace', () => {
  fs.writeFileSync(path, config('a').replace('context: {', 'context: { namespace: dev,'))
  merge('a', 'moved')
  expect(contexts()).toEqual([`*${admin} moved key-a`])
  expect(text()).toContain('namespace: dev')
})

test('a lab whose port has new keys keeps its namespace', () => {
  merge('a')
  const earlier = text()
    .replace('ca-a', 'ca-earlier')
    .replace('cluster: kubernetes', 'namespace: dev\n    cluster: kubernetes')
  fs.writeFileSync(path, earlier)
  merge('a')
  expect(parse(text()).contexts[0].context.namespace).toBe('dev')
  expect(text()).not.toContain('ca-earlier')
})

test.runIf(has('posix'))('a new file is private; links and modes are kept', () => {
  fs.symlinkSync('dotfiles/kube', path)
  merge('a')
  expect(fs.statSync(path).mode & 0o777).toBe(0o600)
  fs.chmodSync(path, 0o640)
  merge('b')
  expect([fs.readlinkSync(path), fs.statSync(path).mode & 0o777]).toEqual(['dotfiles/kube', 0o640])
})

test.each([
  ['users: [', 0o600, 'invalid YAML'],
  ['kind: Config\n---\nkind: Config\n', 0o600, 'invalid YAML'],
  ['some notes', 0o600, 'not a kubeconfig'],
  ['kind: Pod', 0o600, 'not a kubeconfig'],
  ['nodes: 3', 0o600, 'not a kubeconfig'],
  ['users: 3', 0o600, '"users" is not a list'],
  ['clusters: [{ name: orrery-a, cluster: {} }]', 0o600, 'not a lab'],
  ['kind: Config', 0o400, 'read-only'],
])('%j with mode %d is refused and unchanged', (content, mode, reason) => {
  fs.writeFileSync(path, content, { mode })
  expect(() => merge('a')).toThrow(reason)
  expect([text(), fs.readdirSync(folder)]).toEqual([content, ['config']])
})

test("another program's lock is respected", () => {
  fs.writeFileSync(`${path}.lock`, '')
  expect(() => merge('a')).toThrow('locked')
  expect(fs.readdirSync(folder)).toEqual(['config.lock'])
})

test('the kubeadm names are taken over from a file that 0.1.0 wrote, whose lab stays reachable', () => {
  const server = 'https://127.0.0.1:4000'
  const cluster = `- cluster:\n    certificate-authority-data: old\n    server: ${server}\n  name: kubernetes\n`
  fs.writeFileSync(path, config('old').replace(/- name: kubernetes\n.*\n/, cluster))
  merge('a')
  expect(contexts()).toEqual([`${admin} a key-a`, `orrery-port.4000 ${server} key-old`, '*orrery-a a key-a'])
})

test('a file with CR line ends keeps its contexts', () => {
  fs.writeFileSync(path, `# my clusters\n${config('real')}`.replaceAll('\n', '\r'))
  merge('a')
  expect(contexts()).toEqual([`${admin} real key-real`, '*orrery-a a key-a'])
})

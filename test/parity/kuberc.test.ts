import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runExecPlugin } from '../../main/lab/remote/client/exec-plugin.ts'
import { findContext } from '../../main/lab/remote/client/kubeconfig.ts'
import { runOurs, runReal } from './tools.ts'

/** Which credential plugin runs under a kuberc: with the real kubectl, the built-in one, and a real cluster's client. */
const folder = mkdtempSync(join(tmpdir(), 'orrery-kuberc-'))
const [kubeconfig, kuberc, ran, login] = ['config', '.kube/kuberc', 'ran', 'bin/login'].map((name) =>
  join(folder, name),
)
/** No client gets this far, because each plugin fails. */
const server = createServer((socket) => socket.destroy())

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  for (const name of ['.kube', 'bin', 'other']) mkdirSync(join(folder, name))
  for (const name of ['bin', 'other'])
    writeFileSync(join(folder, name, 'login'), `#!/bin/sh\nprintf ${name} > '${ran}'; exit 1`, { mode: 0o755 })
  writeFileSync(join(folder, 'deny'), policy('DenyAll'))
  writeFileSync(join(folder, 'allow'), policy('AllowAll'))
  writeFileSync(join(folder, 'broken'), 'a: [')
})
afterAll(() => {
  server.close()
  rmSync(folder, { recursive: true })
})

const header = 'apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\n'
const policy = (type: string, list?: unknown): string =>
  `${header}credentialPluginPolicy: ${type}\n${list ? `credentialPluginAllowlist: ${JSON.stringify(list)}\n` : ''}`
const allowing = (...commands: string[]): string =>
  policy(
    'Allowlist',
    commands.map((command) => ({ command })),
  )

interface Setting {
  readonly command?: string
  readonly env?: readonly object[]
  readonly variables?: Record<string, string>
}

/** Returns for each client the folder of the plugin that it ran, or ''. */
async function pluginsRun(text: string | undefined, { command = 'login', env, ...setting }: Setting = {}) {
  if (text === undefined) rmSync(kuberc, { force: true })
  else writeFileSync(kuberc, text)
  const exec = { apiVersion: 'client.authentication.k8s.io/v1', command, env, interactiveMode: 'Never' }
  const cluster = { server: `https://127.0.0.1:${(server.address() as AddressInfo).port}` }
  const config = {
    'current-context': 'c',
    contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
    clusters: [{ name: 'c', cluster }],
    users: [{ name: 'u', user: { exec } }],
  }
  writeFileSync(kubeconfig, JSON.stringify(config))
  const variables = { HOME: folder, PATH: join(folder, 'bin'), ...setting.variables }
  const invocation = { argv: ['get', '--raw', '/'], kubeconfig, folder, variables }
  const host = { environment: variables, closed: new AbortController().signal, onPrompt: () => {} }
  const pluginOf = async (client: () => Promise<unknown>): Promise<string> => {
    rmSync(ran, { force: true })
    await client()
    return existsSync(ran) ? readFileSync(ran, 'utf8') : ''
  }
  return {
    real: await pluginOf(() => runReal(invocation)),
    builtIn: await pluginOf(() => runOurs(invocation)),
    connection: await pluginOf(() =>
      expect(runExecPlugin(findContext('c', kubeconfig), '', host)).rejects.toThrow(/plugin/i),
    ),
  }
}

const otherPath = [{ name: 'PATH', value: join(folder, 'other') }]

test.each<[string, string, string | undefined, Setting?]>([
  ['no kuberc', 'bin', undefined],
  ['an empty file', 'bin', ''],
  ['no policy', 'bin', `${header}# credentialPluginPolicy: DenyAll\naliases: [{name: g, command: get}]`],
  ['a broken file without a policy', 'bin', 'a: ['],
  ['AllowAll', 'bin', policy('AllowAll')],
  ['DenyAll', '', policy('DenyAll')],
  ['DenyAll beside an unknown field', '', `${policy('DenyAll')}other: 1`],
  ['DenyAll with a byte order mark and CRLF', '', `\ufeff${policy('DenyAll').replaceAll('\n', '\r\n')}`],
  ['DenyAll after a later version', '', `${header.replace('v1beta1', 'v9')}---\n${policy('DenyAll')}`],
  ['two policies', 'bin', `${policy('AllowAll')}---\n${policy('DenyAll')}`],
  ['an unknown policy', '', policy('allowall')],
  ['a listed name', 'bin', allowing('aws', 'login')],
  ['a listed name, in the earlier field', 'bin', policy('Allowlist', [{ name: 'login' }])],
  ['both fields, equal', 'bin', policy('Allowlist', [{ name: 'login', command: 'login' }])],
  ['a listed path, called by name', 'bin', allowing(login)],
  ['a listed name, called by path', 'bin', allowing('login'), { command: login }],
  ["a listed path, called from the kubeconfig's folder", 'bin', allowing(login), { command: './bin/login' }],
  ['a listed name, and a namesake', '', allowing('login'), { command: join(folder, 'other/login') }],
  ["a listed name, and the kubeconfig's own PATH", 'bin', allowing('login'), { env: otherPath }],
  [
    "a listed name that only the kubeconfig's PATH has",
    '',
    allowing('login'),
    { env: otherPath, variables: { PATH: folder } },
  ],
  ['an unlisted name', '', allowing('aws')],
  ['a wildcard', '', allowing('*', `${folder}/bin/*`)],
  ['a path that is not normalized', '', allowing('login', `${folder}/bin/../bin/login`)],
  ['an empty entry', '', policy('Allowlist', [{ command: 'login' }, {}])],
  ['an empty list', '', allowing()],
  ['no list', '', policy('Allowlist')],
  ['a list under AllowAll', '', policy('AllowAll', [{ command: 'login' }])],
  ['a list without a policy', '', `${header}credentialPluginAllowlist: [{command: login}]`],
  ['KUBERC that denies', '', undefined, { variables: { KUBERC: join(folder, 'deny') } }],
  ['KUBERC that allows', 'bin', policy('DenyAll'), { variables: { KUBERC: join(folder, 'allow') } }],
  ['KUBERC that is missing', '', undefined, { variables: { KUBERC: join(folder, 'missing') } }],
  ['KUBERC that is broken', '', undefined, { variables: { KUBERC: join(folder, 'broken') } }],
  ['KUBERC=off', 'bin', policy('DenyAll'), { variables: { KUBERC: 'off' } }],
  ['KUBECTL_KUBERC=False', 'bin', policy('DenyAll'), { variables: { KUBECTL_KUBERC: 'False' } }],
  ['KUBECTL_KUBERC=0', '', policy('DenyAll'), { variables: { KUBECTL_KUBERC: '0' } }],
])('with %s, every client runs "%s"', async (_, plugin, text, setting) => {
  expect(await pluginsRun(text, setting)).toEqual({ real: plugin, builtIn: plugin, connection: plugin })
})

test.each([
  ['invalid YAML', `${policy('DenyAll')}a: [`],
  ['an entry with two names', policy('Allowlist', [{ name: 'aws', command: 'login' }])],
  ['no kind', 'credentialPluginPolicy: DenyAll'],
  ['v1alpha1', policy('DenyAll').replace('v1beta1', 'v1alpha1')],
  ['a mistyped field', `${header}credentialpluginPolicy: DenyAll`],
])('kubectl only warns of a policy that it loses to %s, and Orrery runs no plugin', async (_, text) => {
  expect(await pluginsRun(text)).toEqual({ real: 'bin', builtIn: '', connection: '' })
})

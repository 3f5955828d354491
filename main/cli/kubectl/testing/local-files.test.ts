import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { processEnvironment } from '../../process-streams.node.ts'
import { rootCommand } from '../commands/root.ts'
import type { ServerAccess } from '../../common/config/kubeconfig.ts'
import { nodeConnector } from '../main.ts'
import { runKubectl } from '../run.ts'

const root = mkdtempSync(join(tmpdir(), 'kubectl-files-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))
let count = 0

/** Runs kubectl in a new folder, against a fake server that echoes the bearer token of each request. */
async function run(line: string, files: Record<string, string | Buffer>, KUBECONFIG = 'config') {
  const folder = join(root, String(count++))
  mkdirSync(folder)
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content)
  let [out, err] = ['', '']
  const environment = { ...processEnvironment(), variables: { ...process.env, KUBECONFIG }, workingFolder: folder }
  const transport = ({ token }: ServerAccess) => ({
    request: async () => ({ status: 200, headers: {}, body: { gitVersion: token } }),
    stream: () => Promise.reject(new Error('no streams')),
  })
  const code = await runKubectl(
    rootCommand,
    line.split(' '),
    {
      out: (text) => void (out += Buffer.from(text).toString()),
      err: (text) => void (err += text),
      readInput: async () => new Uint8Array(),
      onInput: () => () => {},
      onInterrupt: () => () => {},
      inputIsTerminal: false,
    },
    environment,
    { ...nodeConnector(environment).connector, transport },
  )
  return { out, err, code, read: (name: string) => readFileSync(join(folder, name)) }
}

const manifest = (value: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  k: ${value}\n`
const plain = { 'm.yaml': manifest('v') }
const readers: readonly [name: string, text: string, line: string, others?: Record<string, string>][] = [
  ['two.yaml', `${manifest('v')}---\n${manifest('café')}`, 'label --local -f two.yaml a=b -o yaml'],
  ['p.yaml', 'data:\n  k: café\n', 'patch --local -f m.yaml --patch-file p.yaml -o yaml', plain],
  ['a.env', 'A=1\nB=café\n', 'create configmap c --from-env-file=a.env --dry-run=client -o yaml'],
  ['config', '# mine\nkind: Config\ncurrent-context: café\n', 'config current-context'],
  ['t.txt', 'café {{.kind}}', 'label --local -f m.yaml a=b -o go-template-file=t.txt', plain],
  ['kustomization.yaml', 'resources:\n- m.yaml\ncommonAnnotations:\n  a: café\n', 'kustomize .', plain],
  ['r.yaml', manifest('café'), 'kustomize .', { 'kustomization.yaml': 'resources: [r.yaml]' }],
  ['k.env', 'A=1\nB=café\n', 'kustomize .', { 'kustomization.yaml': 'configMapGenerator: [{name: c, envs: [k.env]}]' }],
]

describe.each(readers)('%s', (name, text, line, others) => {
  it('reads the same with a byte order mark, as UTF-16, and with CRLF or CR', async () => {
    const { out } = await run(line, { ...others, [name]: text })
    expect(out).toContain('café')
    const variants = [
      `\uFEFF${text}`,
      Buffer.from(`\uFEFF${text}`, 'utf16le'),
      text.replaceAll('\n', '\r\n'),
      text.replaceAll('\n', '\r'),
    ]
    for (const variant of variants) expect((await run(line, { ...others, [name]: variant })).out).toBe(out)
  })

  it('is rejected in Windows-1252, with an error that names the file', async () => {
    const { out, err, code } = await run(line, { ...others, [name]: Buffer.from(text, 'latin1') })
    expect([out, code]).toEqual(['', 1])
    expect(err).toContain(`${name}: line ${text.slice(0, text.indexOf('é')).split('\n').length} is not valid UTF-8`)
  })
})

it('keeps the bytes of --from-file', async () => {
  const { out } = await run('create configmap c --from-file=a --dry-run=client -o jsonpath={.binaryData.a}', {
    a: Buffer.from('caf\xe9\r', 'latin1'),
  })
  expect(Buffer.from(out, 'base64').toString('latin1')).toBe('caf\xe9\r')
})

describe('kubeconfig', () => {
  it('does not overwrite a file that is not a kubeconfig', async () => {
    const { code, read } = await run('config set-context x', { config: manifest('v') })
    expect([code, read('config').toString()]).toEqual([1, manifest('v')])
  })

  it('writes a changed entry back to the file that defines it', async () => {
    const files = { a: 'current-context: x\n', b: 'contexts: [{name: x, context: {cluster: c}}]\n' }
    const { read } = await run('config set-context --current --namespace=dev', files, `a${delimiter}b`)
    expect(read('a').toString()).toBe(files.a)
    expect(read('b').toString()).toContain('cluster: c\n    namespace: dev')
  })

  const apiVersion = 'client.authentication.k8s.io/v1'
  const withPlugin = (script: string, interactiveMode = 'Never') => ({
    config: JSON.stringify({
      users: [
        {
          name: 'u',
          user: {
            exec: {
              apiVersion,
              interactiveMode,
              command: process.execPath,
              args: ['-e', script],
              env: [{ name: 'T', value: 'made-up' }],
            },
          },
        },
      ],
    }),
  })
  const line = 'version --user=u --server=https://lab.test'
  const answer = `console.log(JSON.stringify({ apiVersion: '${apiVersion}', status: { token: process.env.T } }))`

  it('gets a token from a credential plugin, and keeps it out of the log', async () => {
    const { out, err } = await run(`${line} -v=7`, withPlugin(answer))
    expect(out).toContain('Server Version: made-up')
    expect(err).toContain('Authorization: Bearer <masked>')
    expect(err).not.toContain('made-up')
  })

  it('reports a credential plugin that fails or cannot prompt, and prefers --token', async () => {
    expect((await run(line, withPlugin('process.exit(3)'))).err).toContain('failed with exit code 3')
    expect((await run(line, withPlugin(answer, 'Always'))).err).toContain('standard input is not a terminal')
    const denied = {
      ...withPlugin(answer),
      rc: 'apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\ncredentialPluginPolicy: DenyAll',
    }
    expect((await run(`${line} --kuberc=rc`, denied)).err).toContain('not allowed: policy set to "DenyAll"')
    expect((await run(`${line} --token=own`, withPlugin('process.exit(3)'))).out).toContain('Server Version: own')
  })
})

it('labels an object without metadata', async () => {
  const { out } = await run('label --local -f m.yaml a=b -o yaml', { 'm.yaml': 'apiVersion: v1\nkind: Pod\n' })
  expect(out).toBe('apiVersion: v1\nkind: Pod\nmetadata:\n  labels:\n    a: b\n')
})

it.each(['label --local -f m.yaml a=b -o json', 'kustomize .'])(
  '%s refuses an integer that it would round',
  async (line) => {
    const errorFor = async (value: string) =>
      (await run(line, { 'm.yaml': manifest(value), 'kustomization.yaml': 'resources: [m.yaml]' })).err
    expect(await errorFor('9007199254740993')).toContain('is not simulated: the object is refused')
    expect(await errorFor('[9007199254740991, "9007199254740993", 1e30]')).toBe('')
  },
)

it.each([
  ['set image a=b', 'kind: Pod', 'unable to find container named "a"'],
  ['set serviceaccount a', 'kind: ReplicationController', 'serviceAccountName: a'],
  ['set selector a=b', 'kind: Service', 'selector:\n    a: b'],
  ['label a=b', 'kind: 5', "Object 'Kind' is missing"],
  ['label a=b', 'kind: Pod\nmetadata: {labels: x}', 'ObjectMeta.metadata.labels of type map[string]string'],
])('%s --local handles the incomplete object %j', async (line, text, expected) => {
  const { out, err } = await run(`${line} --local -f m.yaml -o yaml`, { 'm.yaml': `apiVersion: v1\n${text}\n` })
  expect(out + err).toContain(expected)
})

import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { createPki } from '../../../main/control-plane/apiserver/pki/pki.node.ts'
import { withFieldSelector } from '../../../renderer/shared/api/field-selector.ts'
import { buildCommand, exportKubeconfig } from '../../../main/text/build-command.ts'
import { has } from '../../support/host.ts'
import { bootedLab, epoch, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine, TestTerminal } from '../support/test-terminal.ts'

// These reach real shells: no piece names a path or a program other than echo.
const pieces = [...'q7 \'"`\\$!#&;|*?~=,:@%^-+(){}[]\n\r\t\x03\x1b\x7f\x9bé‘’“”–😀\u202e\u2028\u{e0001}', '$(echo hi)']
const awkward = [
  'aaa\necho hi\nz',
  'q\n',
  ' q ',
  '--all',
  '-A',
  'q,q=7\\',
  "q'; echo hi; '",
  '!!',
  'q?q#q&q+q',
  '{q,7}',
]
const generated = fc.string({ unit: fc.constantFrom(...pieces), maxLength: 8 })
const texts = [...awkward, '', '007', '1kb', 'q>q', ...pieces, ...fc.sample(generated, { seed: 11, numRuns: 200 })]
const asArguments = (text: string) => (text.startsWith('-') ? ['--', text] : [text])

test('no command has a raw control character', () => {
  const anyText = fc.oneof(generated, fc.string({ unit: 'binary' }), fc.string({ unit: 'binary-ascii' }))
  fc.assert(
    fc.property(anyText, fc.constantFrom('posix', 'fish', 'powershell'), (text, shell) => {
      expect(buildCommand('echo', [text], { '-n': text }, { shell })).not.toMatch(/[\p{Cc}\p{Cf}]/u)
    }),
    { seed: 11, numRuns: 500 },
  )
})

test('a name is never parsed as a flag, and never truncated', () => {
  expect(buildCommand('kubectl delete', ['role', '--all'], { '-n': 'x' })).toBe('kubectl delete role -n x -- --all')
  expect(buildCommand('kubectl delete', ['role', 'admin\0x'])).toMatch(/^# No command/)
})

const posixShow = `show() { printf '%s\\0' "$@"; }`
const powerShellShow = `[Console]::OutputEncoding = [Text.UTF8Encoding]::new()
function show { foreach ($word in $args) { [Console]::Write("$word" + [char]0) } }`

test.for([
  ['bash', 'posix', '--norc', posixShow],
  ['zsh', 'posix', '-f', posixShow],
  ['fish', 'fish', '--no-config', `function show; printf '%s\\0' $argv; end`],
  ['pwsh', 'powershell', '-NoProfile', powerShellShow],
] as const)(
  '%s parses every quoted word back to the original',
  ([program, shell, flag, show], { skip, onTestFinished }) => {
    skip(!has('posix', program))
    const folder = mkdtempSync(join(tmpdir(), 'orrery-quoting-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const lines = texts.flatMap((text) => [
      buildCommand('show', [text], {}, { shell }),
      exportKubeconfig(text, shell),
      shell === 'powershell' ? 'show "$env:KUBECONFIG"' : 'show "$KUBECONFIG"',
    ])
    writeFileSync(join(folder, 'words.ps1'), [show, ...lines].join('\n'))
    const env = {
      PATH: process.env.PATH,
      HOME: folder,
      LC_ALL: 'C.UTF-8',
      DOTNET_ROOT: process.env.DOTNET_ROOT,
      POWERSHELL_TELEMETRY_OPTOUT: '1',
      POWERSHELL_UPDATECHECK: 'Off',
    }
    const result = spawnSync(program, [flag, 'words.ps1'], { cwd: folder, env, encoding: 'utf8' })
    expect(result.stderr).toBe('')
    expect(result.stdout.split('\0').slice(0, -1)).toEqual(texts.flatMap((text) => [...asArguments(text), text]))
  },
)

describe('on a node', () => {
  let lab: SimulatedLab
  beforeAll(async () => {
    lab = await bootedLab({ workers: 1, pki: createPki({ now: epoch }) })
  })
  afterAll(() => lab.cluster.stop())
  async function run(command: string) {
    const { out, err, code } = await runOnMachine(lab, command, 'controlplane')
    expect({ command, err, code }).toEqual({ command, err: '', code: 0 })
    return out
  }

  test.each([{}, { node: 'worker-1' }])(
    'the shell parses every quoted word back to the original with %j',
    async (options) => {
      const out = await run(buildCommand('printf %sEND', [], {}, { ...options, trailing: texts }))
      expect(out.split('END').slice(1, -1)).toEqual(texts)
    },
  )

  test.each(awkward)('a ClusterRole named %j is selected, described and deleted', async (name) => {
    const role = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name } }
    await run(`${buildCommand('printf %s', [JSON.stringify(role)])} | kubectl create -f -`)
    const path = withFieldSelector(`/apis/${role.apiVersion}/clusterroles`, { 'metadata.name': name })
    const selected = async () => JSON.parse(await run(buildCommand('kubectl get', [], { '--raw': path }))).items
    expect(await selected()).toMatchObject([{ metadata: { name } }])
    expect(await run(buildCommand('kubectl describe', ['clusterrole', name]))).toMatch(/^Name:/)

    const terminal = new TestTerminal(lab, { machine: 'controlplane' })
    await lab.cluster.kernel.runFor(1_000)
    await terminal.type(buildCommand('kubectl delete', ['clusterrole', name]))
    expect(await selected()).toHaveLength(1)
    expect(await terminal.type('\r')).not.toMatch(/error/i)
    expect(await selected()).toEqual([])
  })
})

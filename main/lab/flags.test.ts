import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { parseServeFlags, UsageError, type ServeFlags } from './flags.ts'

async function machines(...argv: string[]): Promise<string[]> {
  const { spec } = (await parseServeFlags(argv)) as ServeFlags
  return spec.machines.map(({ name }) => name)
}

function file(text: string | Buffer): string {
  const path = join(mkdtempSync(join(tmpdir(), 'orrery-flags-')), 'spec.yaml')
  writeFileSync(path, text)
  return path
}

const withPage = (text: string): string =>
  `images:\n- name: menu\n  like: nginx\n  files:\n    /srv/menu.md: |\n      ${text}\n`

describe('--spec', () => {
  test.each([
    ['UTF-8', Buffer.from(withPage('Café'))],
    ['a byte order mark and CRLF', Buffer.from(`\ufeff${withPage('Café').replaceAll('\n', '\r\n')}`)],
    ['CR', Buffer.from(withPage('Café').replaceAll('\n', '\r'))],
    ['UTF-16LE', Buffer.from(`\ufeff${withPage('Café')}`, 'utf16le')],
    ['UTF-16BE', Buffer.from(`\ufeff${withPage('Café')}`, 'utf16le').swap16()],
  ])('a file with %s keeps its accents', async (_, bytes) => {
    const { spec } = (await parseServeFlags(['--spec', file(bytes)])) as ServeFlags
    expect(JSON.stringify(spec)).toContain(JSON.stringify('Café\n'))
  })

  test.each([
    [[], ['controlplane', 'worker-1', 'worker-2', 'worker-3']],
    [
      ['--spec', 'standard', '--nodes', '1'],
      ['controlplane', 'worker-1'],
    ],
    [
      ['--spec', file(Buffer.from('\ufeffnodes: 1\r\n', 'utf16le'))],
      ['controlplane', 'worker-1'],
    ],
    [['--spec', file(Buffer.from('# Café\nnodes: 0\n', 'latin1'))], ['controlplane']],
    [['--spec', 'single'], ['controlplane']],
    [
      ['--spec', 'ha'],
      ['controlplane', 'controlplane-2', 'controlplane-3', 'worker-1', 'worker-2', 'worker-3'],
    ],
    [
      ['--spec', 'ha', '--nodes', '0'],
      ['controlplane', 'controlplane-2', 'controlplane-3'],
    ],
    [
      ['--spec', file('controlPlanes: 5\nnodes: 1\n')],
      ['controlplane', 'controlplane-2', 'controlplane-3', 'controlplane-4', 'controlplane-5', 'worker-1'],
    ],
    [
      ['--spec', file('machines:\n- role: control-plane\n- {}\n')],
      ['controlplane', 'controlplane-2', 'worker-1'],
    ],
  ])('%j makes %j', async (argv, names) => {
    expect(await machines(...argv)).toEqual(names)
  })

  test.each([
    [['--spec', 'ha', '--nodes', '5001'], '--nodes must be a whole number from 0 to 5000, not "5001"'],
    [['--spec', 'bare', '--cloud'], '--cloud cannot be used with a bare lab'],
    [['--spec', 'single', '--nodes', '1'], '--nodes applies only to the standard, ha, bare and empty specs'],
    [['--spec', file('a: 1\n'), '--nodes', '1'], '--nodes applies only to the standard, ha, bare and empty specs'],
    [['--spec', 'HA'], '--spec: cannot read HA: no such file or folder'],
    [['--spec', file(Buffer.from(withPage('Café'), 'latin1'))], /spec\.yaml: line 6 is not valid UTF-8/],
    [['--spec', file(Buffer.from(withPage('# Café'), 'latin1'))], /spec\.yaml: line 6 is not valid UTF-8/],
    [['--spec', file(Buffer.from('nodes: 1\n', 'utf16le'))], /spec\.yaml: .*UTF-16 without a byte order mark/],
    [['--spec', file('#'.repeat(2 ** 23 + 1))], /spec\.yaml: .*8 MiB/],
    [
      ['--spec', file('controlPlanes: three\n')],
      /^--spec: .*: controlPlanes must be a whole number from 1 to 100, not "three"$/,
    ],
    [['--spec', file('controlPlanes: [\n')], /^--spec: .+: [^\n]+$/],
  ])('%j is refused in one line', async (argv, message) => {
    const refusal = await parseServeFlags(argv).then(
      () => undefined,
      (error: unknown) => error,
    )
    expect(refusal).toBeInstanceOf(UsageError)
    const text = (refusal as UsageError).message
    if (typeof message === 'string') expect(text).toBe(message)
    else expect(text).toMatch(message)
    expect(text).not.toContain('\n')
  })
})

test.each([
  [[], 'standard'],
  [['--resume', '--speed', '2'], 'mine'],
  [['--resume', '--lab', 'other'], 'other'],
  [['--resume', '--cloud'], 'standard'],
  [['--resume', '--ephemeral'], 'standard'],
  [['--ephemeral', '--spec', 'ha'], 'ha'],
  [['--ephemeral', '--spec', file('nodes: 1')], 'custom'],
  [['--spec', 'ha'], 'standard'],
])('after the lab "mine" was used, %j opens %s', async (argv, lab) => {
  const home = mkdtempSync(join(tmpdir(), 'orrery-flags-'))
  mkdirSync(join(home, 'labs/mine'), { recursive: true })
  writeFileSync(join(home, 'last-lab'), 'mine')
  vi.stubEnv('ORRERY_HOME', home)
  onTestFinished(() => void vi.unstubAllEnvs())
  expect(await parseServeFlags(argv)).toMatchObject({ lab })
})

describe('--kubernetes-version', () => {
  test("overrides a spec file's", async () => {
    const argv = ['--spec', file('kubernetesVersion: 1.35'), '--kubernetes-version', '1.37']
    const flags = (await parseServeFlags(argv)) as ServeFlags
    expect(flags.spec.kubernetesVersion).toBe('v1.37.0')
  })

  test('names the releases when it is given another', async () => {
    await expect(parseServeFlags(['--kubernetes-version', '1.38'])).rejects.toEqual(
      new UsageError('--kubernetes-version must be 1.35, 1.36 or 1.37, not "1.38"'),
    )
  })
})

describe('files', () => {
  test('paths and file: URLs become absolute paths', async () => {
    const path = join(dirname(file('')), 'my app #1.yaml')
    writeFileSync(path, '')
    const argv = [basename(path), '--lab', 'x', pathToFileURL(path).href, '.']
    expect(await parseServeFlags(argv, dirname(path))).toMatchObject({ lab: 'x', files: [path, path, dirname(path)] })
  })

  test.each([
    [['nothing.yaml'], 'cannot open nothing.yaml: no such file or directory'],
    [[''], 'cannot open "": no such file or directory'],
    [['https://example.com/app.yaml'], 'nothing is downloaded; save it and name the local copy'],
    [['--allow-assistant'], '--allow-assistant needs --headless; with a window, allow an assistant in Settings'],
    [['.', '--headless'], 'a file opens in the window, so it cannot be used with --headless'],
  ])('%j is a usage error', async (argv, message) => {
    const error = await parseServeFlags(argv).catch((failure: unknown) => failure)
    expect(error).toBeInstanceOf(UsageError)
    expect((error as Error).message).toContain(message)
  })
})

import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { deflateSync } from 'node:zlib'
import { afterAll, beforeAll, expect } from 'vitest'
import { WorkspaceFolder, workspaceLimits } from '../../../main/cluster/console/workspace-folder.node.ts'
import { checkPackLimits } from '../../../main/node-commands/git/pack-limits.node.ts'
import { DownloadGate } from '../../../main/lab/downloads/gate.ts'
import { mockInternet, redirect, type MockPage } from '../../../main/lab/downloads/testing/mock-internet.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

const test = testThatNeeds('posix', 'git', 'find')

const folder = mkdtempSync(join(tmpdir(), 'orrery-git-'))
const env = { PATH: process.env.PATH, HOME: folder, GIT_CONFIG_NOSYSTEM: '1' }
const git = (command: string, input?: string | Uint8Array): Buffer =>
  execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.org', ...command.split(' ')], {
    cwd: folder,
    env,
    input,
  })
const id = (command: string, input?: string): string => git(command, input).toString().trim()

const url = 'https://github.com/course/samples.git'
const refs = '/info/refs?service=git-upload-pack'
/** The real git is the server. */
const pages: Record<string, MockPage> = {
  [url + refs]: () => ({
    body: [Buffer.from('001e# service=git-upload-pack\n0000'), git('upload-pack --stateless-rpc --advertise-refs .')],
    headers: { 'content-type': 'application/x-git-upload-pack-advertisement' },
  }),
  [`${url}/git-upload-pack`]: ({ body }) => ({ body: [git('upload-pack --stateless-rpc .', body)] }),
  [`https://github.com/course/renamed${refs}`]: redirect(url + refs),
  [`https://github.com/course/private${refs}`]: { status: 401 },
  [`https://github.com/course/page${refs}`]: '<html>',
}
const internet = mockInternet(pages)
let lab: SimulatedLab
const run = async (command: string): Promise<string> => {
  const { out, err } = await runOnMachine(lab, `cd $(mktemp -d); ${command}`, 'controlplane')
  return out + err.replace(/^orrery: cloned .*\n/m, '')
}

beforeAll(async () => {
  git('init -q -b trunk')
  mkdirSync(join(folder, 'app'))
  writeFileSync(join(folder, 'app', 'pod.yaml'), 'old\n')
  const generator = 'configMapGenerator: [{name: c, files: [pod.yaml], options: {disableNameSuffixHash: true}}]\n'
  writeFileSync(join(folder, 'app', 'kustomization.yaml'), generator)
  git('add -A')
  git('commit -qm first')
  git('tag -a v1 -m v1')
  writeFileSync(join(folder, 'app', 'pod.yaml'), 'new\n')
  // Similar files, so that the pack has deltas.
  for (const name of ['a', 'b']) writeFileSync(join(folder, name), `${'line\n'.repeat(500)}${name}\n`)
  writeFileSync(join(folder, 'run.sh'), '#!/bin/sh\necho ran\n', { mode: 0o755 })
  symlinkSync('app/pod.yaml', join(folder, 'link'))
  git('add -A')
  git('commit -qm second')
  const gate = new DownloadGate({
    allow: ['github.com'],
    transport: internet.transport,
    cacheFolder: `${folder}/cache`,
  })
  mkdirSync(`${folder}/workspace`)
  const workspace = new WorkspaceFolder(`${folder}/workspace`, { ...workspaceLimits, entries: 6 })
  lab = await bootedLab({ workers: 0, download: gate.download, workspace })
})
afterAll(async () => {
  await lab.cluster.stop()
  rmSync(folder, { recursive: true })
})

test('clones the default branch with modes and links, and again offline', async () => {
  const command = `git clone ${url} && cd samples && ./run.sh && cat link && tail -n1 b && ls -A`
  const note = "orrery: a clone's history is not simulated: it has the files of one commit, and no .git directory"
  const expected = `ran\nnew\nb\na\napp\nb\nlink\nrun.sh\nCloning into 'samples'...\n${note}\n`
  expect(await run(command)).toBe(expected)
  expect(internet.sent.map(({ method }) => method)).toEqual(['GET', 'POST'])
  internet.offline = true
  expect(await run(command).finally(() => (internet.offline = false))).toBe(expected)
})

test.each([
  [`git clone -q --depth=1 --branch v1 ${url} here; cat here/app/pod.yaml`, 'old\n'],
  [`git clone -q ${url} -b trunk .; cat app/pod.yaml`, 'new\n'],
  ['git clone -q https://github.com/course/renamed/; cat renamed/link', 'new\n'],
  [`git clone -q -b none ${url}; ls`, 'fatal: Remote branch none not found in upstream origin\n'],
  [`touch a; git clone ${url} .`, "fatal: destination path '.' already exists and is not an empty directory.\n"],
  ['git clone -q https://github.com/course/none', "fatal: repository 'https://github.com/course/none/' not found\n"],
  ['git clone -q https://github.com/course/private', /401\nhint: the repository is private/],
  ['git clone -q https://github.com/course/page', /^fatal: .*\n$/],
  ['git clone git@github.com:course/samples.git', /over ssh.* is not simulated/],
  [`kubectl kustomize '${url}/app?ref=v1'; ls /tmp | grep kustomize`, /pod.yaml: \|\n +old\n[^]*name: c\n$/],
  ['kubectl apply -k github.com/course/renamed/app', 'configmap/c created\n'],
  ['kubectl kustomize https://github.com/course/renamed//app', /pod.yaml: \|\n +new\n/],
  [`kubectl kustomize '${url}/app?ref=none'`, /Remote branch none not found.*\nerror: failed to run 'git clone/],
  [`kubectl kustomize ${url}//../..`, /remote kustomization is not simulated: write https/],
  [
    `echo '{namePrefix: a-, resources: ["${url}/app?timeout=9&ref=v1"]}' > kustomization.yaml; kubectl kustomize`,
    /pod.yaml: \|\n +old\n[^]*name: a-c\n$/,
  ],
  [
    `echo 'resources: ["${url}/a.yaml"]' > kustomization.yaml; kubectl kustomize`,
    /remote resource .* is not simulated/,
  ],
  ['git push; echo $?', /^1\norrery: git push is not simulated/],
])('%s', async (command, expected) => {
  const output = await run(command)
  if (typeof expected === 'string') expect(output).toBe(expected)
  else expect(output).toMatch(expected)
})

test.each([
  '--depth 1 --single-branch --no-tags --progress',
  '-v --no-single-branch -o upstream -4',
  '--recursive',
  '--recurse-submodules --shallow-submodules -j8',
  '--filter=blob:none --sparse',
  '--shallow-since=2020-01-01 -c advice.detachedHead=false --config core.autocrlf=input -b v1',
  '--depth 0',
  '--depth=many',
  '--filter=none',
  '--jobs many',
  '--no-such-flag',
  'one two',
])('git clone %s has the exit code and files of the real git', async (flags) => {
  const script = (from: string) =>
    `git clone ${flags} ${from} out 2>/dev/null; echo $?; find . -name .git -prune -o -print | sort; cat out/app/pod.yaml 2>/dev/null`
  const cwd = mkdtempSync(join(folder, 'real-'))
  const real = spawnSync('sh', ['-c', script(`file://${folder}`)], { cwd, env, encoding: 'utf8' })
  expect((await run(script(url))).replace(/^orrery: a clone's history .*\n/m, '')).toBe(real.stdout)
})

test.each(['--bare', '--mirror', '--no-checkout', '--reference /a', '--config core.autocrlf=true'])(
  'git clone %s is refused as not simulated',
  async (flag) => {
    const refusal = `^(1|129)\norrery: git clone ${flag.split(' ')[0]}.* is not simulated`
    expect(await run(`git clone ${flag} ${url}; echo $?; ls`)).toMatch(new RegExp(refusal))
  },
)

test('--recursive is refused for a repository that has submodules', async () => {
  const modules = id('hash-object -w --stdin', '[submodule "lib"]\npath = lib\nurl = ../lib\n')
  const tree = id('mktree', `100644 blob ${modules}\t.gitmodules\n160000 commit ${id('rev-parse HEAD')}\tlib\n`)
  expect(await run(branchOf(tree).replace('-q', '-q --recursive'))).toMatch(/^1\norrery: .*submodules is not simulated/)
})

function branchOf(tree: string): string {
  git(`branch -f crafted ${id(`commit-tree ${tree} -m crafted`)}`)
  return `git clone -q -b crafted ${url} inner; echo $?; ls -A`
}

test.each(['..', '.git', '.GIT.', 'git~1', '.g\u200cit'])(
  'writes nothing of a tree with the entry %j',
  async (name) => {
    const tree = id('mktree', `040000 tree ${id('rev-parse HEAD:app')}\t${name}\n`)
    expect(await run(branchOf(tree))).toMatch(/^128\nfatal: /)
  },
)

test('refuses a small repository that expands to too many bytes', async () => {
  const blob = id('hash-object -w --stdin', 'x'.repeat(2 ** 20))
  const tree = id('mktree', Array.from({ length: 200 }, (_, index) => `100644 blob ${blob}\t${index}\n`).join(''))
  expect(await run(branchOf(tree))).toBe('128\nfatal: the repository is over the limit of 128 MiB or 20000 files\n')
})

test('a checkout that fills the workspace is removed, but not a directory that was there', async () => {
  const output = await run(
    `cd ~/workspace; mkdir mine; git clone -q ${url}; git clone -q ${url} mine; touch new; find .`,
  )
  expect(output).toMatch(
    /^\.\n\.\/mine\n\.\/new\n(?:fatal: unable to create '\/root\/workspace\/.+': No space left.*\n){2}$/,
  )
})

test('refuses a delta that declares a huge result, before it is applied', () => {
  const delta = deflateSync(Uint8Array.of(1, 0x80, 0x80, 0x80, 0x80, 0x04))
  const pack = Buffer.concat([Buffer.from('\x01PACK\0\0\0\x02\0\0\0\x01\x66\x01', 'latin1'), delta])
  const response = Buffer.concat([Buffer.from((pack.length + 4).toString(16).padStart(4, '0')), pack])
  expect(() => checkPackLimits(response)).toThrow('over the limit')
})

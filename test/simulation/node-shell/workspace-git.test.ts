import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { WorkspaceFolder } from '../../../main/cluster/console/workspace-folder.node.ts'
import { workspaceCalls } from '../../../main/lab/workspace-calls.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { runOnMachine } from '../support/test-terminal.ts'

const root = fs.mkdtempSync(join(tmpdir(), 'orrery-workspace-'))
const reason = 'a lab cannot create or change a Git directory in the workspace'
let lab: SimulatedLab
const run = (line: string) => runOnMachine(lab, `cd ~/workspace; ${line}`, 'controlplane')

/** `linked` is a working tree whose repository is `store`. */
const gitFiles = ['app/.git', 'store'].flatMap((folder) =>
  ['HEAD', 'config', 'hooks/pre-commit', 'objects/pack', 'refs/main'].map((name) => `${folder}/${name}`),
)

/** Every entry that is, or lies in, one of the folders that Git reads. */
function gitState(): string[] {
  const paths = fs.readdirSync(root, { recursive: true, encoding: 'utf8' }).sort()
  return paths
    .filter((path) => /git|^store/i.test(path.replace('\u200c', '')))
    .map((path) => {
      const stat = fs.lstatSync(join(root, path))
      return `${path} ${stat.mode} ${stat.mtimeMs} ${stat.isFile() ? fs.readFileSync(join(root, path), 'utf8') : ''}`
    })
}

beforeAll(async () => {
  lab = await bootedLab({ workers: 0, workspace: new WorkspaceFolder(root) })
  const prepare = 'mkdir -p /tmp/made/.git; echo x >/tmp/made/.git/config; tar cf /tmp/made.tar -C /tmp/made .git'
  expect((await run(prepare)).code).toBe(0)
})
beforeEach(() => {
  fs.rmSync(root, { recursive: true })
  for (const path of [...gitFiles, 'linked/.git', 'app/note', 'plain/config']) {
    fs.mkdirSync(dirname(join(root, path)), { recursive: true })
    fs.writeFileSync(join(root, path), path === 'linked/.git' ? 'gitdir: ../store\n' : 'host\n')
  }
})
afterAll(() => fs.rmSync(root, { recursive: true }))

test.each([
  'echo x >app/.git/config',
  'echo x >>app/.git/config',
  'echo x >app/.git/hooks/post-merge',
  'cd app/.git/hooks; echo x >../config',
  'sed -i s/host/x/ app/.git/config',
  'truncate -s 0 app/.git/config',
  'cp app/note app/.git/config',
  'mv app/note app/.git/config',
  'mv app/note app/.git/hooks/',
  'mv app/.git/config moved',
  'mv app/.git moved',
  'mv app/.git /tmp/moved',
  'mv app /tmp/app',
  'mv plain .git',
  'mv /tmp/made/.git plain/',
  'mv /tmp/made new',
  'cp -r /tmp/made/. plain',
  'tar xf /tmp/made.tar -C app',
  'mkdir app/.git/info',
  'chmod +x app/.git/hooks/pre-commit',
  'touch app/.git/config',
  'rm app/.git/config',
  'rm -rf app/.git',
  'rm -rf app',
  'ln -sf ~/workspace/app/.git /tmp/link; echo x >/tmp/link/config',
  'echo "gitdir: plain" >.git',
  'echo "gitdir: ../plain" >linked/.git',
  'rm linked/.git',
  'echo x >>store/config',
  'mv store moved',
  'rm -rf store',
  'mkdir .GIT',
  'mkdir GIT~1',
  'mkdir .g\u200cit',
])('refuses %s', async (line) => {
  const before = gitState()
  const { err, code } = await run(line)
  expect(err).toContain(reason)
  expect(code).not.toBe(0)
  expect(gitState()).toEqual(before)
})

test.each([
  ['mkdir objects refs', 'echo "ref: refs/heads/main" >HEAD'],
  ['mkdir objects; touch HEAD', 'mkdir refs'],
  ['mkdir refs; touch Head', 'mkdir objects; mv Head HEAD'],
  ['touch HEAD', 'echo store >commondir'],
  ['mkdir objects refs', 'mv app/note head'],
])('a bare repository cannot be assembled: %s; %s', async (first, last) => {
  expect((await run(first)).code).toBe(0)
  expect((await run(last)).err).toContain(reason)
  expect((await run('echo x >plain/config')).code).toBe(0)
})

test('a link on the host does not lead into a Git directory', async () => {
  fs.symlinkSync(join(root, 'app/.git'), join(root, 'soft'), 'junction')
  fs.linkSync(join(root, 'app/.git/config'), join(root, 'hard'))
  const before = gitState()
  for (const line of ['echo x >soft/config', 'echo x >hard']) expect((await run(line)).code).not.toBe(0)
  expect((await run('rm soft hard')).code).toBe(0)
  expect(gitState()).toEqual(before)
})

test("the window's editor follows the same rule", () => {
  const write = workspaceCalls(() => root)['workspace.write']
  expect(() => write({ path: 'app/.git/config', text: 'x', base: 'host\n' })).toThrow(reason)
  expect(() => write({ path: 'plain/.git', text: 'gitdir: .' })).toThrow(reason)
  expect(fs.readdirSync(join(root, 'plain'))).toEqual(['config'])
})

test('the lab reads a Git directory, and changes or moves the working tree', async () => {
  const line = 'mkdir app/.github; echo x | tee app/.gitignore >app/note; rm app/note; mv app new; cat new/.git/HEAD'
  expect(await run(line)).toMatchObject({ out: 'host\n', err: '', code: 0 })
})

import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import { devNull, tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { beforeEach, expect, test } from 'vitest'
import { archiveLimits } from '../../../preload/contract/checkpoints.ts'
import { has } from '../../../test/support/host.ts'
import { isAnyPrivate, recordGenerated } from '../../cluster-thread/key-provenance.node.ts'
import { portKeysFile } from '../../cluster-thread/storage-layout.ts'
import { writeTar } from '../../kernel/tar/writer.ts'
import { defaultSpec } from '../specs/default-spec.ts'
import { readLabFile } from '../store/lab-file.ts'
import { LabStore } from '../store/lab-store.ts'
import { Checkpoints } from './checkpoints.ts'
import { importLab } from './import-lab.ts'

let home: string, file: string, store: LabStore, checkpoints: Checkpoints
const spec = defaultSpec('a')
const path = (name = '') => join(home, 'labs', name)
const read = (name: string) => fs.readFileSync(path(name), 'utf8')
function write(name: string, text: string): void {
  fs.mkdirSync(dirname(path(name)), { recursive: true })
  fs.writeFileSync(path(name), text)
}
const namesIn = async (lab: string) => (await new Checkpoints(path(lab)).list()).map(({ name }) => name)
/** Imports an archive that Orrery did not write. */
function importFiles(files: Record<string, string>): Promise<void> {
  const members = Object.entries({ 'lab.json': JSON.stringify({ spec }), ...files }).map(
    ([name, text]) => ({ name, type: 'file', mode: 0o755, modifiedMs: 0, bytes: Buffer.from(text) }) as const,
  )
  fs.writeFileSync(file, gzipSync(writeTar(members)))
  return importLab(store, file, 'b')
}

const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: devNull, GIT_CONFIG_NOSYSTEM: '1' }
const identity = ['-c', 'user.name=test', '-c', 'user.email=test@example.com']
const git = (folder: string, ...args: string[]) =>
  execFileSync('git', [...identity, ...args], { cwd: path(folder), env, encoding: 'utf8', stdio: 'pipe' })

beforeEach(async () => {
  home = fs.mkdtempSync(join(tmpdir(), 'orrery-archive-'))
  file = join(home, 'a.orrery')
  store = new LabStore(home)
  checkpoints = new Checkpoints(path('a'))
  await store.create('a', spec)
  write('a/workspace/notes', 'old')
  return () => fs.rmSync(home, { recursive: true })
})

test("an export holds the lab's checkpoints with their dates, and nothing from Recently deleted", async () => {
  await checkpoints.save('first')
  write('a/workspace/notes', 'private')
  await checkpoints.restore('first')
  write('a/workspace/notes', 'new')
  const savedAt = Date.UTC(2020, 1, 2)
  fs.utimesSync(path('a/checkpoints/first'), new Date(savedAt), new Date(savedAt))
  expect(await checkpoints.export(file)).toEqual([])
  await importLab(store, file, 'b')
  const imported = new Checkpoints(path('b'))
  expect([read('b/workspace/notes'), await imported.list()]).toMatchObject(['new', [{ name: 'first', savedAt }]])
  await imported.restore('first')
  expect([read('b/workspace/notes'), store.list()[1]?.untrusted]).toEqual(['old', true])
})

test.each([
  ['an export', () => checkpoints.export(file).then(() => importLab(store, file, 'b'))],
  ['a duplicate', () => store.duplicate('a', 'b')],
])("%s lacks the port's keys, and the cluster's keys are no longer private", async (_, copy) => {
  write(`a/${portKeysFile}`, '{}')
  recordGenerated(path('a'), 'fingerprint')
  await checkpoints.save('first')
  await checkpoints.restore('first')
  const isPrivate = (lab: string) => isAnyPrivate(home, path(lab), ['fingerprint'])
  expect(isPrivate('a')).toBe(true)
  await copy()
  expect(['a', 'b'].map(isPrivate)).toEqual([false, false])
  expect(['a', 'b'].map((lab) => fs.existsSync(path(`${lab}/${portKeysFile}`)))).toEqual([true, false])
})

test('the export of one checkpoint holds no other', async () => {
  await checkpoints.save('first')
  await checkpoints.save('second')
  await checkpoints.export(file, 'first')
  await importLab(store, file, 'b')
  expect(await namesIn('b')).toEqual([])
})

test('a checkpoint that does not fit is left out and named', async () => {
  await checkpoints.save('large')
  await checkpoints.save('small')
  fs.truncateSync(path('a/checkpoints/large/workspace/notes'), archiveLimits.bytes)
  expect(await checkpoints.export(file)).toEqual(['checkpoints/large'])
  await importLab(store, file, 'b')
  expect(await namesIn('b')).toEqual(['small'])
})

test('an imported checkpoint passes the checks of an imported lab', async () => {
  const machines = Array.from({ length: 6000 }, () => spec.machines[0])
  const tooLarge = JSON.stringify({ spec: { ...spec, machines } })
  await expect(importFiles({ 'checkpoints/x/lab.json': tooLarge })).rejects.toThrow('at most')
  await importFiles({ 'checkpoints/x/lab.json': JSON.stringify({ spec, port: 22 }), 'checkpoints/y/lab.json': '{' })
  expect(readLabFile(path('b/checkpoints/x'))?.port).toBeUndefined()
  await expect(new Checkpoints(path('b')).restore('y')).rejects.toThrow('cannot read')
})

test.runIf(has('git')).each(['sha1', 'sha256'])('Git reads the %s history of an imported workspace', async (format) => {
  git('a/workspace', 'init', `--object-format=${format}`)
  git('a/workspace', 'add', '.')
  git('a/workspace', 'commit', '-m', 'packed')
  git('a/workspace', 'gc')
  git('a/workspace', 'commit', '--allow-empty', '-m', 'loose')
  write('a/workspace/notes', 'stashed')
  git('a/workspace', 'stash')
  git('a/workspace', 'remote', 'add', 'origin', 'https://me:hunter2@example.com/repository')
  write('a/workspace/.git/hooks/pre-commit', 'exit 1')
  await checkpoints.save('first')
  expect([...(await checkpoints.export(file))].sort()).toEqual([
    'workspace/.git/config',
    'workspace/.git/hooks/pre-commit',
  ])
  expect(gunzipSync(fs.readFileSync(file)).includes('hunter2')).toBe(false)
  await importLab(store, file, 'b')
  for (const folder of ['b/workspace', 'b/checkpoints/first/workspace']) {
    for (const args of [['log', '--all'], ['status', '--short'], ['stash', 'list'], ['fsck']])
      expect(git(folder, ...args)).toBe(git('a/workspace', ...args))
    expect([git(folder, 'remote'), fs.readdirSync(path(`${folder}/.git/hooks`))]).toEqual(['', []])
  }
})

test.runIf(has('git')).each(['workspace/.git', 'workspace', 'workspace/app/bare', 'checkpoints/x/workspace/.git'])(
  'Git finds no imported setting in %s',
  async (repository) => {
    await importFiles({
      [`${repository}/HEAD`]: 'ref: refs/heads/main\n',
      [`${repository}/objects/info/packs`]: '',
      [`${repository}/refs/tags/keep`]: '',
      [`${repository}/config`]: '[core]\nrepositoryformatversion = 0\nfsmonitor = marker\n',
    })
    const folder = `b/${repository.replace('/.git', '')}`
    expect(git(folder, 'rev-parse', '--git-dir')).toMatch(/^\.(git)?\n$/)
    expect(git(folder, 'config', '--list')).not.toContain('marker')
  },
)

test.each([
  ...['hooks/pre-commit', 'commondir', 'Config', 'config.worktree', 'objects/info/alternates', 'refs/.git/HEAD'].map(
    (name) => `workspace/.git/${name}`,
  ),
  ...['modules/a/config', 'info/attributes', 'rebase-merge/git-rebase-todo'].map((name) => `workspace/.git/${name}`),
  ...['.git', '.GIT/config', 'git~1/config', '.g\u200cit/config'].map((name) => `workspace/${name}`),
  ...['x', '.staging/lab.json', 'x/untrusted', 'x/checkpoints/y/lab.json', 'x/workspace/.git/hooks/a'].map(
    (name) => `checkpoints/${name}`,
  ),
  'disks/.git/config',
  'last-restore',
  'id',
])('an archive with %s is refused', async (name) => {
  await expect(importFiles({ [name]: '' })).rejects.toThrow('not allowed')
})

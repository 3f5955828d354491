import { spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { beforeEach, expect, test, vi } from 'vitest'
import { partialNote, removeLeftovers } from './leftovers.ts'
import { lockLab } from './lock.ts'
import { createTemporaryFolder, removeAbandonedFolders, removeTemporaryFolder } from './temporary-folder.ts'

let root: string
const endedPid = spawnSync(process.execPath, ['--version']).pid
function write(path: string, text = 'key'): void {
  fs.mkdirSync(dirname(join(root, path)), { recursive: true })
  fs.writeFileSync(join(root, path), text)
}
const list = (path = '') => fs.readdirSync(join(root, path)).sort()

beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), 'orrery-leftovers-'))
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, root)
  return () => {
    vi.unstubAllEnvs()
    vi.restoreAllMocks()
    fs.rmSync(root, { recursive: true })
  }
})

test("only this user's temporary folders whose process has ended are removed", () => {
  const live = createTemporaryFolder('orrery-')
  const owner = fs.readdirSync(join(live, 'locks'))[0]!.split('.')[0]!
  const claim = `locks/${owner}.${endedPid}.1`
  for (const name of ['orrery-killed', 'orrery-transfer-killed', 'orrery-my-notes', 'target']) {
    write(`${name}/${claim}`)
    write(`${name}/lab.json`)
  }
  write('orrery-older1/lab.json')
  write(`orrery-remote/locks/owner-elsewhere.${endedPid}.1`)
  write('orrery-a1file')
  fs.symlinkSync(join(root, 'target'), join(root, 'orrery-linked'), 'junction')
  fs.symlinkSync(join(root, 'target'), join(root, 'orrery-killed/workspace'), 'junction')
  const all = list()

  if (process.getuid) {
    const otherUid = process.getuid() + 1
    const getuid = vi.spyOn(process, 'getuid').mockReturnValue(otherUid)
    removeAbandonedFolders()
    expect(list()).toEqual(all)
    getuid.mockRestore()
  }
  removeAbandonedFolders()
  expect(list()).toEqual(all.filter((name) => !name.endsWith('killed')))
  expect(list('target')).toEqual(['lab.json', 'locks'])
  removeTemporaryFolder(live)
  expect(list()).not.toContain(basename(live))
})

test('staging folders and an unfinished export are removed, unless their lab is in use', () => {
  const partial = 'documents/.0a1b2c3d-0a1b-0a1b-0a1b-0a1b2c3d4e5f.partial'
  write(partial)
  write('documents/thesis')
  for (const lab of ['idle', 'busy', 'other']) {
    for (const folder of ['.staging', '.deleted/saved', 'saved']) write(`labs/${lab}/checkpoints/${folder}/lab.json`)
    write(`labs/.new-${lab}.staging/lab.json`)
  }
  write(`labs/idle/checkpoints/.staging/${partialNote}`, join(root, partial))
  write(`labs/other/checkpoints/.staging/${partialNote}`, join(root, 'documents/thesis'))
  write('labs/other/checkpoints/.deleted/replaced/lab.json')
  write('labs/.notes/text')
  write(`locks/idle.${endedPid}.1`)
  const releases = [lockLab(root, 'busy'), lockLab(root, 'new-busy')]
  removeLeftovers(root)
  for (const release of releases) release()
  expect(list('labs')).toEqual(['.new-busy.staging', '.notes', 'busy', 'idle', 'other'])
  expect(list('labs/idle/checkpoints')).toEqual(['saved'])
  expect(list('labs/other/checkpoints')).toEqual(['replaced', 'saved'])
  expect(list('labs/busy/checkpoints')).toEqual(['.deleted', '.staging', 'saved'])
  expect([list('documents'), list('locks')]).toEqual([['thesis'], []])
})

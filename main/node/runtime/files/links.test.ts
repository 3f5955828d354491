import { mkdirSync, mkdtempSync, realpathSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { has } from '../../../../test/support/host.ts'
import { Random } from '../../../kernel/random.ts'
import { FileSystem } from './file-system.ts'
import { DirectoryInode } from './inode.ts'

function outcome(resolve) {
  try {
    return resolve()
  } catch (error) {
    return error.code
  }
}

it.runIf(has('linux'))('follows relative and absolute links as Linux does', () => {
  const random = new Random(1)
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'orrery-links-')))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const files = new FileSystem({ root: new DirectoryInode(), now: () => 0 })
  const names = ['dir', 'dir', 'dir', 'one', 'one', 'two', 'two', 'file', '.', '..']
  const randomPath = () =>
    Array.from({ length: 1 + random.below(3) }, () => random.pick(names)).join('/') + (random.chance(0.1) ? '/' : '')
  const seen = new Set()
  for (let round = 0; round < 40; round++) {
    const top = `${folder}/${round}`
    for (const directory of [top, `${top}/dir`, `${top}/dir/dir`]) {
      mkdirSync(directory)
      files.makeDirectory(directory, { parents: true })
      writeFileSync(`${directory}/file`, '')
      files.write(`${directory}/file`, '')
      for (const name of ['one', 'two']) {
        const target = (random.chance(0.2) ? `${top}/` : '') + randomPath()
        symlinkSync(target, `${directory}/${name}`)
        files.symbolicLink(target, `${directory}/${name}`)
      }
    }
    for (let probe = 0; probe < 50; probe++) {
      const path = `${top}/${randomPath()}`
      const real = outcome(() => statSync(path) && realpathSync.native(path))
      const simulated = outcome(() => files.realPath(path))
      expect(simulated, path).toBe(real)
      seen.add(real.startsWith('/') ? 'found' : real)
    }
  }
  expect([...seen].sort()).toEqual(['ELOOP', 'ENOENT', 'ENOTDIR', 'found'])
})

import { createHash } from 'node:crypto'
import fc from 'fast-check'
import type { MemoryFiles } from '../memory-files.ts'

const path = fc
  .array(fc.constantFrom('a', 'b'), { minLength: 1, maxLength: 2 })
  .map((names) => `/lab/${names.join('/')}`)

/** Random changes under /lab. Those that the file system refuses are skipped. */
export function operations(bytesMax: number): fc.Arbitrary<(files: MemoryFiles) => void> {
  const size = fc.oneof(fc.nat(bytesMax), fc.constantFrom(0, bytesMax / 2, bytesMax))
  return fc.array(fc.tuple(fc.nat(7), path, path, size, size, fc.nat(255))).map((steps) => ({ fs }) => {
    fs.mkdirSync('/lab', { recursive: true })
    for (const [kind, one, other, length, position, byte] of steps) {
      const bytes = Buffer.alloc(length, byte)
      const isFolder = (name: string): boolean => fs.existsSync(name) && fs.statSync(name).isDirectory()
      const kinds = [
        () => fs.mkdirSync(one, { recursive: true }),
        () => fs.writeFileSync(one, bytes),
        () => fs.appendFileSync(one, bytes),
        () => fs.writeSync(fs.openSync(one, 'r+'), bytes, 0, length, position),
        () => fs.truncateSync(one, length),
        () => fs.rmSync(one, { recursive: true }),
        () => fs.chmodSync(one, 0o700 | byte),
        () => other.startsWith(one) || isFolder(other) || fs.renameSync(one, other),
      ]
      try {
        kinds[kind]!()
      } catch (error) {
        if (!(error as NodeJS.ErrnoException).code) throw error
      }
    }
  })
}

export function contentsOf(files: MemoryFiles): string[] {
  const describe = (name: string): string => {
    const stats = files.fs.statSync(name)
    return `${name} ${stats.mode} ${stats.isFile() ? createHash('md5').update(files.fs.readFileSync(name)).digest('hex') : ''}`
  }
  return files.pathsUnder('/lab').map(describe).sort()
}

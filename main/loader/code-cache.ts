import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { isAbsolute, join } from 'node:path'
import { cachedDataVersionTag } from 'node:v8'
import { crc32 } from 'node:zlib'

const checksumBytes = 4
const cacheFileName = /\.[0-9a-f]{1,8}\.v8cache(\.\d+)?$/

/** ORRERY_CACHE, or the platform's cache folder. Undefined turns the cache off. */
export function cacheFolder(env: NodeJS.ProcessEnv, platform: NodeJS.Platform): string | undefined {
  if (env.ORRERY_CACHE) return env.ORRERY_CACHE === 'off' ? undefined : env.ORRERY_CACHE
  const inHome = env.HOME && join(env.HOME, platform === 'darwin' ? 'Library/Caches' : '.cache')
  const base = platform === 'win32' ? env.LOCALAPPDATA : env.XDG_CACHE_HOME || inHome
  return base && isAbsolute(base) ? join(base, 'orrery') : undefined
}

/** V8 bytecode on disk. Every failure counts as a miss, because the source can always be compiled. */
export class CodeCache {
  readonly #folder: string
  readonly #seed: number

  /** `scope` separates uses that run different functions of one source. */
  constructor(folder: string, scope: string) {
    this.#folder = folder
    const { arch, env, version, versions } = process
    this.#seed = crc32([scope, version, versions.v8, arch, env.ELECTRON_RUN_AS_NODE].join())
  }

  /**
   * V8 compares only the source's length, so the key covers its content. It also covers V8's current flags, but not
   * Node's other options: they leave bytecode as it is, and can differ at each launch.
   */
  keyOf(name: string, source: Uint8Array): string {
    return `${name}.${crc32(source, crc32(String(cachedDataVersionTag()), this.#seed)).toString(16)}.v8cache`
  }

  read(key: string): Buffer | undefined {
    try {
      if (!this.#isPrivate()) return undefined
      const file = readFileSync(join(this.#folder, key))
      const data = file.subarray(0, -checksumBytes)
      // V8 does not check for damage, and would crash on it.
      return file.readUInt32LE(data.length) === crc32(data, crc32(key)) ? data : undefined
    } catch {
      return undefined
    }
  }

  write(key: string, serialize: () => Buffer): void {
    try {
      mkdirSync(this.#folder, { recursive: true, mode: 0o700 })
      if (!this.#isPrivate()) return
      const data = serialize()
      const checksum = Buffer.alloc(checksumBytes)
      checksum.writeUInt32LE(crc32(data, crc32(key)))
      const temporary = join(this.#folder, `${key}.${process.pid}`)
      writeFileSync(temporary, Buffer.concat([data, checksum]), { mode: 0o600 })
      renameSync(temporary, join(this.#folder, key))
    } catch {
      // Read-only or full: the next launch compiles again.
    }
  }

  /** Removes the oldest entries beyond `bytesMax`. Other files in the folder stay. */
  prune(bytesMax = 100 * 2 ** 20): void {
    try {
      if (!this.#isPrivate()) return
      const entries = readdirSync(this.#folder)
        .filter((name) => cacheFileName.test(name))
        .map((name) => ({ name, stat: statSync(join(this.#folder, name)) }))
        .sort((a, b) => b.stat.mtimeMs - a.stat.mtimeMs)
      let bytes = 0
      for (const { name, stat } of entries) if ((bytes += stat.size) > bytesMax) rmSync(join(this.#folder, name))
    } catch {
      // Another process is pruning too.
    }
  }

  /** The entries are executed, so no other user may be able to write them. Windows profiles are private by ACL. */
  #isPrivate(): boolean {
    const { uid, mode } = statSync(this.#folder)
    return !process.geteuid || (uid === process.geteuid() && (mode & 0o022) === 0)
  }
}

import { isAscii } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { cachedDataVersionTag } from 'node:v8'
import { Script } from 'node:vm'
import { cacheFolder, CodeCache } from './code-cache.ts'
import { enableSignatureSchemes } from './signature-schemes.ts'

/** Bytecode is saved this long after loading, so that it includes the functions that ran. */
const saveDelayMs = 3_000

interface Exports {
  /** An entry may export this promise to say when its start-up code has run. */
  readonly started?: Promise<unknown>
}

/** How chunks reach what is not in the bundle. */
export interface Externals {
  readonly require: (id: string) => unknown
  readonly import: (id: string) => Promise<unknown>
}

/**
 * Runs an entry chunk with V8's code cache, which Node 20 does not offer for modules. See `plugin.ts` for the format.
 */
export function loadEntry(entry: string, externals: Externals, scope = ''): Exports {
  const folder = cacheFolder(process.env, process.platform)
  const cache = folder === undefined ? undefined : new CodeCache(folder, `${basename(entry)} ${scope}`)
  const modules = new Map<string, { exports: Exports }>()
  const unsaved = new Map<string, { script: Script; flags: number }>()
  let timer: NodeJS.Timeout | undefined
  let starting = false

  function save(): void {
    if (starting || unsaved.size === 0) return
    // V8 stamps bytecode with its current flags. If they have changed, a launch that reads this key would reject it.
    for (const [key, { script, flags }] of unsaved)
      if (flags === cachedDataVersionTag()) cache?.write(key, () => script.createCachedData())
    unsaved.clear()
    cache?.prune()
  }

  function compile(filename: string): Script {
    const source = readFileSync(filename)
    const key = cache?.keyOf(basename(filename), source)
    const cachedData = key ? cache?.read(key) : undefined
    const script = new Script(source.toString(isAscii(source) ? 'latin1' : 'utf8'), { filename, cachedData })
    if (key && (!cachedData || script.cachedDataRejected)) {
      unsaved.set(key, { script, flags: cachedDataVersionTag() })
      clearTimeout(timer)
      timer = setTimeout(save, saveDelayMs).unref()
    }
    return script
  }

  function load(file: string): Exports {
    const loaded = modules.get(file)
    if (loaded) return loaded.exports
    const module = { exports: {} }
    const require = (id: string): unknown => (id[0] === '.' ? load(join(dirname(file), id)) : externals.require(id))
    modules.set(file, module)
    try {
      const run = compile(file).runInThisContext() as (...parameters: unknown[]) => void
      run(module.exports, require, module, file, dirname(file), externals.import)
    } catch (error) {
      modules.delete(file)
      throw error
    }
    return module.exports
  }

  enableSignatureSchemes()
  const exports = load(entry)
  process.once('exit', save)
  starting = exports.started !== undefined
  void exports.started?.then(() => {
    starting = false
    save()
  })
  return exports
}

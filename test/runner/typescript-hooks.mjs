/** Node's module hooks for the project's sources. They strip types, and import `FILE?raw` as text, as Vite does. */
import { hash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const require = createRequire(import.meta.url)
const cacheFolder = fileURLToPath(new URL('../../node_modules/.cache/stripped-sources', import.meta.url))
const stripper = hash('sha1', readFileSync(fileURLToPath(import.meta.url)) + require('rolldown/package.json').version)
/** @type {typeof import('rolldown/utils') | undefined} */
let rolldown

/**
 * In the hooks' thread, Node 22 cannot `require` an ES module.
 *
 * @type {import('node:module').InitializeHook}
 */
export async function initialize() {
  rolldown = await import('rolldown/utils')
}

/**
 * A source names its imports in full, so Node need not search the disk for each of them.
 *
 * @type {import('node:module').ResolveHook}
 */
export function resolve(specifier, context, nextResolve) {
  if (!/^\..*\.ts$/.test(specifier)) return nextResolve(specifier, context)
  return { url: new URL(specifier, context.parentURL).href, format: 'module', shortCircuit: true }
}

/** @type {import('node:module').LoadHook} */
export function load(url, context, nextLoad) {
  if (!/^file:.*(\.ts|\?raw)$/.test(url)) return nextLoad(url, context)
  const path = fileURLToPath(url)
  const source = url.endsWith('?raw')
    ? `export default ${JSON.stringify(readFileSync(path, 'utf8'))}`
    : withPromptImports(cachedCode(path), basename(path))
  return { format: 'module', source, shortCircuit: true }
}

/**
 * Every worker loads the same sources. A source has one entry, which ends with the digests of what made it, so neither a
 * stale entry nor one that is still being written counts.
 *
 * @type {(path: string) => string}
 */
function cachedCode(path) {
  const entry = join(cacheFolder, hash('sha1', path))
  const stamp = `\n// ${stripper} ${hash('sha1', readFileSync(path))}`
  const cached = existsSync(entry) ? readFileSync(entry, 'utf8') : ''
  if (cached.endsWith(stamp)) return cached
  const code = stripTypes(path).code + stamp
  mkdirSync(cacheFolder, { recursive: true })
  writeFileSync(entry, code)
  return code
}

/** @type {(path: string, sourcemap?: boolean) => import('rolldown/utils').TransformResult} */
export function stripTypes(path, sourcemap = false) {
  const options = { sourcemap, tsconfig: false, typescript: { onlyRemoveTypeImports: true } }
  const result = (rolldown ??= require('rolldown/utils')).transformSync(path, readFileSync(path, 'utf8'), options)
  if (result.errors.length > 0) throw new SyntaxError(result.errors.map(({ message }) => message).join('\n'))
  return result
}

/**
 * With hooks, `import()` asks their thread even for a loaded module, while the virtual clock runs on. The bundle answers
 * in the same turn of the event loop. So each module enters itself in a table, which `__load` reads first. That name is
 * as long as `import`, so columns stay.
 *
 * @type {(code: string, fileName: string) => string}
 */
const withPromptImports = (code, fileName) => `${code.replace(/\bimport(?=\("\.[^"]*\.ts"\))/g, '__load')}
import * as __self from ${JSON.stringify(`./${fileName}`)};
(globalThis.__sources ??= new Map()).set(import.meta.url, __self);
async function __load(path) { return globalThis.__sources?.get(new URL(path, import.meta.url).href) ?? import(path) }
`

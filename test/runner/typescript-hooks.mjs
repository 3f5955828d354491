/** Node's module hooks for the project's sources. They strip types, and import `FILE?raw` as text, as Vite does. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename } from 'node:path'
import { fileURLToPath } from 'node:url'

const require = createRequire(import.meta.url)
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
    : withPromptImports(stripTypes(path).code, basename(path))
  return { format: 'module', source, shortCircuit: true }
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

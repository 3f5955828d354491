/** Prepares the source of a program's modules, for `require` and for `import`. */
// The package's entry for `import` would take a WebAssembly memory.
import lexer from '../../../../node_modules/cjs-module-lexer/lexer.js'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { Imports } from './engine.ts'
import { withFileErrors } from './file-calls.ts'
import { noteUnsupported } from './limits.ts'
import { Resolver, type Kind } from './resolution.ts'
import { Code, nodeError } from './values.ts'

export const commonJsHead = '(function (exports, require, module, __filename, __dirname) {'

const refusedFiles = [
  [/\.node$/, 'native add-on loader'],
  [/\.[cm]?ts$/, 'TypeScript support'],
  [/\.wasm$/, 'WebAssembly'],
] as const

/** Whether a source without a declared type is an ES module, which Node tells by its syntax. */
export function hasModuleSyntax(source: string): boolean {
  if (!/(?:^|[;}])[ \t]*(?:import|export)[\s{*'"]|import\.meta/m.test(source)) return false
  try {
    lexer.parse(source)
    return false
  } catch (error) {
    return (error as { code?: string }).code === 'ERR_LEXER_ESM_SYNTAX'
  }
}

/** The addition shares the first line, so that line numbers stay. */
const withMeta = (source: string, file: string): string =>
  source.includes('import.meta') ? `${sandboxed('describe', file)}(import.meta);${source}` : source

/** A call of the loader in `lib/module.cjs`. */
const sandboxed = (name: string, file: string): string =>
  `globalThis[Symbol.for('module')].${name}(${JSON.stringify(file)})`

/** An ES module that exports what `require` gives for a name. */
function facade(name: string, names: Iterable<string>): string {
  const named = [...new Set(names)].filter((each) => each !== 'default').map((each) => JSON.stringify(each))
  const lines = named.map((each, at) => `const _${at} = all?.[${each}]; export { _${at} as ${each} }`)
  return [`const all = ${sandboxed('load', name)}`, 'export default all', ...lines].join('\n')
}

export function moduleLoader(context: ProcessContext) {
  const searched = (context.env.get('NODE_PATH') ?? '').split(':').filter(Boolean)
  const resolver = new Resolver(
    context.files,
    searched.map((folder) => context.path(folder)),
  )
  /** Code without a file, such as that of `-e`, looks from the working directory. */
  const resolve = (specifier: string, from: string, kind: Kind): string | undefined =>
    resolver.resolve(specifier, from.startsWith('/') ? from : context.path('[eval]'), kind)
  const read = (file: string): string => {
    if (context.causes && file.includes('/node_modules/')) context.causes.run.hasLoadedPackage = true
    const feature = refusedFiles.find(([pattern]) => pattern.test(file))?.[1]
    if (feature) {
      noteUnsupported(context, feature)
      throw nodeError(`Cannot load ${file}: Node's ${feature} is not simulated`, { code: 'ERR_NOT_SIMULATED' })
    }
    return withFileErrors('open', file, () => context.files.readText(file)).replace(/^\uFEFF?(?:#!.*)?/, '')
  }
  const isModule = (file: string, source: string): boolean => {
    if (/\.(?:[cm]js|json)$/.test(file)) return file.endsWith('.mjs')
    const type = resolver.packageOf(file)?.manifest.type
    return type === 'module' || (type !== 'commonjs' && hasModuleSyntax(source))
  }
  /** The names that Node finds in a CommonJS file without running it. */
  const namesIn = (file: string, seen = new Set<string>()): string[] => {
    if (seen.has(file) || !/^\/.*(?<!\.json|\.node)$/.test(file)) return []
    seen.add(file)
    try {
      const { exports, reexports } = lexer.parse(read(file))
      return [...exports, ...reexports.flatMap((each) => namesIn(resolve(each, file, 'require') ?? '', seen))]
    } catch {
      // Running the file reports what is wrong with it.
      return []
    }
  }
  const imports: Imports = {
    resolve: (specifier, from) => resolve(specifier, from, 'import')!,
    source: (name, exportsOf) => {
      if (name.startsWith('node:')) return facade(name, exportsOf(name))
      const source = read(name)
      return isModule(name, source) ? withMeta(source, name) : facade(name, namesIn(name))
    },
  }
  const calls = {
    resolveModule: resolve,
    isModule: (file: string) => isModule(file, read(file)),
    /** Evaluates to the function of a CommonJS file, the text of a JSON file, or `{ namespace }` of an ES module. */
    loadModule: (file: string) => {
      const source = read(file)
      if (file.endsWith('.json')) return source
      if (!isModule(file, source)) return new Code(`${commonJsHead}${source}\n})`, file)
      return new Code(`export * as namespace from ${JSON.stringify(urlOf(file))}`, 'node:internal/require', 'module')
    },
    /** Evaluates the source of `-e` or of standard input. */
    evaluate: (source: string, name: string) =>
      hasModuleSyntax(source) ? new Code(withMeta(source, context.path(name)), name, 'module') : new Code(source, name),
  }
  return { imports, calls }
}

const urlOf = (file: string): string => `file://${file.replace(/[%?#]/g, encodeURIComponent)}`

import type { Plugin } from 'vite'
import { withPlainExports } from './plain-exports.ts'

const externals = '{ require, import: (id) => import(id) }'
const esmHeader = `const require = process.getBuiltinModule('node:module').createRequire(import.meta.url)\n`

const load = (name: string, rest = externals): string =>
  `require('./chunks/loader.cjs').loadEntry(require.resolve('./chunks/${name}.cjs'), ${rest})`

/** The files that Node and Electron start. A `.cjs` entry starts sooner, because it skips Node's ES module loader. */
const entries: Readonly<Record<string, string>> = {
  'index.js': `import * as electron from 'electron'
${esmHeader}${load('index', `{ require: (id) => (id === 'electron' ? electron : require(id)), import: (id) => import(id) }`)}`,
  'library.js': `${esmHeader}export const { startLab, rehearse } = ${load('library')}`,
  'orrery.js': `${esmHeader}require('./orrery.cjs')`,
  'orrery.cjs': `const [, , command, verb] = process.argv
${load('orrery', `${externals}, command === 'kubectl' ? command + verb : command`)}`,
  'exercise-maker.cjs': load('exercise-maker'),
  'file-reader.cjs': load('file-reader'),
  'rehearsal.cjs': load('rehearsal'),
  'rehearsal-process.cjs': load('rehearsal-process'),
  'worker.js': `${esmHeader}require('./worker.cjs')`,
  'worker.cjs': load('worker'),
}

/** Build step for `loader.ts`: makes each CommonJS chunk one function expression, and writes the entry files. */
export function cachedChunks(): Plugin {
  return {
    name: 'cached-chunks',
    generateBundle(_, bundle) {
      const checked = new Set<string>()
      const checkCycles = (name: string, path: readonly string[]): void => {
        if (path.includes(name)) this.error(`chunks import each other: ${[...path, name].join(' -> ')}`)
        const chunk = bundle[name]
        if (checked.has(name) || chunk?.type !== 'chunk') return
        for (const next of chunk.imports) checkCycles(next, [...path, name])
        checked.add(name)
      }
      for (const name of Object.keys(bundle)) checkCycles(name, [])
      for (const chunk of Object.values(bundle)) {
        if (chunk.type !== 'chunk' || chunk.fileName === 'chunks/loader.cjs') continue
        let code = withPlainExports(chunk.code)
        // A script restored from the cache cannot use import().
        const imported = chunk.moduleIds.flatMap((id) => this.getModuleInfo(id)?.dynamicallyImportedIds ?? [])
        for (const id of new Set(imported)) code = code.replaceAll(`import(${JSON.stringify(id)})`, '__$&')
        chunk.code = `(function (exports, require, module, __filename, __dirname, __import) {'use strict';${code}\n})`
      }
      for (const [fileName, source] of Object.entries(entries)) this.emitFile({ type: 'asset', fileName, source })
    },
  }
}

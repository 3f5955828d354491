import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { noteMissingModule } from './limits.ts'

/**
 * Loads the source of ES module imports, wrapping CommonJS files and Node's built-in modules. `exported` lists the
 * exports of each built-in module.
 */
export function moduleLoader(
  context: ProcessContext,
  exported: () => Readonly<Record<string, readonly string[]>>,
): (name: string) => string {
  const { files } = context
  return (name) => {
    const own = name.replace(/^node:/, '')
    const names = exported()[own]
    if (names)
      return `${wrapper(own)}${names
        .filter((each) => /^[A-Za-z_$][\w$]*$/.test(each) && each !== 'default')
        .map((each) => `export const ${each} = all[${JSON.stringify(each)}]\n`)
        .join('')}`
    const found = [name, `${name}.js`, `${name}.mjs`, `${name}/index.js`].find(
      (each) => files.find(`/${each.replace(/^\//, '')}`)?.kind === 'file',
    )
    if (found === undefined) {
      noteMissingModule(context, name)
      throw new Error(`Cannot find package '${name}'`)
    }
    const source = files.readText(`/${found.replace(/^\//, '')}`)
    if (found.endsWith('.json')) return `export default ${source}`
    return found.endsWith('.cjs') || (/\bmodule\.exports\b/.test(source) && !/^\s*export\s/m.test(source))
      ? wrapper(found)
      : source
  }
}

const wrapper = (id: string): string =>
  `const all = globalThis[Symbol.for('require')](${JSON.stringify(id)})\nexport default all\n`

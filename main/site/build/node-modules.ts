import { existsSync } from 'node:fs'
import { builtinModules } from 'node:module'
import { basename, join, relative } from 'node:path'
import { normalizePath, type Plugin } from 'vite'
import { replacements } from './replacements.ts'

const prefix = '\0site-node:'
/** These names without `node:` are packages from npm. */
const packages = ['buffer', 'events']
const builtIn = new RegExp(`^(node:.*|${builtinModules.filter((name) => !packages.includes(name)).join('|')})$`)
const replaced = new RegExp(
  `/(${Object.keys(replacements)
    .map((path) => basename(path))
    .join('|')})$`,
)

/** Resolves Node's modules to `main/site/node`. What that does not export throws when it is used. */
export function nodeModules(main: string): Plugin {
  const at = (path: string): string => normalizePath(join(main, path))
  return {
    name: 'node-modules',
    enforce: 'pre',
    resolveId: {
      filter: { id: [builtIn, replaced] },
      handler(source, importer = '') {
        if (builtIn.test(source)) return prefix + source.replace(/^node:/, '')
        const replacement = replacements[normalizePath(relative(main, join(importer, '..', source)))]
        return replacement && at(replacement)
      },
    },
    load: {
      filter: { id: new RegExp(`^${prefix}`) },
      async handler(id) {
        const name = id.slice(prefix.length)
        const file = at(`site/node/${name.replace('/', '-')}.ts`)
        const own = existsSync(file) ? (await this.load({ id: file })).exports.filter((each) => each !== 'default') : []
        const missing = Object.keys(process.getBuiltinModule(`node:${name}`) ?? {}).filter((key) => !own.includes(key))
        const names = [...own, ...missing].join(', ')
        return [
          `import { desktopOnly } from ${JSON.stringify(at('site/node/desktop-only.ts'))}`,
          own.length > 0 ? `import { ${own.join(', ')} } from ${JSON.stringify(file)}` : '',
          ...missing.map((key) => `const ${key} = /* @__PURE__ */ desktopOnly('${name}.${key}')`),
          `export { ${names} }`,
          `export default { ${names} }`,
        ].join('\n')
      },
    },
  }
}

import type { Plugin } from 'vite'

const largePrograms =
  /^import \{([^}]+)\} from ('\.\/(?:(?:databases|editors|kubernetes|languages|network|packages|servers)\/.+|coreutils\/files\/tree\.ts)')$/gm
const anyImport = /^import \{([^}]+)\} from ('.+')$/gm
/** An add-on's imports from its own folder, except for its data. */
const addonPrograms = /^import \{([^}]+)\} from ('\.\/(?!(?:manifest|catalogue)\.ts').+')$/gm
const renderedImport =
  /__now\(Promise\.resolve\(\)\.then\(\(\) => (require\("[^"]+"\)|[\w$]+)\)(?:\.then\(\(n\) => n(\.[\w$]+)\))?\)/g

/** Replaces the functions that an `addon.ts` imports from its programs with ones that load them when called. */
export function deferAddonPrograms(code: string): string {
  return code.replace(addonPrograms, (_, list: string, path: string) =>
    list
      .match(/\w+/g)!
      .map((name) => `const ${name} = (...args) => __now(import(${path})).${name}(...args);`)
      .join(''),
  )
}

/** Build step: the program tables load large programs and node tools at their first run. The load is synchronous, so
 *  the order of events is that of the static imports in the source. */
export function lazyPrograms(): Plugin {
  return {
    name: 'lazy-programs',
    enforce: 'pre',
    transform: {
      filter: { id: /(standard-programs|host-programs|addons[\\/][\w-]+[\\/]addon)\.ts$/ },
      handler: (code, id) =>
        id.endsWith('addon.ts')
          ? deferAddonPrograms(code)
          : code.replace(
              id.endsWith('host-programs.ts') ? anyImport : largePrograms,
              (line, list: string, path: string) => {
                const names = list.match(/\w+/g)!
                // Anything but a table entry, or a factory of one that takes the host, is needed at once.
                const isEntry = (name: string): boolean => code.includes(`, ${name}]`) && !code.includes(` ${name}(`)
                const isFactory = (name: string): boolean =>
                  code.split(` ${name}(`).length === 2 && code.includes(`, ${name}(host)]`)
                if (!names.every((name) => isEntry(name) || isFactory(name))) return line
                const stub = (name: string, load = `__now(import(${path})).${name}`): string =>
                  isEntry(name)
                    ? `const ${name} = (context) => ${load}(context);`
                    : `const ${name} = (host) => { let made; return (context) => (made ??= ${load}(host))(context) };`
                return names.map((name) => stub(name)).join('')
              },
            ),
    },
    renderChunk(code) {
      if (!code.includes('__now(')) return null
      const result = code.replaceAll(renderedImport, '$1$2')
      const left = /__now\(.*/.exec(result)
      return left ? this.error(`cannot load synchronously: ${left[0]}`) : result
    },
  }
}

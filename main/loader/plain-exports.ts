const constantDeclaration = /^(?:const |class |(?:async )?function\*? |var (?=[\w$]+ = class\b))([\w$]+)/gm
const exportGetter =
  /^Object\.defineProperty\(exports, "([\w$]+)", \{\s+enumerable: true,\s+get: function\(\) \{\s+return ([\w$]+);\s+\}\s+\}\);$/gm

/**
 * Exports a chunk's constants, functions and classes as plain properties. The bundler writes a getter for each, which
 * makes V8 keep the exports in a dictionary: every call into the chunk is then a lookup and two calls, and is never
 * inlined. A variable keeps its getter, because it may change.
 */
export function withPlainExports(code: string): string {
  const constants = new Set(Array.from(code.matchAll(constantDeclaration), ([, name]) => name))
  return code.replace(exportGetter, (getter, key: string, name: string) =>
    constants.has(name) ? `exports.${key} = ${name};` : getter,
  )
}

/** Beginners' mistakes in a CEL expression that the API server has refused. */
import { code, didYouMean } from '../base/advice.ts'

const declared =
  /^(?:object|oldObject|request|params|variables|namespaceObject|authorizer|self|oldSelf|true|false|null)$/
const mixedCaseFunctions = ['startsWith', 'endsWith', 'orValue', 'hasValue', 'lowerAscii', 'upperAscii', 'indexOf']
/** The right side of a comparison, or the argument of a function that takes a string. */
const operand = /(?:[!=]= *|\.(?:contains|startsWith|endsWith|matches)\( *)([A-Za-z@/:^][^\s'"()]*)(?=[\s)]|$)/g

/** Returns a text that can follow a line number, or undefined if the field holds no CEL or has another mistake. */
export function celMistake(field: string, value: unknown): string | undefined {
  if (typeof value !== 'string' || !/(?:[eE]xpression|\.rule)$/.test(field)) return undefined
  const source = value.replace(/'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"/g, "''")
  // A macro such as `all(c, …)` declares its own variables.
  const locals = Array.from(source.matchAll(/(?<=[(,] *)\w+(?= *,)/g), ([name]) => name)
  const isKnown = (word: string): boolean => {
    const [name = ''] = word.split(/\W/)
    return declared.test(name) || locals.includes(name)
  }
  const root = /(?<![\w.?])(?:spec|metadata|status)(?=\.)/.exec(source)?.[0]
  if (root && !isKnown(root))
    return `CEL has no variable ${code(root)}. Write ${code(`${field.endsWith('.rule') ? 'self' : 'object'}.${root}`)}`
  for (const [, typed = ''] of source.matchAll(/\.(\w+)\(/g)) {
    const meant = mixedCaseFunctions.find((name) => name !== typed && name.toLowerCase() === typed.toLowerCase())
    if (meant) return `CEL has no function ${code(typed)}. ${didYouMean(meant)}`
  }
  const bare = Array.from(source.matchAll(operand), ([, word = '']) => word).find(
    // A dotted name is more likely a mistyped variable than a string.
    (word) => !isKnown(word) && !/^\w+\.[\w.?[\]]+$/.test(word) && !/^(?:string|int|bool|double|list|map)$/.test(word),
  )
  return bare && `CEL reads ${code(bare)} as code, because it has no quotes. For a string, write ${code(`'${bare}'`)}`
}

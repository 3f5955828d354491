/** Beginners' mistakes in a CEL expression, at the place where the API server's compiler has refused it. */
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, didYouMean } from '../base/advice.ts'

const firstError = /ERROR: <input>:(\d+):(\d+): (?:undeclared reference to '(\w+)'|Syntax error)/
const topFields = ['spec', 'metadata', 'status']
const mixedCaseFunctions = ['startsWith', 'endsWith', 'orValue', 'hasValue', 'lowerAscii', 'upperAscii', 'indexOf']
/** The right side of a comparison, or the argument of a function that takes a string. */
const operand = /(?<=[!=]= *|\.(?:contains|startsWith|endsWith|matches)\( *)[A-Za-z@/:^][^\s'"()]*(?=[\s)]|$)/g

/** Returns a text that can follow a line number, or undefined if the field holds no CEL or has another mistake. */
export function celMistake(field: string, value: unknown, detail: string): Prose | undefined {
  const [error, lineNumber, column, undeclared = ''] = firstError.exec(detail) ?? []
  if (!error || typeof value !== 'string') return undefined
  if (topFields.includes(undeclared)) {
    const root = field.endsWith('.rule') ? 'self' : 'object'
    return prose`CEL has no variable ${code(undeclared)}. Write ${code(`${root}.${undeclared}`)}`
  }
  const meant = mixedCaseFunctions.find((name) => name.toLowerCase() === undeclared.toLowerCase())
  if (meant && meant !== undeclared) return prose`CEL has no function ${code(undeclared)}. ${didYouMean(meant)}`

  const line = value.split('\n')[Number(lineNumber) - 1] ?? ''
  const at = Number(column) - 1
  const [bare] = [...line.matchAll(operand)].find(({ index, 0: word }) => index <= at && at < index + word.length) ?? []
  // A dotted name is more likely a mistyped variable than a string.
  if (!bare || /^\w+\.[\w.?[\]]*$/.test(bare)) return undefined
  return prose`CEL reads ${code(bare)} as code, because it has no quotes. For a string, write ${code(`'${bare}'`)}`
}

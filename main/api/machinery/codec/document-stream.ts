/** Splits a stream of JSON objects or YAML documents as kubectl does. */
import { DecodeError, parseJson, syntaxOffset } from './json.ts'
import { checkYamlSize } from './yaml-size.ts'
import { parseYaml, yamlDocuments } from './yaml.ts'

/** Yields each value with its range, and throws DecodeError at an invalid one. `limited` refuses YAML that is too large. */
export function* placedDocuments(
  text: string,
  limited: boolean,
): Generator<{ readonly value: unknown; readonly from: number; readonly to: number }> {
  let at = 0
  let count = 0
  let jsonError: unknown
  const start = /\S/g
  for (;;) {
    start.lastIndex = at
    const next = start.exec(text)
    if (!next) return
    if (count === 0 && next[0] !== '{') break
    const end = objectEnd(text, next.index)
    let value: unknown
    try {
      value = parseJsonAt(text.slice(at, end), at)
    } catch (error) {
      // As upstream, the stream counts as JSON after two JSON values. Before that, it may be flow-style YAML.
      if (count > 1) throw error
      jsonError = error
      break
    }
    yield { value, from: at, to: end }
    count++
    at = end
  }
  for (const { text: document, offset } of yamlDocuments(text.slice(at))) {
    let value: unknown
    try {
      if (limited) checkYamlSize(document)
      // Upstream reads by lines, and ends the last one.
      value = parseYaml(document.endsWith('\n') ? document : `${document}\n`, 'last wins', false)
    } catch (error) {
      throw jsonError ?? error
    }
    jsonError = undefined
    yield { value, from: at + offset, to: at + offset + document.length }
  }
}

/** Returns the index after the brace that closes the object at `from`, or the length of the text. */
function objectEnd(text: string, from: number): number {
  let depth = 0
  let quoted = false
  for (let at = from; at < text.length; at++) {
    const character = text[at]
    if (quoted && character === '\\') at++
    else if (character === '"') quoted = !quoted
    else if (!quoted && character === '{') depth++
    else if (!quoted && character === '}' && --depth <= 0) return at + 1
  }
  return text.length
}

function parseJsonAt(text: string, offset: number): unknown {
  try {
    return parseJson(text)
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    // Upstream uses a stream decoder, which reports "unexpected EOF" instead of json.Unmarshal's message.
    if (error.message === 'unexpected end of JSON input') throw new DecodeError('unexpected EOF')
    throw new DecodeError(`json: offset ${offset + syntaxOffset(text)}: ${error.message}`)
  }
}

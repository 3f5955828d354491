import { Transform } from 'node:stream'
import { deserializeMessage, INVALID_REQUEST, PARSE_ERROR } from '@modelcontextprotocol/server'

const messageLengthMax = 1024 * 1024
/** A client writes a request's id before or after its parameters. */
const idAtEdge = /^\{[^{[]*?"id": ?(\d+|"[\w-]*")|"id": ?(\d+|"[\w-]*")[^{}[\]]*\}\s*$/
const edgeLength = 200

/** Passes on valid messages, and answers the others. The SDK drops a malformed line, and exits at an oversized one. */
export function checkedLines(reply: (line: string) => void): Transform {
  const decoder = new TextDecoder()
  let line = ''
  let isTooLong = false
  const edges = (): string => `${line.slice(0, edgeLength)} ${line.slice(-edgeLength)}`
  function refuse(code: number, message: string): undefined {
    const [, first, text = first] = idAtEdge.exec(edges()) ?? []
    const id = text?.startsWith('"') ? text.slice(1, -1) : text && Number(text)
    reply(`${JSON.stringify({ jsonrpc: '2.0', id, error: { code, message } })}\n`)
  }
  function checked(): string | undefined {
    if (isTooLong) return refuse(INVALID_REQUEST, `A message has at most ${messageLengthMax} characters.`)
    try {
      deserializeMessage(line)
      return `${line}\n`
    } catch (error) {
      if (error instanceof SyntaxError) return refuse(PARSE_ERROR, 'The line is not JSON.')
      return refuse(INVALID_REQUEST, 'The line is not a JSON-RPC 2.0 message.')
    }
  }
  return new Transform({
    transform(chunk: Buffer, _, done) {
      for (const [index, part] of decoder.decode(chunk, { stream: true }).split('\n').entries()) {
        if (index > 0) {
          const message = line.trim() && checked()
          if (message) this.push(message)
          line = ''
          isTooLong = false
        }
        line += part
        isTooLong ||= line.length > messageLengthMax
        if (isTooLong) line = edges()
      }
      done()
    },
  })
}

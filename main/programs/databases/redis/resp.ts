import { joinBytes } from '../../../kernel/bytes.ts'

/** A reply in RESP, the Redis wire protocol. Version 2 sends the types of version 3 as strings and flat arrays. */
export type Reply = Simple | Aggregate | number | string | null | readonly Reply[]

interface Simple {
  readonly type: 'status' | 'error' | 'double' | 'verbatim'
  readonly text: string
}

/** In a map and in pairs, keys and values alternate. Version 3 sends each pair as an array. */
interface Aggregate {
  readonly type: 'map' | 'set' | 'push' | 'pairs'
  readonly items: readonly Reply[]
}

export type Protocol = 2 | 3

const encoder = new TextEncoder()
const decoder = new TextDecoder()

export function status(text: string): Reply {
  return { type: 'status', text }
}

export function error(text: string): Reply {
  return { type: 'error', text }
}

export function double(value: number): Reply {
  return { type: 'double', text: String(value) }
}

export function aggregate(type: Aggregate['type'], items: readonly Reply[]): Reply {
  return { type, items }
}

export function pairsOf(items: readonly Reply[]): (readonly [Reply, Reply])[] {
  return items.flatMap((item, at) => (at % 2 === 0 ? [[item, items[at + 1]!] as const] : []))
}

export function isError(reply: Reply): boolean {
  return typeof reply === 'object' && reply !== null && 'type' in reply && reply.type === 'error'
}

export function encodeReply(reply: Reply, protocol: Protocol = 2): Uint8Array {
  const line = (text: string): Uint8Array => encoder.encode(`${text}\r\n`)
  const bulk = (mark: string, text: string): Uint8Array => line(`${mark}${encoder.encode(text).length}\r\n${text}`)
  const list = (mark: string, items: readonly Reply[], count = items.length): Uint8Array =>
    joinBytes([line(`${mark}${count}`), ...items.map((item) => encodeReply(item, protocol))])
  if (reply === null) return line(protocol === 3 ? '_' : '$-1')
  if (typeof reply === 'number') return line(`:${reply}`)
  if (typeof reply === 'string') return bulk('$', reply)
  if (!('type' in reply)) return list('*', reply)
  if ('items' in reply) {
    if (protocol === 2) return list('*', reply.items)
    if (reply.type === 'pairs') return list('*', pairsOf(reply.items))
    if (reply.type === 'map') return list('%', reply.items, reply.items.length / 2)
    return list(reply.type === 'set' ? '~' : '>', reply.items)
  }
  if (reply.type === 'status' || reply.type === 'error') return line((reply.type === 'status' ? '+' : '-') + reply.text)
  if (protocol === 2) return bulk('$', reply.text)
  return reply.type === 'double' ? line(`,${reply.text}`) : bulk('=', `txt:${reply.text}`)
}

export function encodeCommand(words: readonly string[]): Uint8Array {
  return encodeReply(words)
}

const aggregateMarks = { '%': 'map', '~': 'set', '>': 'push' } as const

/** Parses a byte stream into RESP values. For a server, a line that is not a RESP array is an inline command. */
export class RespParser {
  #buffer: Uint8Array = new Uint8Array(0)
  readonly #isServer: boolean

  constructor(side: 'client' | 'server' = 'client') {
    this.#isServer = side === 'server'
  }

  push(bytes: Uint8Array): Reply[] {
    this.#buffer = joinBytes([this.#buffer, bytes])
    const values: Reply[] = []
    for (;;) {
      const parsed = this.#parse(0)
      if (!parsed) return values
      this.#buffer = this.#buffer.subarray(parsed.end)
      values.push(parsed.value)
    }
  }

  #parse(at: number): { readonly value: Reply; readonly end: number } | undefined {
    const lineEnd = this.#buffer.indexOf(10, at)
    if (lineEnd < 0) return undefined
    const line = decoder.decode(this.#buffer.subarray(at, lineEnd)).replace(/\r$/, '')
    const rest = line.slice(1)
    const mark = this.#isServer && at === 0 && line[0] !== '*' ? undefined : line[0]
    switch (mark) {
      case '_':
        return { value: null, end: lineEnd + 1 }
      case ',':
        return { value: { type: 'double', text: rest }, end: lineEnd + 1 }
      case '+':
        return { value: status(rest), end: lineEnd + 1 }
      case '-':
        return { value: error(rest), end: lineEnd + 1 }
      case ':':
        return { value: Number(rest), end: lineEnd + 1 }
      case '=':
      case '$': {
        const length = Number(rest)
        if (length < 0) return { value: null, end: lineEnd + 1 }
        const end = lineEnd + 1 + length + 2
        if (this.#buffer.length < end) return undefined
        const text = decoder.decode(this.#buffer.subarray(lineEnd + 1, lineEnd + 1 + length))
        return { value: mark === '=' ? { type: 'verbatim', text: text.slice('txt:'.length) } : text, end }
      }
      case '%':
      case '~':
      case '>':
      case '*': {
        const count = Number(rest) * (mark === '%' ? 2 : 1)
        const values: Reply[] = []
        let end = lineEnd + 1
        for (let index = 0; index < count; index++) {
          const inner = this.#parse(end)
          if (!inner) return undefined
          values.push(inner.value)
          end = inner.end
        }
        return { value: mark === '*' ? values : aggregate(aggregateMarks[mark], values), end }
      }
      default:
        return { value: line.trim() === '' ? [] : splitWords(line), end: lineEnd + 1 }
    }
  }
}

/** Splits a command line into arguments, handling quotes as redis-cli does. */
export function splitWords(line: string): string[] {
  return (line.match(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\S+/g) ?? []).map((word) => {
    if (word.startsWith('"') && word.endsWith('"') && word.length > 1)
      return word.slice(1, -1).replace(/\\n/g, '\n').replace(/\\(.)/g, '$1')
    if (word.startsWith("'") && word.endsWith("'") && word.length > 1) return word.slice(1, -1)
    return word
  })
}

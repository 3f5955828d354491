import { messagesBySource } from './source-table.ts'

/** For messages that upstream does not have, or whose place there is not listed. */
const ownSource = 'orrery.go:1'
/** No listed message is shorter. */
const keyLength = 6
/** A quote, and in Raft's lines the member's ID. */
const beforeMessage = /^"?(?:(?:raft\.node: )?[\da-f]{12,16} )?/

type Entry = readonly [message: string, source: string]
let index: Map<string, Entry[]> | undefined

function buildIndex(): Map<string, Entry[]> {
  const entries = Object.entries(messagesBySource).map(([source, message]): Entry => [message, source])
  const built = new Map<string, Entry[]>()
  for (const entry of entries.sort(([a], [b]) => b.length - a.length)) {
    const key = entry[0].slice(0, keyLength)
    built.set(key, [...(built.get(key) ?? []), entry])
  }
  return built
}

/** The `file.go:line` that upstream prints with a journal line's text. */
export function sourceOf(text: string): string {
  const start = beforeMessage.exec(text)![0].length
  const candidates = (index ??= buildIndex()).get(text.slice(start, start + keyLength))
  return candidates?.find(([message]) => text.startsWith(message, start))?.[1] ?? ownSource
}

/** A draft's limits as YAML comments, so that they stay with it when it is copied or saved. */
import { markedParts, type Prose } from '../../text/marked-text.ts'
import type { PolicyDraft } from './policies.ts'

/**
 * A sentence quotes the cluster's text. YAML ends a comment at any Unicode line break and rejects control characters,
 * and a shell expands the other three in a here-document.
 */
const unsafe = /[\p{C}\p{Zl}\p{Zp}`$\\]/gu
/** Up to 68 characters that end with a word, which fit the editor, or else one longer word. */
const linePattern = /\S.{0,67}(?= |$)|\S+/g

function comment(sentence: Prose, marker: string): string[] {
  const plain = markedParts(sentence).map(({ text, isCode }) => (isCode ? `"${text}"` : text))
  const lines = plain.join('').replace(unsafe, '?').match(linePattern) ?? []
  return lines.map((line, index) => `# ${index === 0 ? marker : ' '.repeat(marker.length)}${line}\n`)
}

export const draftComments = ({ warning, notes }: PolicyDraft): string =>
  [...comment(warning, ''), ...notes.flatMap((note) => comment(note, '- '))].join('')

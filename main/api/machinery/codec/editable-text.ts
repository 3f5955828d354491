import { byteOrderMark } from '../../../kernel/text-file.ts'

/** For a file, and for a manifest that is typed into the Editor. */
export const editableBytesMax = 3 * 1_048_576
export const editableSizeText = `${editableBytesMax / 1_048_576} MiB`

/** The Editor cannot take a file. The message gives the cause, but not the file's name. */
export class NotEditableError extends Error {}

export interface EditableText {
  /** With LF line endings, and without a byte order mark. */
  readonly text: string
  /** Restores the file's encoding, mark and line endings. Throws NotEditableError if the result is too large. */
  encode(text: string): Uint8Array
}

export function requireEditableSize(size: number): void {
  if (size > editableBytesMax) throw new NotEditableError(`the editor handles files up to ${editableSizeText}`)
}

/** Decodes a file for the Editor. Throws NotEditableError unless it is UTF-8 or UTF-16 text. */
export function editableText(bytes: Uint8Array): EditableText {
  requireEditableSize(bytes.length)
  const encoding = byteOrderMark(bytes) ?? 'utf-8'
  const raw = decoded(bytes, encoding)
  if (raw === undefined || raw.includes('\0')) throw new NotEditableError('not a UTF-8 or UTF-16 text file')
  const mark = raw.startsWith('\ufeff') ? '\ufeff' : ''
  const body = raw.slice(mark.length)
  return {
    text: withLineFeeds(body),
    encode(text) {
      const edited = mark + withEndingsOf(body, text)
      const encoded = encoding === 'utf-8' ? new TextEncoder().encode(edited) : utf16(edited, encoding === 'utf-16le')
      requireEditableSize(encoded.length)
      return encoded
    },
  }
}

/** Throws NotEditableError if saving `text` would overwrite a change since `base`. A missing file counts as empty. */
export function requireUnchanged(existing: EditableText | undefined, base: string, text: string): void {
  if ((existing?.text ?? '') === base || existing?.text === text) return
  throw new NotEditableError(`the file ${existing ? 'changed' : 'was deleted'} during your edit`)
}

/** Returns undefined for bytes that saving would corrupt. */
function decoded(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { ignoreBOM: true, fatal: true }).decode(bytes)
  } catch {
    return undefined
  }
}

const withLineFeeds = (text: string): string => text.replace(/\r\n?/g, '\n')
const linesOf = (text: string): string[] => text.match(/[^\r\n]*(?:\r\n?|\n)|[^\r\n]+/g) ?? []

/** Keeps the ending of each line that `original` has too, since a file may mix them. New lines get its first ending. */
function withEndingsOf(original: string, text: string): string {
  if (!original.includes('\r')) return text
  const newline = /\r\n?|\n/.exec(original)![0]
  const unused = new Map<string, string[]>()
  for (const line of linesOf(original).reverse()) {
    const key = withLineFeeds(line)
    if (unused.has(key)) unused.get(key)!.push(line)
    else unused.set(key, [line])
  }
  const kept = linesOf(text)
    .map((line) => unused.get(line)?.pop() ?? line.replace('\n', newline))
    .join('')
  // A CR before an empty line's LF would read as one line ending.
  return withLineFeeds(kept) === text ? kept : text.replaceAll('\n', newline)
}

function utf16(text: string, isLittleEndian: boolean): Uint8Array {
  const view = new DataView(new ArrayBuffer(2 * text.length))
  for (let index = 0; index < text.length; index++) view.setUint16(2 * index, text.charCodeAt(index), isLittleEndian)
  return new Uint8Array(view.buffer)
}

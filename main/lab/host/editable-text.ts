export interface EditableText {
  /** With LF line endings, and without a byte order mark. */
  readonly text: string
  /** Restores the file's encoding, mark and line endings. */
  encode(text: string): Buffer
}

/** Decodes a file for the Editor. Throws unless it is UTF-8 or UTF-16 text. */
export function editableText(bytes: Buffer): EditableText {
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)] ?? 'utf-8'
  const toBytes = (text: string): Buffer => {
    const encoded = Buffer.from(text, encoding === 'utf-8' ? 'utf8' : 'utf16le')
    return encoding === 'utf-16be' ? encoded.swap16() : encoded
  }
  const raw = new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes)
  // Saving would corrupt a file that does not survive the round trip.
  if (raw.includes('\0') || !toBytes(raw).equals(bytes)) throw new Error('not a UTF-8 or UTF-16 text file')
  const mark = raw.startsWith('\ufeff') ? '\ufeff' : ''
  const newline = /\r\n?|\n/.exec(raw)?.[0] ?? '\n'
  return {
    text: raw.slice(mark.length).replace(/\r\n?/g, '\n'),
    encode: (text) => toBytes(mark + text.replaceAll('\n', newline)),
  }
}

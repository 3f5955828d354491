/** Reads v7, ustar, GNU and PAX archives. Names are returned as stored, so callers must check them. */
import { joinBytes } from '../bytes.ts'
import {
  blockBytes,
  decodeHeader,
  paddingBytes,
  terminatedText,
  type RawHeader,
  type TarEntry,
  type TarHeader,
  type TarType,
} from './header.ts'
import { decodePax } from './pax.ts'

/** 'other' is a device, a pipe or a vendor's extension. */
export type MemberType = TarType | 'other'

/** The messages of Go's archive/tar, which kubectl, Helm and the container runtimes print. */
const messages = {
  'invalid-header': 'archive/tar: invalid tar header',
  'long-header': 'archive/tar: header field too long',
  'truncated-header': 'unexpected EOF',
  'truncated-content': 'unexpected EOF',
} as const

export class TarError extends Error {
  readonly problem: keyof typeof messages
  /** How many bytes of the archive had been read. */
  readonly offset: number
  /** The entry in whose content the archive ends, with the bytes that arrived. Set by `tarMembers`. */
  cutEntry: TarEntry<MemberType> | undefined

  constructor(problem: keyof typeof messages, offset: number) {
    super(messages[problem])
    this.problem = problem
    this.offset = offset
  }
}

const types: Readonly<Record<string, TarType>> = {
  '': 'file',
  0: 'file',
  1: 'hardlink',
  2: 'symlink',
  5: 'directory',
  7: 'file',
}
/** Links, devices, directories and pipes have no content, whatever their size field says. */
const flagWithoutContent = /[1-6]/
/** GNU long name and link target; PAX header for the next entry and for all. */
const extensionFlag = /[LKxg]/
const extensionBytesMax = 2 ** 20
const dateMsMax = 8.64e15

/** Parses an archive that arrives in chunks. It buffers headers only. */
export class TarParser {
  #state: 'header' | 'extension' | 'content' | 'padding' | 'end' = 'header'
  /** The length of the part that `#state` names, and how much of it is still to come. */
  #length = blockBytes
  #missing = blockBytes
  #held: Uint8Array[] = []
  #offset = 0
  #extensionType = ''
  /** What extended headers have said about the next entry. */
  #overrides: Partial<RawHeader> | undefined

  /** How many bytes have been read. */
  get offset(): number {
    return this.#offset
  }

  /** Whether the end-of-archive marker has been read. Anything after it is ignored. */
  get hasEnded(): boolean {
    return this.#state === 'end'
  }

  /** Yields each entry's header, followed by its content as views of `chunk`. Throws TarError. */
  *push(chunk: Uint8Array): Generator<TarHeader<MemberType> | Uint8Array> {
    for (let at = 0; at < chunk.length && this.#state !== 'end';) {
      const part = chunk.subarray(at, at + this.#missing)
      at += part.length
      this.#offset += part.length
      this.#missing -= part.length
      if (this.#state === 'content') yield part
      else if (this.#state !== 'padding') this.#held.push(part)
      if (this.#missing > 0) continue
      if (this.#state === 'header') {
        const header = this.#readHeader(joinBytes(this.#held.splice(0)))
        if (header) yield header
      } else {
        if (this.#state === 'extension') this.#readExtension(joinBytes(this.#held.splice(0)))
        this.#expect('padding', paddingBytes(this.#offset))
      }
    }
  }

  /**
   * Throws TarError if the input stopped inside an entry. The end marker and the last entry's padding may be missing,
   * as in the layers that `umoci insert` writes.
   */
  end(): void {
    if (this.#state === 'end') return
    const isStarted = this.#missing < this.#length
    if (this.#state === 'header' && isStarted) throw new TarError('truncated-header', this.#offset)
    if (this.#state === 'content' || this.#state === 'extension' || isStarted || this.#overrides)
      throw new TarError('truncated-content', this.#offset)
  }

  /** An empty part is skipped, in favour of the next header. */
  #expect(state: 'extension' | 'content' | 'padding', length: number): void {
    this.#state = length > 0 ? state : 'header'
    this.#length = this.#missing = length || blockBytes
  }

  #readHeader(block: Uint8Array): TarHeader<MemberType> | undefined {
    if (block.every((byte) => byte === 0)) {
      this.#state = 'end'
      return undefined
    }
    const raw = decodeHeader(block)
    if (!raw) throw new TarError('invalid-header', this.#offset)
    if (extensionFlag.test(raw.type)) {
      if (raw.size > extensionBytesMax) throw new TarError('long-header', this.#offset)
      this.#extensionType = raw.type
      this.#expect('extension', raw.size)
      return undefined
    }
    const header = memberHeader({ ...raw, ...this.#overrides })
    this.#overrides = undefined
    this.#expect('content', header.size)
    return header
  }

  #readExtension(bytes: Uint8Array): void {
    const type = this.#extensionType
    // Global headers hold comments, such as the commit of a `git archive`.
    if (type === 'g') return
    const fields = type === 'x' ? decodePax(bytes) : { [type === 'L' ? 'name' : 'target']: terminatedText(bytes) }
    if (!fields) throw new TarError('invalid-header', this.#offset)
    this.#overrides = { ...this.#overrides, ...fields }
  }
}

function memberHeader(raw: RawHeader): TarHeader<MemberType> {
  const type = types[raw.type] ?? 'other'
  return {
    ...raw,
    // Old archives mark a directory by its name alone.
    type: type === 'file' && raw.name.endsWith('/') ? 'directory' : type,
    size: flagWithoutContent.test(raw.type) ? 0 : raw.size,
    modifiedMs: Math.abs(raw.modifiedMs) <= dateMsMax ? raw.modifiedMs : 0,
    target: type === 'symlink' || type === 'hardlink' ? raw.target : undefined,
  }
}

export const isHeader = (part: TarHeader<MemberType> | Uint8Array): part is TarHeader<MemberType> => 'name' in part

/** Yields every entry, with its content as a view of `archive`. Throws TarError on reaching a damaged entry. */
export function* tarMembers(archive: Uint8Array): Generator<TarEntry<MemberType>> {
  const parser = new TarParser()
  let header!: TarHeader<MemberType>
  let cutEntry: TarEntry<MemberType> | undefined
  for (const part of parser.push(archive)) {
    if (isHeader(part)) header = part
    const { size, ...attributes } = header
    const bytes = isHeader(part) ? new Uint8Array() : part
    cutEntry = bytes.length < size ? { ...attributes, bytes } : undefined
    if (!cutEntry) yield { ...attributes, bytes }
  }
  if (cutEntry) throw Object.assign(new TarError('truncated-content', parser.offset), { cutEntry })
  parser.end()
}

/** The files, directories and links of an archive. Throws TarError. */
export function readTar(archive: Uint8Array): TarEntry[] {
  return [...tarMembers(archive)].filter((entry): entry is TarEntry => entry.type !== 'other')
}

/** The offset at which further entries can be appended. Throws TarError. */
export function appendOffset(archive: Uint8Array): number {
  const parser = new TarParser()
  Array.from(parser.push(archive))
  parser.end()
  return parser.hasEnded ? parser.offset - blockBytes : parser.offset + paddingBytes(parser.offset)
}

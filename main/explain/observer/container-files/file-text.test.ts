import { expect, test } from 'vitest'
import { fileLimits, type FileText } from '../../../../preload/contract/topics/container-files.ts'
import { fileText } from './file-text.ts'

const shown = (bytes: Uint8Array, size = bytes.length): FileText =>
  fileText(bytes, size, (text) => text.replace('hunter2', '***'))

test.each<[string, Uint8Array, Partial<FileText>]>([
  [
    'UTF-16',
    Buffer.from('\ufeffkey: hunter2\r\n', 'utf16le'),
    { text: 'key: ***\n', encoding: 'utf-16', lineEnd: 'CRLF' },
  ],
  ['big-endian UTF-16', Buffer.from('\ufeffé', 'utf16le').swap16(), { text: 'é', encoding: 'utf-16' }],
  ['a byte order mark', Buffer.from('\ufeff#!/bin/sh'), { text: '#!/bin/sh', encoding: 'utf-8-bom' }],
  ['UTF-16 and no mark', Buffer.from('key: hunter2 €', 'utf16le'), { text: 'key: *** €', encoding: 'utf-16' }],
  ['big-endian UTF-16 and no mark', Buffer.from('café', 'utf16le').swap16(), { text: 'café', encoding: 'utf-16' }],
  [
    'Windows-1252',
    Buffer.from('\x805 \x93café\x94 \x9f é', 'latin1'),
    { text: '€5 “café” Ÿ é', encoding: 'windows-1252' },
  ],
  ['one stray byte', Buffer.from([...Buffer.from('ü '), 0xfc, 10]), { text: 'ü ü\n', encoding: 'windows-1252' }],
  ['a replacement character', Buffer.from('\ufffd'), { text: '\ufffd', encoding: undefined }],
  ['lines that end in CR', Buffer.from('a\rb\r'), { text: 'a\nb\n', lineEnd: 'CR' }],
  ['control characters', Buffer.from('\x1b[1m\ta\rb\u202e'), { text: '␛[1m\ta␍b\ufffd', lineEnd: undefined }],
  ['as many lines as are shown', Buffer.from('a\n'.repeat(fileLimits.lines)), { isCut: false }],
  ['one more', Buffer.from('a\n'.repeat(fileLimits.lines + 1)), { isCut: true }],
])('a file with %s', (_, bytes, expected) => expect(shown(bytes)).toMatchObject(expected))

test('a binary file has no text', () => expect(shown(Buffer.from('\x7fELF\0')).text).toBeUndefined())

test('a cut inside a character is no fault of the encoding', () => {
  expect(shown(Buffer.from('aé').subarray(0, 2), 3)).toMatchObject({ text: 'a', isCut: true, encoding: undefined })
})

import { readFileSync } from 'node:fs'
import { decodeText } from '../../kernel/text-file.ts'

/** Reads a host file that a person may have saved, in UTF-8 or UTF-16. */
export function readTextFile(path: string): string {
  return decodeText(readFileSync(path))
}

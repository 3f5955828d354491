import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'

/** It holds one number, which whoever takes up an issue advances. */
export const rotationFile = 'test/rotation.txt'

export const shareCount = 48

/** @type {() => number} */
export function readTurn() {
  const text = readFileSync(new URL(`../../${rotationFile}`, import.meta.url), 'utf8').trim()
  if (!/^\d+$/.test(text)) throw new Error(`${rotationFile} must hold one whole number`)
  return Number(text)
}

/**
 * The share of a slow file or a lesson, from 0. Only its own path decides, so a new file moves no other.
 *
 * @type {(path: string) => number}
 */
export const shareOf = (path) => createHash('sha256').update(path).digest().readUInt32BE() % shareCount

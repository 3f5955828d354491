import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** @type {(root: string, pattern: RegExp) => string[]} Relative to `root`, and with forward slashes. */
const codeFiles = (root, pattern) =>
  ['main', 'preload', 'renderer', 'test'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((path) => pattern.test(path))
      .map((path) => `${folder}/${path.replaceAll('\\', '/')}`),
  )

/** @type {(root: string) => string[]} */
export const testFiles = (root) => codeFiles(root, /\.test\.ts$/)

/** @type {(root: string) => Map<string, string>} The text of every source and test, by its path. */
export const readSources = (root) =>
  new Map(codeFiles(root, /\.(ts|vue|mjs)$/).map((file) => [file, readFileSync(join(root, file), 'utf8')]))

/** @type {(file: string) => boolean} */
export const isSlow = (file) => file.endsWith('.slow.test.ts')

/** @type {(root: string, file: string) => boolean} */
export const mocksModules = (root, file) =>
  /\bvi\.(mock|doMock|resetModules)\(/.test(readFileSync(join(root, file), 'utf8'))

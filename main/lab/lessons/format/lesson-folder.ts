import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path'
import * as v from 'valibot'
import { caseHint, otherCase } from '../../../kernel/letter-case.ts'
import { decodeTextStrictly } from '../../../kernel/text-file.ts'
import { LabUsageError } from '../../errors/usage-error.ts'

const mebibyte = 2 ** 20
export const fileMiBMax = 1
export const totalMiBMax = 8
/** A lesson with more is refused. */
const assetsMax = 1_000

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder)
  } catch {
    return []
  }
}

function missingHint(path: string): string {
  const folder = dirname(path)
  return existsSync(folder) || folder === path ? caseHint(basename(path), namesIn(folder)) : missingHint(folder)
}

/** The path as the disk spells it. An accented letter may be composed in a name and decomposed on disk, or the reverse. */
export function asOnDisk(path: string): string {
  if (existsSync(path) || dirname(path) === path) return path
  const [folder, name] = [asOnDisk(dirname(path)), basename(path)]
  return join(folder, namesIn(folder).find((each) => each.normalize() === name.normalize()) ?? name)
}

/** Whether the folder has the file in any letter case. If the case is wrong, reading the file says so. */
export function hasFile(folder: string, name: string): boolean {
  return existsSync(join(folder, name)) || otherCase(name, namesIn(folder)) !== undefined
}

/** Reads a lesson's files, and none outside its folder. Errors name the index file and the field. */
export class LessonFolder {
  readonly #path: string
  readonly #index: string
  #bytesRead = 0

  constructor(path: string, index: string = 'index.json') {
    this.#index = index
    this.#path = path
  }

  error(field: string, message: string): LabUsageError {
    return new LabUsageError([join(this.#path, this.#index), field, message].filter(Boolean).join(': '))
  }

  inField<T>(field: string, work: () => T): T {
    try {
      return work()
    } catch (error) {
      throw this.error(field, (error as Error).message)
    }
  }

  bytes(name: string, field: string): Buffer {
    return this.inField(field, () => {
      const path = this.resolve(name)
      const stats = statSync(path)
      if (!stats.isFile()) throw new Error(`"${name}" is not a file`)
      if (stats.size > fileMiBMax * mebibyte) throw new Error(`"${name}" is larger than ${fileMiBMax} MiB`)
      this.#bytesRead += stats.size
      if (this.#bytesRead > totalMiBMax * mebibyte) throw new Error(`the lesson is larger than ${totalMiBMax} MiB`)
      return readFileSync(path)
    })
  }

  text(name: string, field: string): string {
    const bytes = this.bytes(name, field)
    try {
      // In Markdown, `#` starts a heading.
      return decodeTextStrictly(bytes, { lenientComments: /\.sh$/i.test(name) }).replace(/\r\n?/g, '\n')
    } catch (error) {
      throw this.error(field, `${name === this.#index ? '' : `"${name}": `}${(error as Error).message}`)
    }
  }

  /** Reads and validates the index file. */
  json<T extends v.GenericSchema>(schema: T): v.InferOutput<T> {
    const text = this.text(this.#index, '')
    const json = this.inField('invalid JSON', (): unknown => JSON.parse(text))
    const result = v.safeParse(schema, json, { abortEarly: true, message: 'must be an object' })
    if (result.success) return result.output
    const [issue] = result.issues
    const field = v.getDotPath(issue)?.replace(/\.(\d+)/g, '[$1]') ?? ''
    throw this.error(field, issue.input === undefined ? 'is required' : issue.message)
  }

  /** The files below `assets`, relative to it. */
  assetNames(): string[] {
    let entries = 0
    const walk = (prefix: string): string[] =>
      readdirSync(this.resolve(`assets/${prefix}`), { withFileTypes: true }).flatMap((entry) => {
        if (++entries > assetsMax) throw new Error(`"assets" has more than ${assetsMax} entries`)
        return entry.isDirectory() ? walk(`${prefix}${entry.name}/`) : [prefix + entry.name]
      })
    return existsSync(join(this.#path, 'assets')) ? this.inField('details.assets', () => walk('')) : []
  }

  /** The real path of a name. Throws if it is missing or outside the folder. */
  resolve(name: string): string {
    const spelled = asOnDisk(join(this.#path, name))
    if (!existsSync(spelled)) throw new Error(`"${name}" does not exist${missingHint(spelled)}`)
    const path = realpathSync(spelled)
    const inside = relative(realpathSync(this.#path), path)
    if (inside.split(sep)[0] === '..' || isAbsolute(inside)) throw new Error(`"${name}" is outside the lesson's folder`)
    return path
  }
}

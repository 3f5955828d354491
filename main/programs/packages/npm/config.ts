/** npm's settings: the command line, then `npm_config_*` variables, then the project's and the user's .npmrc. */
import { absolutePath, directoryName, joinPath } from '../../../node/runtime/files/path.ts'
import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { refusal } from '../../lib/option-scan.ts'
import { matchOption, type OptionName } from '../../lib/option-table.ts'
import { npmOptions } from './options.ts'

/** The npm that the official image has, from each major version of Node on. */
const bundledVersions = [
  [24, '11.6.2'],
  [22, '10.9.4'],
  [18, '10.8.2'],
  [15, '8.19.4'],
  [0, '6.14.18'],
] as const
/** Separates the values of a setting that is given more than once, as in npm's variables. */
const separator = '\n\n'

export class Config {
  readonly context: ProcessContext
  readonly operands: string[] = []
  /** The settings of the command line. */
  readonly given = new Map<string, string>()
  readonly unknown: string[] = []
  /** The project's folder. */
  readonly prefix: string
  readonly nodeVersion: string
  readonly npmVersion: string
  readonly userFile: string
  readonly #values: ReadonlyMap<string, string>

  constructor(context: ProcessContext) {
    const { files, env, cwd } = context
    this.context = context
    this.nodeVersion = (context.settings as { readonly node?: string } | undefined)?.node ?? '24.11.1'
    this.npmVersion = bundledVersions.find(([major]) => (parseInt(this.nodeVersion) || 24) >= major)![1]
    this.#parse(context.argv.slice(1))
    const isProject = (folder: string): boolean =>
      ['package.json', 'node_modules'].some((name) => files.exists(joinPath(folder, name)))
    this.prefix = absolutePath(cwd, this.given.get('prefix') ?? foldersUpFrom(cwd).find(isProject) ?? '.')
    this.userFile = joinPath(env.get('HOME') ?? '/', '.npmrc')
    const fromFiles = [this.userFile, joinPath(this.prefix, '.npmrc')].flatMap((path) => {
      const text = ifReadable(() => (files.exists(path) ? files.readText(path) : '')) ?? ''
      return [...text.matchAll(/^[ \t]*([^\s;#=[]+)(?:\[\])?[ \t]*=[ \t]*["']?([^\r\n"']*)/gm)].map(
        ([, key, value]) => [key!, value!.replace(/\s[;#].*/, '').trim()] as const,
      )
    })
    const fromEnv = [...env]
      .filter(([name, value]) => /^npm_config_/i.test(name) && value !== '')
      .map(([name, value]) => [name.slice(11).toLowerCase().replaceAll('_', '-'), value] as const)
    this.#values = new Map([...fromFiles, ...fromEnv, ...this.given])
  }

  get(key: string): string | undefined {
    return this.#values.get(key)?.split(separator).at(-1)
  }

  isOn(key: string, byDefault = false): boolean {
    return (this.get(key) ?? String(byDefault)) !== 'false'
  }

  get isGlobal(): boolean {
    return this.isOn('global') || this.get('location') === 'global'
  }

  /** npm 6 neither installs nor checks peer dependencies. */
  get installsPeers(): boolean {
    return !this.isOn('legacy-peer-deps') && parseInt(this.npmVersion) > 6
  }

  /** The types of dependency that are not installed. */
  get omitted(): ReadonlySet<string> {
    const list = (key: string): string[] => this.#values.get(key)?.split(separator) ?? []
    const isProduction = this.context.env.get('NODE_ENV') === 'production'
    const omitted = new Set(this.#values.has('omit') ? list('omit') : isProduction ? ['dev'] : [])
    if (/^prod/.test(this.get('only') ?? '') || this.isOn('production')) omitted.add('dev')
    if (this.get('production') === 'false' || this.isOn('dev') || /^dev/.test(this.get('also') ?? ''))
      omitted.delete('dev')
    if (!this.isOn('optional', true)) omitted.add('optional')
    for (const type of list('include')) omitted.delete(type)
    return omitted
  }

  async print(text: string, to: 'stdout' | 'stderr' = 'stdout'): Promise<void> {
    if (this.get('loglevel') !== 'silent') await this.context[to].write(`${text}\n`)
  }

  async warn(text: string): Promise<void> {
    if (this.get('loglevel') !== 'error') await this.print(`npm warn ${text}`, 'stderr')
  }

  /** Unlike getopt, npm takes any name, and a switch may have the value true or false. */
  #parse(words: string[]): void {
    const find = (name: string): OptionName | undefined =>
      [name, `-${name}`].map((each) => matchOption(npmOptions, each)).find(({ length }) => length === 1)?.[0]
    for (let word; (word = words.shift()) !== undefined;) {
      if (word === '--') this.operands.push(...words.splice(0))
      else if (!/^-./.test(word)) this.operands.push(word)
      else {
        const [written = '', attached] = word.split(/=(.*)/s)
        const name = written.replace(/^--no-/, '--')
        const option = find(name)
        const letters = [...name.slice(1)].map((letter) => `-${letter}`)
        if (!option && letters.length > 1 && letters.every((letter) => letter !== '--' && find(letter))) {
          words.unshift(...letters)
          continue
        }
        const takesNext = name === written && (option?.values === 1 || /^(?:true|false)$/.test(words[0] ?? ''))
        const value = attached ?? (takesNext ? words.shift() : undefined) ?? String(name === written)
        if (option?.class === 'notSimulated' && value !== 'false') throw refusal(this.context, option.names[0]!)
        const key = option?.key ?? name.replace(/^-+/, '')
        if (!option) this.unknown.push(key)
        const earlier = /^(?:omit|include)$/.test(key) ? this.given.get(key) : undefined
        if (key === 'silent') this.given.set('loglevel', 'silent')
        else this.given.set(key, earlier === undefined ? value : earlier + separator + value)
      }
    }
  }
}

export function foldersUpFrom(folder: string): string[] {
  return folder === '/' ? ['/'] : [folder, ...foldersUpFrom(directoryName(folder))]
}

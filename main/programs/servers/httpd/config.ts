import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { FileError } from '../../../node/file-error.ts'
import { absolutePath, directoryName, joinPath } from '../../../node/runtime/files/path.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { portNumber, splitHostPort } from '../../network/bind.ts'
import { matchGlob } from '../../shell/expansion/glob.ts'
import { directiveNames } from './directives.ts'
import { isUnder, openSection, serverSection, type Covers, type Section, type Unsimulated } from './sections.ts'
import { coverageOf, ignoredSections, withoutEffect } from './support.ts'

export const manual = 'servers.md#apache-httpd'

/** An invalid configuration. The message is what httpd prints. */
export class ConfigError extends Error {}

export interface Configuration {
  readonly listeners: { readonly host: string; readonly port: number }[]
  readonly sections: Section[]
  readonly types: Map<string, string>
  readonly formats: Map<string, string>
  readonly accessLogs: { readonly path: string; readonly format: string }[]
  readonly modules: Set<string>
  serverRoot: string
  root: string
  errorLog: string
  pidFile: string
  name?: string
  tokens: string
}

/** The modules that the image's own file loads, which count as loaded unless a file loads its own MPM. */
const usualModules =
  'access_compat alias auth_basic authn_core authn_file authz_core authz_groupfile authz_host authz_user autoindex dir env filter headers log_config mime mpm_event unixd'
/** A configuration with more files, or deeper sections than `depthMax`, is refused. */
const includesMax = 100
const depthMax = 100
export const formatField = /%[<>]?(?:\{([^}]*)\})?(.)/g

let known: ReadonlySet<string> | undefined

interface Source {
  readonly path: string
  readonly text: string
}

interface Scope {
  readonly section: Section
  /** Set inside a section that is not simulated. Call it for a directive that makes a difference there. */
  readonly refuse?: () => void
}

/** Reads httpd.conf between the directives of `-C` and `-c`. Throws ConfigError or NotSimulatedError. */
export function readConfiguration(
  context: ProcessContext,
  given: {
    serverRoot: string
    file: string
    before: readonly string[]
    after: readonly string[]
    defines: readonly string[]
  },
): Configuration {
  const path = absolutePath(given.serverRoot, given.file)
  const reader = new ConfigReader(context, given.serverRoot, given.defines)
  const main = reader.open(path, 'httpd: ')
  reader.read({ path: '-c/-C directives', text: given.before.join('\n') })
  reader.read(main)
  reader.read({ path: '-c/-C directives', text: given.after.join('\n') })
  return reader.configuration
}

class ConfigReader {
  readonly configuration: Configuration
  readonly #context: ProcessContext
  readonly #defines: Map<string, string | undefined>
  readonly #noted = new Set<string>()
  /** The paths of `ProxyPass PATH !`. */
  readonly #notProxied: string[] = []
  #includes = 0

  constructor(context: ProcessContext, serverRoot: string, defines: readonly string[]) {
    this.#context = context
    this.#defines = new Map(defines.map((name) => [name, undefined]))
    this.configuration = {
      listeners: [],
      sections: [serverSection()],
      types: new Map(),
      formats: new Map(),
      accessLogs: [],
      modules: new Set(),
      serverRoot,
      root: `${serverRoot}/htdocs`,
      errorLog: `${serverRoot}/logs/error_log`,
      pidFile: `${serverRoot}/logs/httpd.pid`,
      tokens: 'full',
    }
  }

  open(path: string, errorPrefix: string): Source {
    try {
      return { path, text: this.#context.files.readText(path) }
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      throw new ConfigError(`${errorPrefix}Could not open configuration file ${path}: ${error.message}`)
    }
  }

  read({ path, text }: Source, outer: Scope = { section: this.configuration.sections[0]! }): void {
    /** The open sections. One without `scope` is skipped. */
    const open: { name: string; line: number; scope: Scope | undefined }[] = []
    const lines = text.split(/\r?\n/)
    for (let at = 0; at < lines.length; at++) {
      let line = lines[at]!.trim()
      while (line.endsWith('\\') && at + 1 < lines.length) line = line.slice(0, -1) + lines[++at]!.trim()
      if (line === '' || line.startsWith('#')) continue
      const where = `Syntax error on line ${at + 1} of ${path}`
      const [name = '', ...words] = this.#wordsOf(line.startsWith('<') ? line.replace(/>$/, '') : line)
      const scope = open.length > 0 ? open.at(-1)!.scope : outer
      if (name.startsWith('</')) {
        const closed = open.pop()?.name.slice(1)
        if (closed?.toLowerCase() === name.slice(2).toLowerCase()) continue
        const problem = closed
          ? `Expected </${closed}> but saw ${name}>`
          : `${name}> without matching <${name.slice(2)}> section`
        throw new ConfigError(`httpd: ${where}: ${problem}`)
      }
      const key = name.toLowerCase()
      known ??= new Set(directiveNames.toLowerCase().split(/\s+/))
      if (scope && !known.has(key))
        throw new ConfigError(
          `AH00526: ${where}:\nInvalid command '${name}', perhaps misspelled or defined by a module not included in the server configuration`,
        )
      const origin = { feature: `${name}${name.startsWith('<') ? '>' : ''} directive`, place: `${path}:${at + 1}` }
      if (open.length > depthMax)
        throw new NotSimulatedError(`an httpd section more than ${depthMax} levels deep`, 'it is refused', { manual })
      if (name.startsWith('<'))
        open.push({ name, line: at + 1, scope: scope && this.#enter(key, words, scope, origin) })
      else if (!scope || withoutEffect.test(key)) continue
      else if (/^include(?:optional)?$/.test(key)) this.#include(words[0] ?? '', name.length > 7, scope, where)
      else if (scope.refuse && !/^(?:define|listen|loadmodule|logformat|pidfile)$/.test(key)) {
        if (/^(?:servername|customlog|errorlog)$/.test(key) || coverageOf(key, words, false) === 'ignored')
          this.#ignore(origin)
        else scope.refuse()
      } else {
        const problem = this.#apply(key, words, scope.section, origin)
        if (problem !== undefined) throw new ConfigError(`AH00526: ${where}:\n${problem}`)
      }
    }
    const last = open.at(-1)
    if (last)
      throw new ConfigError(
        `httpd: Syntax error on line ${last.line} of ${path}: Expected </${last.name.slice(1)}> before end of configuration`,
      )
  }

  #wordsOf(line: string): string[] {
    const expanded = line.replace(
      /\$\{(\w+)\}/g,
      (whole, name: string) => this.#defines.get(name) ?? this.#context.env.get(name) ?? whole,
    )
    return [...expanded.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'|\S+/g)].map(
      ([word, quoted, single]) => quoted?.replaceAll('\\"', '"') ?? single ?? word,
    )
  }

  #note({ feature, place }: Unsimulated, instead: string, assumed?: { failsRequests: true }): void {
    if (!this.#noted.has(feature + instead))
      this.#context.notSimulated(`httpd's ${feature}`, `${instead} (${place})`, { manual, assumed })
    this.#noted.add(feature + instead)
  }

  #ignore(origin: Unsimulated): undefined {
    this.#note(origin, 'it is ignored')
  }

  #refused(origin: Unsimulated): Unsimulated {
    this.#note(origin, 'the requests that it covers get status 501', { failsRequests: true })
    return origin
  }

  #enter(name: string, words: string[], outer: Scope, origin: Unsimulated): Scope | undefined {
    const [first = ''] = words
    const kind = name.slice(1)
    const subject = first.replace(/^!/, '')
    if (kind === 'ifdefine') return this.#defines.has(subject) === (subject === first) ? outer : undefined
    if (kind === 'ifmodule') {
      const { modules } = this.configuration
      const module = subject.replace(/^mod_|_module$|\.c$/g, '')
      const isComplete = [...modules].some((each) => each.startsWith('mpm_'))
      const loaded = modules.has(module) || (!isComplete && usualModules.split(' ').includes(module))
      return (loaded || module === 'core' || module === 'so') === (subject === first) ? outer : undefined
    }
    if (ignoredSections.test(name)) return this.#ignore(origin)
    // The body of such a section is Lua code.
    if (kind.startsWith('lua')) return void this.#unsimulated(name, words, outer.section, origin)
    if (outer.refuse) return outer
    const { section } = outer
    if (kind.startsWith('require')) return { section, refuse: () => (section.settings.granted = this.#refused(origin)) }
    const inner = openSection(name, words, section)
    if (!inner) return { section, refuse: () => this.#unsimulated(name, words, section, origin) }
    this.configuration.sections.push(inner)
    return { section: inner }
  }

  #unsimulated(name: string, words: string[], section: Section, origin: Unsimulated): void {
    const coverage = coverageOf(name, words, section.rank === 0)
    if (coverage === 'ignored') return this.#ignore(origin)
    if (coverage === 'off') return void section.unsimulated.push({ ...origin, covers: 'off' })
    if (name === 'proxypass' && words[1] === '!') return void this.#notProxied.push(words[0]!)
    const exempt = name === 'proxypass' && section.rank === 0 ? [...this.#notProxied] : []
    const covers: Covers = (target) => coverage(target) && !exempt.some((prefix) => isUnder(target.uri, prefix))
    // The real image's file has a ScriptAlias, so only a request for a script gives a note.
    section.unsimulated.push({ ...(name === 'scriptalias' ? origin : this.#refused(origin)), covers })
  }

  #include(pattern: string, optional: boolean, scope: Scope, where: string): void {
    const { files } = this.#context
    const path = absolutePath(this.configuration.serverRoot, pattern)
    const [folder, glob] =
      files.find(path)?.kind === 'directory' ? [path, '*'] : [directoryName(path), path.split('/').at(-1)!]
    const names = files.find(folder)?.kind === 'directory' ? files.list(folder) : []
    const paths = names
      .filter((name) => !name.startsWith('.') && matchGlob(glob, name))
      .map((name) => joinPath(folder, name))
    for (const each of paths.length > 0 || optional ? paths : [path]) {
      if (++this.#includes > includesMax)
        throw new NotSimulatedError(`an httpd configuration of more than ${includesMax} files`, 'it is refused', {
          manual,
        })
      this.read(this.open(each, `httpd: ${where}: `), scope)
    }
  }

  /** Returns the text of a syntax error. */
  #apply(name: string, words: string[], section: Section, origin: Unsimulated): string | undefined {
    const { configuration } = this
    const { settings } = section
    const part = (feature: string): Unsimulated => ({ ...origin, feature })
    const [first = '', second] = words
    const path = absolutePath(configuration.serverRoot, first)
    if (name.endsWith('log') && /^(?:\||syslog)/.test(first)) return this.#ignore(part('piped log'))
    switch (name) {
      case 'listen': {
        const [host, given] = splitHostPort(first)
        const port = portNumber(given)
        if (port === undefined) return 'Invalid address or port'
        configuration.listeners.push({ host, port })
        break
      }
      case 'documentroot':
        configuration.root = path
        if (this.#context.files.findNeeded(path)?.kind === 'directory') break
        return `DocumentRoot '${path}' is not a directory, or is not readable`
      case 'serverroot':
        configuration.serverRoot = path
        break
      case 'servername':
        configuration.name = first
        break
      case 'servertokens':
        configuration.tokens = first.toLowerCase()
        break
      case 'serversignature':
        if (first.toLowerCase() !== 'off') this.#ignore(origin)
        break
      case 'define':
        this.#defines.set(first, second)
        break
      case 'loadmodule':
        configuration.modules.add(first.replace(/_module$/, ''))
        break
      case 'addtype':
        for (const extension of words.slice(1))
          configuration.types.set(extension.replace(/^\./, '').toLowerCase(), first)
        break
      case 'allow':
      case 'deny':
      case 'order': {
        const line = [name, ...words].join(' ').toLowerCase()
        ;(settings.hostRules ??= []).push({ ...(name === 'deny' ? this.#refused(origin) : origin), line })
        break
      }
      case 'pidfile':
        configuration.pidFile = path
        break
      case 'errorlog':
        configuration.errorLog = path
        break
      case 'logformat':
        configuration.formats.set(second ?? '', first)
        break
      case 'customlog': {
        const format = configuration.formats.get(second ?? '') ?? second ?? ''
        const field = [...format.matchAll(formatField)].find(([, , letter]) => !'%ahlutrsbBimUqH'.includes(letter!))
        if (field) this.#note(part(`log field ${field[0]}`), 'it is logged as "-"')
        if (words.length > 2) this.#note(part('conditional log'), 'every request is logged')
        configuration.accessLogs.push({ path, format })
        break
      }
      case 'directoryindex':
        settings.index = [...(settings.index ?? []), ...words]
        break
      case 'allowoverride':
        settings.overrides = first.toLowerCase() !== 'none'
        break
      case 'options': {
        for (const word of words.filter((each) => !/^(?:[+-]?(?:indexes|followsymlinks|none)|-\w+)$/i.test(each))) {
          if (/ownermatch$/i.test(word)) this.#unsimulated(name, words, section, part(`option ${word}`))
          else this.#ignore(part(`option ${word}`))
        }
        const indexes = words.find((word) => /indexes$/i.test(word))
        if (indexes !== undefined || !/^[+-]/.test(first))
          settings.indexes = indexes !== undefined && indexes[0] !== '-'
        break
      }
      case 'require':
        if (section.rank === 0) return 'Require not allowed here'
        settings.granted ||= first === 'all' ? second === 'granted' : this.#refused(part(`Require ${first}`))
        break
      default:
        this.#unsimulated(name, words, section, origin)
    }
    return undefined
  }
}

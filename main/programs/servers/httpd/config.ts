import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { FileError } from '../../../node/file-error.ts'
import { absolutePath, directoryName, joinPath } from '../../../node/runtime/files/path.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { portNumber, splitHostPort } from '../../network/bind.ts'
import { matchGlob } from '../../shell/expansion/glob.ts'
import { directiveNames } from './directives.ts'

export const manual = 'servers.md#apache-httpd'

/** An invalid configuration. The message is what httpd prints. */
export class ConfigError extends Error {}

/** The settings of the whole server, or of a `<Directory>` or `<Files>` section. */
export interface Section {
  readonly kind: 'server' | 'directory' | 'files'
  readonly pattern: string
  granted?: boolean
  indexes?: boolean
  overrides?: boolean
  index?: string[]
}

export interface Configuration {
  readonly listeners: { readonly host: string; readonly port: number }[]
  readonly sections: Section[]
  readonly types: Map<string, string>
  readonly formats: Map<string, string>
  readonly accessLogs: { readonly path: string; readonly format: string }[]
  readonly scriptAliases: string[]
  readonly modules: Set<string>
  serverRoot: string
  root: string
  errorLog: string
  name?: string
  tokens: string
}

/** Tuning, and the settings of things that are not visible here. */
const withoutEffect = new Set(
  `acceptfilter accessfilename addencoding addicon addiconbyencoding addiconbytype addlanguage defaulticon
  defaultruntimedir enablemmap enablesendfile extendedstatus fileetag group hostnamelookups keepalive keepalivetimeout
  listenbacklog loglevel maxclients maxconnectionsperchild maxkeepaliverequests maxrequestsperchild maxrequestworkers
  maxspareservers maxsparethreads minspareservers minsparethreads mutex pidfile requestheader requestreadtimeout
  scriptsock serveradmin serverlimit sslrandomseed startservers threadlimit threadsperchild timeout typesconfig
  user`.split(/\s+/),
)
/** The modules that the image's own file loads, which count as loaded if a file names none. */
const usualModules = 'alias auth_basic authz_core autoindex dir env filter headers log_config mime mpm_event unixd'
const includesMax = 100
export const formatField = /%[<>]?(?:\{([^}]*)\})?(.)/g

let known: ReadonlySet<string> | undefined

interface Source {
  readonly path: string
  readonly text: string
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
  #includes = 0

  constructor(context: ProcessContext, serverRoot: string, defines: readonly string[]) {
    this.#context = context
    this.#defines = new Map(defines.map((name) => [name, undefined]))
    this.configuration = {
      listeners: [],
      sections: [{ kind: 'server', pattern: '' }],
      types: new Map(),
      formats: new Map(),
      accessLogs: [],
      scriptAliases: [],
      modules: new Set(),
      serverRoot,
      root: `${serverRoot}/htdocs`,
      errorLog: `${serverRoot}/logs/error_log`,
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

  read({ path, text }: Source, outer = this.configuration.sections[0]!): void {
    /** The open sections. One without `section` is skipped. */
    const open: { name: string; line: number; section: Section | undefined }[] = []
    const lines = text.split(/\r?\n/)
    for (let at = 0; at < lines.length; at++) {
      let line = lines[at]!.trim()
      while (line.endsWith('\\') && at + 1 < lines.length) line = line.slice(0, -1) + lines[++at]!.trim()
      if (line === '' || line.startsWith('#')) continue
      const where = `Syntax error on line ${at + 1} of ${path}`
      const [name = '', ...words] = this.#wordsOf(line.startsWith('<') ? line.replace(/>$/, '') : line)
      const section = open.length > 0 ? open.at(-1)!.section : outer
      if (name.startsWith('</')) {
        const closed = open.pop()?.name.slice(1)
        if (closed?.toLowerCase() === name.slice(2).toLowerCase()) continue
        const problem = closed
          ? `Expected </${closed}> but saw ${name}>`
          : `${name}> without matching <${name.slice(2)}> section`
        throw new ConfigError(`httpd: ${where}: ${problem}`)
      }
      const refuse = (feature = `${name}${name.startsWith('<') ? '>' : ''} directive`): never => {
        known ??= new Set(directiveNames.toLowerCase().split(/\s+/))
        if (known.has(name.toLowerCase()))
          throw new NotSimulatedError(`httpd's ${feature}`, `the configuration is refused at ${path}:${at + 1}`, {
            manual,
          })
        throw new ConfigError(
          `AH00526: ${where}:\nInvalid command '${name}', perhaps misspelled or defined by a module not included in the server configuration`,
        )
      }
      if (name.startsWith('<'))
        open.push({ name, line: at + 1, section: section && this.#enter(name, words, section, refuse) })
      else if (!section) continue
      else if (/^include(?:optional)?$/i.test(name)) this.#include(words[0] ?? '', name.length > 7, section, where)
      else {
        const problem = this.#apply(name.toLowerCase(), words, section, refuse)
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
    return [...expanded.matchAll(/"((?:[^"\\]|\\.)*)"|\S+/g)].map(
      ([word, quoted]) => quoted?.replaceAll('\\"', '"') ?? word,
    )
  }

  #enter(
    name: string,
    [first = '', second]: string[],
    outer: Section,
    refuse: (feature?: string) => never,
  ): Section | undefined {
    const kind = name.slice(1).toLowerCase()
    const subject = first.replace(/^!/, '')
    if (kind === 'ifdefine') return this.#defines.has(subject) === (subject === first) ? outer : undefined
    if (kind === 'ifmodule') {
      const { modules } = this.configuration
      const module = subject.replace(/^mod_|_module$|\.c$/g, '')
      const loaded = modules.size > 0 ? modules.has(module) : usualModules.split(' ').includes(module)
      return (loaded || module === 'core' || module === 'so') === (subject === first) ? outer : undefined
    }
    if (kind !== 'directory' && kind !== 'files') return refuse()
    if (second !== undefined || outer.kind !== 'server') return refuse(`nested or regular-expression ${name}> section`)
    const section: Section = { kind, pattern: first.replace(/\/$/, '') }
    this.configuration.sections.push(section)
    return section
  }

  #include(pattern: string, optional: boolean, section: Section, where: string): void {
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
      this.read(this.open(each, `httpd: ${where}: `), section)
    }
  }

  /** Returns the text of a syntax error. */
  #apply(name: string, words: string[], section: Section, refuse: (feature?: string) => never): string | undefined {
    const { configuration } = this
    const [first = '', second] = words
    const path = absolutePath(configuration.serverRoot, first)
    if (name.endsWith('log') && /^(?:\||syslog)/.test(first)) refuse('piped log')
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
        if (this.#context.files.find(path)?.kind === 'directory') break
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
        if (first.toLowerCase() !== 'off') refuse()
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
      case 'scriptalias':
        configuration.scriptAliases.push(first)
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
        if (field || words.length > 2) refuse(field ? `log field ${field[0]}` : 'conditional log')
        configuration.accessLogs.push({ path, format })
        break
      }
      case 'directoryindex':
        section.index = [...(section.index ?? []), ...words]
        break
      case 'allowoverride':
        section.overrides = first.toLowerCase() !== 'none'
        break
      case 'options': {
        const other = words.find((word) => !/^(?:[+-]?(?:indexes|followsymlinks|none)|-\w+)$/i.test(word))
        if (other !== undefined) refuse(`option ${other}`)
        const indexes = words.find((word) => /indexes$/i.test(word))
        if (indexes !== undefined || !/^[+-]/.test(first)) section.indexes = indexes !== undefined && indexes[0] !== '-'
        break
      }
      case 'require':
        if (section.kind === 'server') return 'Require not allowed here'
        if (first !== 'all') refuse(`Require ${first}`)
        section.granted ||= second === 'granted'
        break
      default:
        if (!withoutEffect.has(name)) refuse()
    }
    return undefined
  }
}

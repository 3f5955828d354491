import { jsonEqual } from '../../../api/machinery/equality.ts'
import type { Note } from '../../../kernel/not-simulated.ts'
import { FileError } from '../../../node/file-error.ts'
import { findUser } from '../../../node/runtime/files/accounts.ts'
import { absolutePath, directoryName, joinPath } from '../../../node/runtime/files/path.ts'
import { openPath } from '../../../node/runtime/processes/open-path.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { matchGlob } from '../../shell/expansion/glob.ts'
import { ConfigError, configError, lastOf, parseConfig, type Directive, type ReadFiles } from './config.ts'
import { hostNamesOf, resolveHostNames, type HostName } from './host-names.ts'
import { isFileLog, logPath } from './logs.ts'
import { proxyUrl } from './proxy.ts'
import type { Worker } from './request.ts'
import { readSite, type Site } from './site.ts'
import { definedVariable, directiveNote, fallbackOf, unsimulatedFeature } from './support.ts'
import { SiteTls } from './tls.ts'
import { PeerGroups } from './upstream.ts'
import { validate, walk } from './validation.ts'

/** What follows from a configuration's text alone. */
interface Parsed extends Pick<Worker, 'site' | 'definitions' | 'assigned' | 'unsimulated'> {
  readonly notes: readonly Note[]
  readonly includes: ReadonlyMap<string, ReturnType<ReadFiles>>
  /** `upstream` blocks, then `proxy_pass` directives without variables. */
  readonly backends: readonly Directive[]
  readonly hostNames: readonly HostName[]
  readonly logs: readonly string[]
}

export type Loaded = Pick<
  Worker,
  'site' | 'definitions' | 'assigned' | 'unsimulated' | 'tls' | 'peers' | 'account' | 'addresses'
> &
  Pick<Parsed, 'includes'>

/** Reads a configuration, resolves its backends and opens its logs. Throws ConfigError or NotSimulatedError. */
export async function loadConfiguration(context: ProcessContext, file: string, global: string): Promise<Loaded> {
  const { site, backends, hostNames, logs, notes, ...rest } = parsed(
    readFile(context, file),
    file,
    global,
    reader(context, file),
  )
  for (const note of notes) context.notSimulated(note.feature, note.instead, note)
  const account = accountOf(context, site)
  const tls = new SiteTls(context, site, file)
  const addresses = await resolveHostNames(context, hostNames)
  const peers = new PeerGroups(context)
  for (const directive of backends) {
    const [, scheme, host, port = scheme === 'https' ? 443 : 80] = proxyUrl.exec(directive.words[0]!) ?? []
    if (directive.name === 'upstream') await peers.addUpstream(directive)
    else if (host !== undefined) await peers.addHost(host, Number(port), directive)
    else throw configError(`invalid port in upstream "${directive.words[0]!.split('/')[2]}"`, directive)
  }
  for (const path of logs) opening(path, () => openPath(context, path, 'append'))
  return { ...rest, site, tls, peers, account, addresses }
}

function opening<T>(path: string, open: () => T): T {
  try {
    return open()
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    throw new ConfigError(`open() "${path}" failed (${error.errno}: ${error.message})`)
  }
}

const readFile = ({ files }: ProcessContext, path: string): string => opening(path, () => files.readExact(path))

function reader(context: ProcessContext, file: string): ReadFiles {
  const { files } = context
  return (pattern) => {
    const path = absolutePath(directoryName(file), pattern)
    if (!/[*?[]/.test(path)) return files.findNeeded(path) ? [{ path, text: readFile(context, path) }] : []
    const directory = directoryName(path)
    if (!files.exists(directory)) return []
    return files
      .list(directory)
      .filter((name) => !name.startsWith('.') && matchGlob(path.slice(directory.length + 1), name))
      .sort()
      .map((name) => joinPath(directory, name))
      .map((each) => ({ path: each, text: readFile(context, each) }))
  }
}

function accountOf({ files }: ProcessContext, { main }: Site): Worker['account'] {
  if (files.uid !== 0) return undefined
  const directive = lastOf(main, 'user')
  const name = directive?.words[0] ?? 'nginx'
  const user = findUser(files, name)
  if (!user && directive) throw configError(`getpwnam("${name}") failed`, directive)
  return user?.uid ? { name, uid: user.uid, gid: user.gid } : undefined
}

const cache = new Map<string, Parsed>()
const cacheMax = 64

/** The result is cached and shared, because most replicas use the same configuration. */
function parsed(text: string, file: string, global: string, read: ReadFiles): Parsed {
  const key = `${file}\0${global}\0${text}`
  const known = cache.get(key)
  if (known && [...known.includes].every(([pattern, found]) => jsonEqual(found, read(pattern)))) return known
  const includes = new Map<string, ReturnType<ReadFiles>>()
  const main = parseConfig(text, file, (pattern) => includes.set(pattern, read(pattern)).get(pattern)!, global)
  const assigned = validate(main)
  const backends: Directive[] = []
  const logs = new Set<string>()
  const definitions = new Map<string, Directive>()
  const unsimulated = new Set<string>()
  const noted = new Map<string, Note>()
  walk(main, (directive, parent) => {
    const { name, words } = directive
    if (parent?.name === 'map') return
    const variable = definedVariable(directive)
    if (variable) definitions.set(variable.slice(1).toLowerCase(), directive)
    const feature = unsimulatedFeature(directive)
    if (feature && !fallbackOf(directive)) unsimulated.add(name)
    if (feature && !noted.has(feature)) noted.set(feature, directiveNote(feature, directive))
    if (words[0]?.includes('$')) return
    if (name === 'upstream' || (name === 'proxy_pass' && !feature)) backends.push(directive)
    if ((name === 'error_log' || (name === 'access_log' && words[0] !== 'off')) && isFileLog(words[0]!))
      logs.add(logPath(words[0]!))
  })
  backends.sort((one, other) => Number(other.name === 'upstream') - Number(one.name === 'upstream'))
  const notes = [...noted.values()]
  const result = {
    site: readSite(main, notes),
    definitions,
    assigned,
    unsimulated,
    notes,
    includes,
    backends,
    hostNames: hostNamesOf(main),
    logs: [...logs],
  }
  if (cache.size >= cacheMax) cache.delete(cache.keys().next().value!)
  cache.set(key, result)
  return result
}

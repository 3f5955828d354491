import { isObject } from '../../api/machinery/json-value.ts'
import type { Journal } from '../../kernel/journal.ts'
import type { ContainerNetwork, PodNetwork, PodNetworkRequest } from '../cni.ts'
import { readLocalNetwork } from './cni-host-local.ts'
import { ifReadable, readConfigFile } from './files/config-file.ts'
import type { FileSystem } from './files/file-system.ts'
import type { FileInode } from './files/inode.ts'

export interface CniPaths {
  readonly confDir: string
  readonly binDirs: readonly string[]
}

export const defaultCniPaths: CniPaths = { confDir: '/etc/cni/net.d', binDirs: ['/opt/cni/bin'] }

export interface CniPlugin {
  readonly type: string
  readonly ipam?: { readonly type?: string }
  readonly capabilities?: { readonly portMappings?: boolean }
}

/** Whether the plugin's own ranges apply. The built-in network's ptp follows the node's pod CIDR instead. */
export const hasOwnRanges = ({ type, ipam }: CniPlugin, { builtIn }: Pick<ContainerNetwork, 'builtIn'>): boolean =>
  ipam?.type === 'host-local' && (type === 'bridge' || (type === 'ptp' && builtIn === false))

/** The runtime's status reads the file every few seconds. */
const parsedFiles = new WeakMap<FileInode, { readonly revision: number; readonly name: string; plugins: CniPlugin[] }>()

export const isCniFile = (name: string): boolean => /\.(?:conf|conflist|json)$/.test(name)

/** Throws if the file is invalid. */
export function parseCniPlugins(name: string, text: string): CniPlugin[] {
  const config: unknown = JSON.parse(text)
  if (!isObject(config) || !config.name) throw new Error("missing 'name'")
  const plugins: unknown = name.endsWith('.conflist') ? config.plugins : [config]
  if (!Array.isArray(plugins) || plugins.length === 0) throw new Error('no plugins in list')
  if (!plugins.every((plugin) => isObject(plugin) && typeof plugin.type === 'string')) throw new Error("missing 'type'")
  return plugins as CniPlugin[]
}

/** Finds the plugin that creates a pod's interface. */
export const mainPlugin = (plugins: readonly CniPlugin[]): CniPlugin | undefined =>
  plugins.find(({ type }) => !['loopback', 'portmap', 'bandwidth', 'firewall', 'tuning'].includes(type))

/** Throws unless these plugins are installed, and one of them creates an interface. */
export function checkCniPlugins(
  plugins: readonly CniPlugin[],
  binDirs: readonly string[],
  isFile: (path: string) => boolean,
): void {
  const missing = ['loopback', ...plugins.flatMap(({ type, ipam }) => [type, ipam?.type ?? type])].find(
    (name) => !binDirs.some((folder) => isFile(`${folder}/${name}`)),
  )
  if (missing !== undefined) throw new Error(`failed to find plugin "${missing}" in path [${binDirs.join(' ')}]`)
  if (!mainPlugin(plugins)) throw new Error('failed to find network info for sandbox: no plugin creates an interface')
}

/** The plugins of the first configuration file by name. Throws if there is none or it is invalid. */
function readCniPlugins(files: FileSystem, confDir: string): CniPlugin[] {
  const name = ifReadable(() => files.list(confDir))?.find(isCniFile)
  if (name === undefined) throw new Error(`no network config found in ${confDir}`)
  try {
    const inode = files.get(`${confDir}/${name}`)
    const file = inode.kind === 'file' && !inode.generated ? inode : undefined
    const parsed = file && parsedFiles.get(file)
    if (parsed && parsed.revision === file.revision && parsed.name === name) return parsed.plugins
    const plugins = parseCniPlugins(name, readConfigFile(files, `${confDir}/${name}`))
    if (file) parsedFiles.set(file, { revision: file.revision, name, plugins })
    return plugins
  } catch (cause) {
    throw new Error(`invalid CNI config file ${confDir}/${name}: ${(cause as Error).message}`, { cause })
  }
}

interface Options extends CniPaths {
  readonly network: ContainerNetwork
  readonly files: FileSystem
  readonly journal: Journal
  readonly onChange: (plugins: readonly CniPlugin[]) => void
}

/** Wraps the pod network with checks of the node's CNI files. They are read at each use, so changes need no restart. */
export class ConfiguredNetwork implements ContainerNetwork {
  readonly message = 'Network plugin returns error: cni plugin not initialized'
  readonly #options: Options
  #reported = ''
  #loaded: CniPlugin[] | undefined

  constructor(options: Options) {
    this.#options = options
  }

  get ready(): boolean {
    return this.load()
  }

  /** Reads the configuration, logs a new error, and returns whether pods can be added. */
  load(): boolean {
    const { network, files, confDir } = this.#options
    // The built-in network writes its file once the node has a pod CIDR, so until then its absence is no error.
    if (network.builtIn !== false && !network.ready && !ifReadable(() => files.list(confDir))?.length) return false
    const plugins = this.#load()
    if (network.ready || network.builtIn === false) return plugins.length > 0
    return plugins.some((plugin) => hasOwnRanges(plugin, network))
  }

  async add(request: PodNetworkRequest): Promise<PodNetwork> {
    const { network, binDirs } = this.#options
    const plugins = this.#load()
    checkCniPlugins(plugins, binDirs, this.#isFile)
    const lease = '/run/flannel/subnet.env'
    if (plugins.some(({ type }) => type === 'flannel') && !this.#options.files.exists(lease))
      throw new Error(`plugin type="flannel" failed (add): open ${lease}: no such file or directory`)
    const nodeName = '/var/lib/calico/nodename'
    if (plugins.some(({ type }) => type === 'calico') && !this.#options.files.exists(nodeName))
      throw new Error(
        `plugin type="calico" failed (add): stat ${nodeName}: no such file or directory: ` +
          'check that the calico/node container is running and has mounted /var/lib/calico/',
      )
    const mapsPorts = plugins.some(({ capabilities }) => capabilities?.portMappings)
    const mapped = mapsPorts ? request : { ...request, portMappings: [] }
    const own = plugins.find((plugin) => hasOwnRanges(plugin, network))
    const main = own ?? plugins[0]!
    try {
      if (!own && !network.ready)
        throw new Error('without a pod CIDR, only bridge and ptp with host-local are simulated')
      return await network.add(own ? { ...mapped, local: readLocalNetwork({ ...own }) } : mapped)
    } catch (cause) {
      throw new Error(`plugin type="${main.type}" failed (add): ${(cause as Error).message}`, { cause })
    }
  }

  remove(sandboxId: string): Promise<void> {
    return this.#options.network.remove(sandboxId)
  }

  readonly #isFile = (path: string): boolean => ifReadable(() => this.#options.files.get(path))?.kind === 'file'

  #load(): CniPlugin[] {
    const { files, confDir, binDirs, journal, onChange } = this.#options
    let plugins: CniPlugin[] = []
    let installed: CniPlugin[] = []
    let outcome: string
    try {
      plugins = readCniPlugins(files, confDir)
      if (plugins === this.#loaded) return plugins
      // A missing plugin is a real fault, and no limit of the simulation.
      installed = plugins.filter(({ type }) => binDirs.some((folder) => this.#isFile(`${folder}/${type}`)))
      outcome = JSON.stringify(installed)
    } catch (error) {
      outcome = (error as Error).message
      plugins = []
      if (outcome !== this.#reported) journal.error('cni config load failed', { error: outcome })
    }
    if (outcome !== this.#reported) onChange(installed)
    this.#reported = outcome
    this.#loaded = installed.length === plugins.length ? plugins : undefined
    return plugins
  }
}

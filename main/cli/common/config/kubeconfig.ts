import type { PluginPolicy } from '../../../api/client/plugin-policy.ts'

/** kubeconfig files, as client-go's clientcmd reads them. */
export interface KubeConfig {
  apiVersion?: string
  kind?: string
  preferences?: object
  extensions?: object[]
  clusters?: NamedCluster[]
  contexts?: NamedContext[]
  'current-context'?: string
  users?: NamedUser[]
}
export interface NamedCluster {
  name: string
  cluster: {
    server?: string
    'certificate-authority'?: string
    'certificate-authority-data'?: string
    'insecure-skip-tls-verify'?: boolean
    'tls-server-name'?: string
    'proxy-url'?: string
  }
}
export interface NamedContext {
  name: string
  context: { cluster?: string; user?: string; namespace?: string }
}
export interface NamedUser {
  name: string
  user: {
    'client-certificate'?: string
    'client-certificate-data'?: string
    'client-key'?: string
    'client-key-data'?: string
    token?: string
    tokenFile?: string
    username?: string
    password?: string
    as?: string
    'as-uid'?: string
    'as-groups'?: string[]
    'as-user-extra'?: Record<string, string[]>
    'auth-provider'?: { name: string; config: Record<string, string> | null }
    exec?: ExecConfig
  }
}
export interface ExecConfig {
  command?: string
  args?: string[] | null
  env?: { name: string; value: string }[] | null
  apiVersion?: string
  installHint?: string
  provideClusterInfo?: boolean
  interactiveMode?: string
}

export const sections = { clusters: 'cluster', users: 'user', contexts: 'context' } as const
export type Section = keyof typeof sections
export type Entry = { name: string } & Record<string, unknown>

export function entriesOf(config: KubeConfig, section: Section): Entry[] {
  return (config[section] ?? []) as unknown as Entry[]
}

/** Returns the fields of the named entry, or undefined if it does not exist. */
export function fieldsOf(config: KubeConfig, section: Section, name: string): Record<string, unknown> | undefined {
  return entriesOf(config, section).find((entry) => entry.name === name)?.[sections[section]] as
    Record<string, unknown> | undefined
}

/** Returns a copy with one entry added or changed. Fields set to undefined, '' or false are removed. */
export function withEntry(config: KubeConfig, section: Section, name: string, fields: object): KubeConfig {
  const merged = Object.entries({ ...fieldsOf(config, section, name), ...fields }).filter(([, value]) => value)
  const entry = { name, [sections[section]]: Object.fromEntries(merged) }
  return { ...config, [section]: [...entriesOf(withoutEntry(config, section, name), section), entry] }
}

export function withoutEntry(config: KubeConfig, section: Section, name: string): KubeConfig {
  return { ...config, [section]: entriesOf(config, section).filter((entry) => entry.name !== name) }
}

const fieldOrder: Readonly<Record<Section, readonly string[]>> = {
  clusters: [
    'server',
    'tls-server-name',
    'insecure-skip-tls-verify',
    'certificate-authority',
    'certificate-authority-data',
  ],
  users: ['client-certificate', 'client-certificate-data', 'client-key', 'client-key-data', 'token', 'tokenFile'],
  contexts: ['cluster', 'user', 'namespace'],
}
const alwaysWritten = { clusters: { server: '' }, users: {}, contexts: { cluster: '', user: '' } }

/**
 * Normalizes a kubeconfig as clientcmd writes it: entries sorted by name, fields in Go struct order, empty lists as
 * null.
 */
export function canonicalConfig(config: KubeConfig): object {
  const list = (section: Section): object[] | null => {
    const entries = entriesOf(config, section).toSorted((a, b) => (a.name < b.name ? -1 : Number(a.name > b.name)))
    if (entries.length === 0) return null
    return entries.map((entry) => {
      const fields: Record<string, unknown> = { ...alwaysWritten[section], ...(entry[sections[section]] as object) }
      const keys = [...fieldOrder[section], ...Object.keys(fields)].filter((key) => fields[key] !== undefined)
      return { name: entry.name, [sections[section]]: Object.fromEntries(keys.map((key) => [key, fields[key]])) }
    })
  }
  const { preferences, extensions } = config
  return {
    kind: 'Config',
    apiVersion: 'v1',
    ...(preferences && Object.keys(preferences).length > 0 ? { preferences } : {}),
    clusters: list('clusters'),
    users: list('users'),
    contexts: list('contexts'),
    'current-context': config['current-context'] ?? '',
    ...(extensions ? { extensions } : {}),
  }
}

/** A loaded kubeconfig file. Relative paths in it are resolved against its folder. */
export interface ConfigFile {
  readonly path: string
  readonly config: KubeConfig
}

/** Merges as clientcmd does: the first file that defines a name or sets current-context wins. */
export function mergeConfigs(files: readonly ConfigFile[]): KubeConfig {
  const merged: Required<Pick<KubeConfig, 'clusters' | 'contexts' | 'users'>> & KubeConfig = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [],
    contexts: [],
    users: [],
    'current-context': '',
  }
  for (const { config } of files) {
    addMissing(merged.clusters, config.clusters)
    addMissing(merged.contexts, config.contexts)
    addMissing(merged.users, config.users)
    merged['current-context'] ||= config['current-context'] ?? ''
  }
  return merged
}

function addMissing<T extends { name: string }>(into: T[], from: readonly T[] | undefined): void {
  for (const entry of from ?? []) if (!into.some((known) => known.name === entry.name)) into.push(entry)
}

/**
 * The address and credentials of an API server. Certificates and keys are PEM strings, already read from their files.
 */
export interface ServerAccess {
  readonly server: string
  readonly namespace: string
  readonly certificateAuthority?: string | undefined
  readonly clientCertificate?: string | undefined
  readonly clientKey?: string | undefined
  readonly token?: string | undefined
  readonly insecure: boolean
  readonly serverName?: string | undefined
  readonly contextName: string
  /** Basic auth credentials, as `USER:PASSWORD`. */
  readonly basic?: string | undefined
  /** The credential plugin, when the user has no other credentials. */
  readonly exec?: ExecConfig | undefined
  readonly pluginPolicy?: PluginPolicy | undefined
  /** Impersonation headers. Newlines separate multiple values of one header. */
  readonly impersonation?: Readonly<Record<string, string>>
  /** The kubeconfig files that were read. The next field lists their settings that are not simulated. */
  readonly files?: readonly string[]
  readonly unsupported?: readonly string[]
}

import { base64Bytes } from '../../../api/machinery/x509/pem.ts'
import { readPair } from '../certificates/certificate-store.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import { FileError } from '../../file-error.ts'
import { folderOf, resolved, type ConfigFiles } from './files.ts'
import { invalidYaml, readOwnYaml, writeOwnYaml } from './yaml-cache.ts'
import { insecureClient, verifyingClient } from '../../../api/machinery/x509/components.ts'
import type { TlsClient } from '../../../kernel/tls.ts'
import { because, causeOf, type FailureCause } from '../../../kernel/failure-cause.ts'

/** The API server address and credentials from the kubelet's kubeconfigs. */
export interface KubeletAccess {
  readonly kubeconfig: Kubeconfig
  readonly server: Endpoint
  /** Whether `kubeconfig` is the bootstrap kubeconfig. */
  readonly bootstraps: boolean
  /** Messages to log at startup. */
  readonly warnings: readonly string[]
}

interface User {
  readonly 'client-certificate'?: string
  readonly 'client-key'?: string
  readonly 'client-certificate-data'?: string
  readonly 'client-key-data'?: string
  readonly token?: string
  readonly tokenFile?: string
}

/** The cluster and user of a kubeconfig's current context. */
export interface Kubeconfig {
  readonly path: string
  readonly server: string
  readonly cluster: Readonly<Record<string, unknown>>
  readonly user: User
  /** The names of the cluster and the user, for errors. */
  readonly names?: { readonly cluster?: string; readonly user?: string } | undefined
}

/** An invalid kubeconfig, with client-go's error message. */
class KubeconfigError extends Error {
  constructor(message: string, cause?: FailureCause) {
    super(message)
    because(this, cause)
  }
}

/**
 * Loads the kubelet's API server address and credentials. A missing kubeconfig, or one with an expired certificate, is
 * regenerated from the bootstrap kubeconfig. Returns an error if the kubelet cannot start. Follows upstream's
 * LoadClientConfig.
 */
export function readKubeletAccess(
  files: ConfigFiles,
  paths: { readonly kubeconfig: string; readonly bootstrap: string; readonly certificates: string },
  now: number,
): KubeletAccess | Error {
  const warnings: string[] = []
  const problem = paths.bootstrap === '' ? undefined : whyInvalid(files, paths.kubeconfig, now)
  if (problem?.message) warnings.push(problem.message)
  try {
    if (problem === undefined) {
      const kubeconfig = loadKubeconfig(files, paths.kubeconfig)
      return { kubeconfig, server: serverOf(kubeconfig), warnings, bootstraps: false }
    }
  } catch (error) {
    const what = paths.bootstrap === '' ? 'invalid' : 'unable to load'
    return new Error(`${what} kubeconfig: ${(error as Error).message}`, { cause: error })
  }
  try {
    const bootstrap = loadKubeconfig(files, paths.bootstrap)
    writeKubeconfig(files, paths.kubeconfig, bootstrap, `${paths.certificates}/kubelet-client-current.pem`)
    return {
      kubeconfig: bootstrap,
      server: serverOf(bootstrap),
      warnings,
      bootstraps: true,
    }
  } catch (error) {
    // Without a bootstrap kubeconfig, the file to repair is the node's own.
    const cause = files.exists(paths.bootstrap) ? error : problem
    return new Error(`unable to load bootstrap kubeconfig: ${(error as Error).message}`, { cause })
  }
}

/** Why a kubeconfig is unusable. The message is empty if the file does not exist. */
function whyInvalid(files: ConfigFiles, path: string, now: number): Error | undefined {
  if (!files.exists(path)) return new KubeconfigError('', { reason: 'missing-file', path })
  const unusable = (message: string, error?: unknown): Error =>
    new KubeconfigError(message, causeOf(error) ?? { reason: 'invalid-file', path, field: 'client-certificate' })
  try {
    const config = loadKubeconfig(files, path)
    const certificateText = kubeconfigPem(files, config, 'client-certificate') ?? ''
    const keyText = kubeconfigPem(files, config, 'client-key') ?? ''
    if (certificateText === '')
      return unusable(
        `unable to load TLS certificates from existing bootstrap client config read from ${path}: data does not contain any valid RSA or ECDSA certificates`,
      )
    const { certificate } = readPair(certificateText, keyText)
    if (now <= certificate.notAfter) return undefined
    return unusable(
      `part of the existing bootstrap client certificate in ${path} is expired: ${new Date(certificate.notAfter).toISOString().replace('T', ' ').replace('.000Z', ' +0000 UTC')}`,
    )
  } catch (error) {
    return unusable(
      `unable to load TLS configuration from existing bootstrap client config read from ${path}: ${(error as Error).message}`,
      error,
    )
  }
}

/** Throws with client-go's error messages. */
export function loadKubeconfig(files: Pick<ConfigFiles, 'exists' | 'readText'>, path: string): Kubeconfig {
  if (!files.exists(path))
    throw new KubeconfigError(`stat ${path}: no such file or directory`, { reason: 'missing-file', path })
  const text = files.readText(path)
  let value: {
    clusters?: { name?: string; cluster?: Record<string, unknown> }[]
    contexts?: { name?: string; context?: { cluster?: string; user?: string } }[]
    users?: { name?: string; user?: User }[]
    'current-context'?: string
  } | null
  try {
    value = readOwnYaml(text) as typeof value
  } catch (error) {
    throw new KubeconfigError(
      `error loading config file "${path}": ${(error as Error).message}`,
      invalidYaml(path, text, error),
    )
  }
  const context = value?.contexts?.find(({ name }) => name === value['current-context'])?.context
  const invalid = (field: string, named: readonly { name?: string }[] = []): FailureCause => ({
    reason: 'invalid-file',
    path,
    field,
    known: named.flatMap(({ name }) => name ?? []),
  })
  if (!context && value?.['current-context'])
    throw new KubeconfigError(
      `invalid configuration: [context was not found for specified context: ${value['current-context']}, cluster has no server defined]`,
      invalid('current-context', value.contexts),
    )
  const cluster = value?.clusters?.find(({ name }) => name === context?.cluster)?.cluster
  if (typeof cluster?.server !== 'string' || cluster.server === '')
    throw new KubeconfigError(
      context
        ? `invalid configuration: no server found for cluster ${JSON.stringify(context.cluster ?? '')}`
        : 'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable',
      context
        ? invalid(cluster ? 'cluster.server' : 'context.cluster', cluster ? [] : value?.clusters)
        : invalid('current-context'),
    )
  return {
    path,
    names: context,
    server: cluster.server,
    cluster,
    user: value?.users?.find(({ name }) => name === context?.user)?.user ?? {},
  }
}

/** PEM that a kubeconfig embeds, or names by a path relative to itself. */
export function kubeconfigPem(
  files: ConfigFiles,
  config: Kubeconfig,
  field: 'certificate-authority' | 'client-certificate' | 'client-key',
): string | undefined {
  const entry: Record<string, unknown> = { ...(field === 'certificate-authority' ? config.cluster : config.user) }
  const [data, path] = [entry[`${field}-data`], entry[field]]
  if (typeof data === 'string' && data !== '') {
    const text = textOfData(data)
    if (text === undefined)
      throw new KubeconfigError(`error loading config file "${config.path}": illegal base64 data in ${field}-data`, {
        reason: 'invalid-file',
        path: config.path,
        field: `${field}-data`,
      })
    return text
  }
  if (typeof path !== 'string' || path === '') return undefined
  const file = path.startsWith('/') ? path : config.path.replace(/[^/]*$/, '') + path
  try {
    return files.readText(file)
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    const owner = config.names?.[field === 'certificate-authority' ? 'cluster' : 'user'] ?? ''
    const subject = `${field === 'client-certificate' ? 'client-cert' : field} ${file} for ${owner}`
    throw new KubeconfigError(
      `invalid configuration: unable to read ${subject} due to open ${file}: ${error.message.toLowerCase()}`,
      { reason: error.code === 'ENOENT' ? 'missing-file' : 'invalid-file', path: file },
    )
  }
}

/** How a kubeconfig's client verifies the API server. */
export function serverTrust(files: ConfigFiles, config: Kubeconfig, now: () => number): TlsClient | 'plain' {
  if (config.server.startsWith('http://')) return 'plain'
  const override = config.cluster['tls-server-name']
  const serverName = typeof override === 'string' && override !== '' ? override : endpointOf(config.server).address
  if (config.cluster['insecure-skip-tls-verify'] === true) return insecureClient(serverName)
  return verifyingClient({ serverName, authorities: kubeconfigPem(files, config, 'certificate-authority') ?? '', now })
}

export function serverOf({ server, path }: Kubeconfig): Endpoint {
  try {
    return endpointOf(server)
  } catch (error) {
    throw because(error as Error, { reason: 'invalid-file', path, field: 'cluster.server' })
  }
}

export function endpointOf(server: string): Endpoint {
  const match = /^https?:\/\/(\[[^\]]+\]|[^/:]+)(?::(\d+))?\/?$/.exec(server)
  if (!match) throw new KubeconfigError(`invalid configuration: unable to read server ${JSON.stringify(server)}`)
  return { address: match[1]!.replace(/^\[|\]$/g, ''), port: Number(match[2] ?? 443) }
}

export function textOfData(data: string | undefined): string | undefined {
  const bytes = data ? base64Bytes(data) : undefined
  return bytes && new TextDecoder().decode(bytes)
}

/** The kubeconfig that TLS bootstrapping writes. */
export function bootstrappedKubeconfig(cluster: Readonly<Record<string, unknown>>, certificate: string): string {
  return writeOwnYaml({
    apiVersion: 'v1',
    clusters: [{ cluster, name: 'default-cluster' }],
    contexts: [
      { context: { cluster: 'default-cluster', namespace: 'default', user: 'default-auth' }, name: 'default-context' },
    ],
    'current-context': 'default-context',
    kind: 'Config',
    users: [{ name: 'default-auth', user: { 'client-certificate': certificate, 'client-key': certificate } }],
  })
}

function writeKubeconfig(files: ConfigFiles, path: string, bootstrap: Kubeconfig, certificate: string): void {
  const cluster = { ...bootstrap.cluster }
  const authority = cluster['certificate-authority']
  if (typeof authority === 'string') cluster['certificate-authority'] = resolved(folderOf(bootstrap.path), authority)
  files.makeDirectory(folderOf(path), { parents: true })
  files.write(path, bootstrappedKubeconfig(cluster, certificate), { mode: 0o600 })
}

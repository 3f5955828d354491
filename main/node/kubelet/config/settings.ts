import { readConfigFiles } from './config-file.ts'
import { defaultMaxPods } from './defaults.ts'
import { overlayFlags } from './field-flags.ts'
import { folderOf, resolved, textOf, type ConfigFiles } from './files.ts'
import { readRegistration, type Registration } from './registration.ts'
import type { Release } from '../../../api/machinery/releases.ts'
import { parseDuration } from '../../../api/machinery/time.ts'
import { readKubeletFlags } from './flags.ts'
import type { KubeletLimits } from '../kubelet.ts'
import type { NodeReservation } from '../managers/node-reservation.ts'
import {
  imageCollectionProblems,
  readNodeProtection,
  shutdownProblems,
  type NodeProtectionSettings,
} from './eviction.ts'
import { readKubeletAccess, type KubeletAccess } from './credentials.ts'
import { managerProblems, readLimits } from './managers.ts'
import { rateLimitProblems } from './rate-limits.ts'
import { readReservations, reservedCpusProblems } from './reservations.ts'
import { overlayAccessFlags, portProblems, readServerAccess, type ServerAccess } from './server-access.ts'
import { certificatesFolder } from './paths.ts'
import { flagSettings, type Setting } from '../../../api/machinery/settings/settings.ts'
import type { ServerCertificate } from '../../../kernel/tls.ts'
import { readPair } from '../certificates/certificate-store.ts'
import { causeOf, type FailureCause } from '../../../kernel/failure-cause.ts'

/** The kubelet's settings, read from its node's files. */
export interface KubeletSettings extends Registration {
  /** Unset in standalone mode. */
  readonly access: KubeletAccess | undefined
  readonly runtimeEndpoint: string
  readonly runtimeTimeoutMs: number | undefined
  /** Every flag and field that is set. */
  readonly given: readonly Setting[]
  /** PEM of the client CA file. */
  readonly clientAuthority: string
  readonly serverAccess: ServerAccess
  /** From tlsCertFile and tlsPrivateKeyFile. */
  readonly serving: ServerCertificate | undefined
  /** `--cert-dir` */
  readonly certificates: string
  /** Whether the serving certificate is requested with a CSR instead of self-signed. */
  readonly serverTlsBootstrap: boolean
  readonly clusterDns: readonly string[]
  readonly clusterDomain: string
  readonly podsMax: number
  readonly podsPerCore?: number
  readonly nodeProtection: NodeProtectionSettings
  readonly reserved: NodeReservation
  readonly limits: KubeletLimits
  /** The configuration file merged with the flags. */
  readonly configuration: Readonly<Record<string, unknown>>
  /** Empty if there are no static pods. */
  readonly staticPodPath: string
}

/** Why the kubelet fails to start. */
export interface KubeletStartFailure {
  readonly command?: string
  /** The error of a container manager that failed to start. */
  readonly containerManager?: string
  /** The error of a port that cannot be opened. */
  readonly listen?: string
  readonly cause?: FailureCause | undefined
}

export const startFailure = (error: Error, prefix = ''): KubeletStartFailure => ({
  command: prefix + error.message,
  cause: causeOf(error),
})

export interface KubeletCommand {
  readonly argv: readonly string[]
  readonly cwd: string
  readonly hostname: string
  readonly files: ConfigFiles
}

/**
 * Reads the kubelet's flags, configuration and kubeconfig in upstream's order, and returns the settings or upstream's
 * startup error.
 */
export function readKubeletSettings(
  { argv, cwd, hostname, files }: KubeletCommand,
  now: number,
  release: Release,
): KubeletSettings | KubeletStartFailure {
  const flags = argv.slice(1)
  const values = readKubeletFlags(flags, release)
  if (values instanceof Error) return startFailure(values)
  const pathOf = (flag: string): string => resolved(cwd, values.get(flag))
  const read = readConfigFiles(files, pathOf('config'), pathOf('config-dir'))
  if (read instanceof Error) return startFailure(read)
  const { config } = read
  const given = [...flagSettings(flags), ...read.given]
  const flagProblem = overlayFlags(config, values, cwd)
  if (flagProblem !== undefined) return { command: `failed to parse kubelet flag: ${flagProblem}` }
  overlayAccessFlags(config, values)
  const registration = readRegistration(values, given, config, hostname)
  if (typeof registration === 'string') return { command: registration }
  const maxPods = config.maxPods as number | undefined
  const problems = [
    ...imageCollectionProblems(config),
    ...rateLimitProblems(config),
    ...portProblems(config),
    ...managerProblems(config),
    ...reservedCpusProblems(config),
    ...(maxPods !== undefined && maxPods < 0
      ? [`invalid configuration: maxPods (--max-pods) ${maxPods} must not be a negative number`]
      : []),
    ...shutdownProblems(config),
  ]
  if (problems.length > 0)
    return {
      command: `failed to validate kubelet configuration, error: ${problems.length === 1 ? problems[0] : `[${problems.join(', ')}]`}, path: &TypeMeta{Kind:,APIVersion:,}`,
    }
  const x509 = (config.authentication as { x509?: { clientCAFile?: unknown } } | undefined)?.x509
  const clientCa = values.has('client-ca-file')
    ? pathOf('client-ca-file')
    : resolved(folderOf(pathOf('config')), typeof x509?.clientCAFile === 'string' ? x509.clientCAFile : '')
  if (clientCa !== '') {
    const text = textOf(files, clientCa)
    if (text === undefined)
      return {
        command: `failed to construct kubelet dependencies: unable to load client CA file ${clientCa}: open ${clientCa}: no such file or directory`,
        cause: { reason: 'missing-file', path: clientCa },
      }
    if (!text.includes('-----BEGIN CERTIFICATE-----'))
      return {
        command: `failed to construct kubelet dependencies: unable to load client CA file ${clientCa}: data does not contain any valid RSA or ECDSA certificates`,
        cause: { reason: 'invalid-file', path: clientCa },
      }
  }
  const serving = readServingPair(files, config)
  if (typeof serving === 'string')
    return {
      command: `failed to load the serving certificate: ${serving}`,
      cause: { reason: 'invalid-pair', settings: ['tlsCertFile', 'tlsPrivateKeyFile'] },
    }
  const certificates = pathOf('cert-dir') || certificatesFolder
  const [kubeconfig, bootstrap] = [pathOf('kubeconfig'), pathOf('bootstrap-kubeconfig')]
  const access = kubeconfig ? readKubeletAccess(files, { kubeconfig, bootstrap, certificates }, now) : undefined
  if (access instanceof Error) return startFailure(access, 'failed to run Kubelet: ')
  const serverAccess = readServerAccess(config, values, access !== undefined)
  if (typeof serverAccess === 'string') {
    const lacksClient = typeof readServerAccess(config, values, true) !== 'string'
    const cause: FailureCause = lacksClient
      ? { reason: 'missing-setting', setting: '--kubeconfig' }
      : {
          reason: 'invalid-setting',
          setting: values.has('authorization-mode') ? '--authorization-mode' : 'authorization.mode',
          known: ['Webhook', 'AlwaysAllow'],
        }
    return { command: `failed to run Kubelet: ${serverAccess}`, cause }
  }
  const nodeProtection = readNodeProtection(config)
  if (typeof nodeProtection === 'string') return { command: `failed to run Kubelet: ${nodeProtection}` }
  const reservations = readReservations(config)
  if (typeof reservations === 'string') return { command: `failed to run Kubelet: ${reservations}` }
  return {
    ...registration,
    access,
    runtimeEndpoint:
      (config.containerRuntimeEndpoint as string | undefined) || 'unix:///run/containerd/containerd.sock',
    runtimeTimeoutMs: parseDuration((config.runtimeRequestTimeout as string | undefined) ?? '') || undefined,
    given,
    clientAuthority: clientCa && files.readText(clientCa),
    serverAccess,
    serving,
    certificates,
    serverTlsBootstrap: config.serverTLSBootstrap === true && access !== undefined,
    nodeProtection,
    reserved: reservations,
    limits: readLimits(config),
    configuration: config,
    ...(typeof config.podsPerCore === 'number' && config.podsPerCore > 0 ? { podsPerCore: config.podsPerCore } : {}),
    clusterDns: (config.clusterDNS as string[] | undefined) ?? [],
    clusterDomain: (config.clusterDomain as string | undefined) ?? '',
    podsMax: maxPods || defaultMaxPods,
    staticPodPath: (config.staticPodPath as string | undefined) ?? '',
  }
}

function readServingPair(files: ConfigFiles, config: Record<string, unknown>): ServerCertificate | string | undefined {
  if (!config.tlsCertFile && !config.tlsPrivateKeyFile) return undefined
  if (!config.tlsCertFile || !config.tlsPrivateKeyFile) return 'tlsCertFile and tlsPrivateKeyFile must be set together'
  const paths = [config.tlsCertFile, config.tlsPrivateKeyFile] as string[]
  const [certificate, key] = paths.map((path) => textOf(files, path))
  if (certificate === undefined || key === undefined)
    return `open ${paths[certificate === undefined ? 0 : 1]}: no such file or directory`
  try {
    readPair(certificate, key)
    return { certificate, key }
  } catch (error) {
    return (error as Error).message
  }
}

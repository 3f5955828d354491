import type { Taint } from '../../../api/generated/types.ts'
import { parseBool } from '../../../api/machinery/go-strconv.ts'
import { FileError } from '../../file-error.ts'
import type { ConfigFiles } from './files.ts'
import { readKubeletFlags, unquoted } from './flags.ts'
import type { KubeletLimits } from '../kubelet.ts'
import type { NodeReservation } from '../managers/node-reservation.ts'
import {
  nodeProtectionDecodeProblem,
  imageCollectionProblems,
  readNodeProtection,
  shutdownProblems,
  type NodeProtectionSettings,
} from './eviction.ts'
import { readKubeletAccess, type KubeletAccess } from './credentials.ts'
import { managerProblems, readLimits } from './managers.ts'
import { rateLimitFields, rateLimitProblems } from './rate-limits.ts'
import { readReservations, reservedCpusProblems } from './reservations.ts'
import {
  accessDecodeProblem,
  legacyAccessFields,
  overlayAccessFlags,
  readOnlyPortProblems,
  readServerAccess,
  type ServerAccess,
} from './server-access.ts'
import { certificatesFolder, kubeletDropInPath } from './paths.ts'
import { readOwnFields, readOwnYaml } from './yaml-cache.ts'
import { flagSettings, type Setting } from '../../../api/machinery/settings/settings.ts'
import type { ServerCertificate } from '../../../kernel/tls.ts'
import { readPair } from '../certificates/certificate-store.ts'

/** The kubelet's settings, read from its node's files. */
export interface KubeletSettings {
  readonly access: KubeletAccess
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
  readonly clusterDns?: readonly string[]
  readonly clusterDomain?: string
  readonly podsMax?: number
  readonly podsPerCore?: number
  readonly taints: readonly Taint[]
  readonly nodeProtection: NodeProtectionSettings
  readonly reserved: NodeReservation
  readonly limits: KubeletLimits
  /** The configuration file merged with the flags. */
  readonly configuration: Readonly<Record<string, unknown>>
  /** False if staticPodPath is unset or is not the standard directory. */
  readonly standardManifests: boolean
}

/** Why the kubelet fails to start: its own error, or systemd's if the executable is missing. */
export interface KubeletStartFailure {
  readonly command?: string
  /** The error of a container manager that failed to start. */
  readonly containerManager?: string
  /** The error of a port that cannot be opened. */
  readonly listen?: string
  readonly executable?: string
}

type FieldType = 'bool' | 'int32' | 'int64' | 'string' | '[]string' | 'object'

/** Configuration fields that are type-checked, with their Go types. */
const fields: Readonly<Record<string, FieldType>> = {
  staticPodPath: 'string',
  clusterDNS: '[]string',
  clusterDomain: 'string',
  maxPods: 'int32',
  podsPerCore: 'int32',
  port: 'int32',
  readOnlyPort: 'int32',
  healthzPort: 'int32',
  healthzBindAddress: 'string',
  failSwapOn: 'bool',
  rotateCertificates: 'bool',
  serverTLSBootstrap: 'bool',
  cgroupDriver: 'string',
  resolvConf: 'string',
  tlsCertFile: 'string',
  tlsPrivateKeyFile: 'string',
  imageGCHighThresholdPercent: 'int32',
  imageGCLowThresholdPercent: 'int32',
  evictionMaxPodGracePeriod: 'int32',
  mergeDefaultEvictionSettings: 'bool',
  containerRuntimeEndpoint: 'string',
  cpuManagerPolicy: 'string',
  memoryManagerPolicy: 'string',
  topologyManagerPolicy: 'string',
  topologyManagerScope: 'string',
  reservedSystemCPUs: 'string',
  podPidsLimit: 'int64',
  nodeStatusMaxImages: 'int32',
  allowedUnsafeSysctls: '[]string',
  seccompDefault: 'bool',
  ...Object.fromEntries(Object.values(rateLimitFields).map((field) => [field, 'int32' as const])),
}

/** The command line of the kubelet's systemd unit. */
export function kubeletCommand(files: ConfigFiles): string[] {
  const dropIn = textOf(files, kubeletDropInPath) ?? ''
  const command = [...dropIn.matchAll(/^ExecStart=(.+)$/gm)].at(-1)?.[1]?.trim() ?? '/usr/bin/kubelet'
  const environment = new Map<string, string>()
  for (const [, pair] of dropIn.matchAll(/^Environment="?([^"\n]*)"?$/gm)) assign(environment, pair!)
  for (const [, path] of dropIn.matchAll(/^EnvironmentFile=-?(\S+)$/gm))
    for (const line of (textOf(files, path!) ?? '').split('\n')) assign(environment, line)
  return command
    .replace(/^[-@:+!]+/, '')
    .replace(/\$\{?(\w+)\}?/g, (_, name: string) => environment.get(name) ?? '')
    .split(/\s+/)
    .filter((word) => word !== '')
}

/**
 * Reads the kubelet's unit, flags, configuration and kubeconfig in upstream's order, and returns the settings or
 * upstream's startup error. `hasCertificates` means that the cluster has a PKI, so kubelets need certificates. Unit
 * changes apply without `systemctl daemon-reload`.
 */
export function readKubeletSettings(
  files: ConfigFiles,
  now: number,
  hasCertificates: boolean,
): KubeletSettings | KubeletStartFailure {
  const [executable = '', ...flags] = kubeletCommand(files)
  if (files.find(executable)?.kind !== 'file') return { executable }
  const values = readKubeletFlags(flags)
  if (typeof values === 'string') return { command: values }
  const configPath = values.get('config')
  let config: Record<string, unknown> = { ...legacyAccessFields }
  if (configPath !== undefined) {
    const read = readConfiguration(files, configPath)
    if (typeof read === 'string') return { command: read }
    config = read
  }
  const given = [
    ...flagSettings(flags.map(unquoted)),
    ...(configPath === undefined ? [] : readOwnFields(textOf(files, configPath)!)),
  ]
  const flagProblem = overlayFlags(config, values)
  if (flagProblem !== undefined) return { command: `failed to parse kubelet flag: ${flagProblem}` }
  overlayAccessFlags(config, values)
  const maxPods = config.maxPods as number | undefined
  const problems = [
    ...imageCollectionProblems(config),
    ...rateLimitProblems(config),
    ...readOnlyPortProblems(config),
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
  const clientCa = values.get('client-ca-file') ?? (typeof x509?.clientCAFile === 'string' ? x509.clientCAFile : '')
  if (clientCa !== '') {
    const text = textOf(files, clientCa)
    if (text === undefined)
      return {
        command: `failed to construct kubelet dependencies: unable to load client CA file ${clientCa}: open ${clientCa}: no such file or directory`,
      }
    if (!text.includes('-----BEGIN CERTIFICATE-----'))
      return {
        command: `failed to construct kubelet dependencies: unable to load client CA file ${clientCa}: data does not contain any valid RSA or ECDSA certificates`,
      }
  }
  const serving = readServingPair(files, config)
  if (typeof serving === 'string') return { command: `failed to load the serving certificate: ${serving}` }
  const certificates = values.get('cert-dir') ?? certificatesFolder
  const access = readKubeletAccess(
    files,
    {
      kubeconfig: values.get('kubeconfig') ?? '',
      bootstrap: hasCertificates ? (values.get('bootstrap-kubeconfig') ?? '') : '',
      certificates,
    },
    now,
  )
  if (typeof access === 'string') return { command: `failed to run Kubelet: ${access}` }
  const serverAccess = readServerAccess(config, values)
  if (typeof serverAccess === 'string') return { command: `failed to run Kubelet: ${serverAccess}` }
  const nodeProtection = readNodeProtection(config)
  if (typeof nodeProtection === 'string') return { command: `failed to run Kubelet: ${nodeProtection}` }
  const reservations = readReservations(config)
  if (typeof reservations === 'string') return { command: `failed to run Kubelet: ${reservations}` }
  return {
    access,
    given,
    clientAuthority: clientCa && files.readText(clientCa),
    serverAccess,
    serving,
    certificates,
    serverTlsBootstrap: config.serverTLSBootstrap === true,
    nodeProtection,
    reserved: reservations,
    limits: readLimits(config),
    configuration: config,
    taints: Array.isArray(config.registerWithTaints) ? (config.registerWithTaints as Taint[]) : [],
    ...(typeof config.podsPerCore === 'number' && config.podsPerCore > 0 ? { podsPerCore: config.podsPerCore } : {}),
    ...(Array.isArray(config.clusterDNS) ? { clusterDns: config.clusterDNS as string[] } : {}),
    ...(typeof config.clusterDomain === 'string' ? { clusterDomain: config.clusterDomain } : {}),
    ...(maxPods === undefined || maxPods === 0 ? {} : { podsMax: maxPods }),
    standardManifests: (values.get('pod-manifest-path') ?? config.staticPodPath) === '/etc/kubernetes/manifests',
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

function readConfiguration(files: ConfigFiles, path: string): Record<string, unknown> | string {
  const failed = (error: string): string =>
    `failed to load kubelet config file, path: ${path}, error: failed to load Kubelet config file ${path}, error ${error}`
  const text = textOf(files, path)
  if (text === undefined)
    return failed(
      `failed to read kubelet config file ${JSON.stringify(path)}, error: open ${path}: no such file or directory`,
    )
  if (text.trim() === '') return failed(`kubelet config file ${JSON.stringify(path)} was empty`)
  let value: unknown
  try {
    value = readOwnYaml(text)
  } catch (error) {
    const message = (error as Error).message
    return failed(
      `failed to decode: ${message.startsWith('error converting') ? message : `error converting YAML to JSON: ${message}`}`,
    )
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return failed(
      'failed to decode: couldn\'t get version/kind; json parse error: json: cannot unmarshal string into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }',
    )
  const config = { ...(value as Record<string, unknown>) }
  if (typeof config.kind !== 'string' || config.kind === '')
    return failed(`failed to decode: Object 'Kind' is missing in '${JSON.stringify(config).slice(0, 400)}'`)
  if (config.kind !== 'KubeletConfiguration' || config.apiVersion !== 'kubelet.config.k8s.io/v1beta1')
    return failed(
      `failed to decode: no kind ${JSON.stringify(config.kind)} is registered for version ${JSON.stringify(config.apiVersion ?? '')} in scheme "k8s.io/kubernetes/pkg/kubelet/apis/config/scheme/scheme.go:33"`,
    )
  for (const [name, type] of Object.entries(fields)) {
    const field = config[name]
    if (field === undefined || field === null || fits(field, type)) continue
    const given = Array.isArray(field) ? 'array' : typeof field === 'boolean' ? 'bool' : typeof field
    return failed(
      `failed to decode: json: cannot unmarshal ${given} into Go struct field KubeletConfiguration.${name} of type ${type}`,
    )
  }
  const problem = nodeProtectionDecodeProblem(config) ?? accessDecodeProblem(config)
  return problem === undefined ? config : failed(`failed to decode: ${problem}`)
}

/** Flags that override a configuration field, and the format of each flag's value. */
const fieldFlags: Readonly<Record<string, readonly [field: string, kind: '<' | '=' | 'number' | 'text' | 'bool']>> = {
  'eviction-hard': ['evictionHard', '<'],
  'eviction-soft': ['evictionSoft', '<'],
  'eviction-soft-grace-period': ['evictionSoftGracePeriod', '='],
  'eviction-minimum-reclaim': ['evictionMinimumReclaim', '='],
  'eviction-pressure-transition-period': ['evictionPressureTransitionPeriod', 'text'],
  'eviction-max-pod-grace-period': ['evictionMaxPodGracePeriod', 'number'],
  'kube-reserved': ['kubeReserved', '='],
  'system-reserved': ['systemReserved', '='],
  'reserved-cpus': ['reservedSystemCPUs', 'text'],
  'cpu-manager-policy': ['cpuManagerPolicy', 'text'],
  'memory-manager-policy': ['memoryManagerPolicy', 'text'],
  'topology-manager-policy': ['topologyManagerPolicy', 'text'],
  'topology-manager-scope': ['topologyManagerScope', 'text'],
  'tls-cert-file': ['tlsCertFile', 'text'],
  'tls-private-key-file': ['tlsPrivateKeyFile', 'text'],
  'resolv-conf': ['resolvConf', 'text'],
  'fail-swap-on': ['failSwapOn', 'bool'],
  'seccomp-default': ['seccompDefault', 'bool'],
  'pods-per-core': ['podsPerCore', 'number'],
  'pod-max-pids': ['podPidsLimit', 'number'],
  'read-only-port': ['readOnlyPort', 'number'],
  'max-pods': ['maxPods', 'number'],
  'image-gc-high-threshold': ['imageGCHighThresholdPercent', 'number'],
  'image-gc-low-threshold': ['imageGCLowThresholdPercent', 'number'],
  ...Object.fromEntries(Object.entries(rateLimitFields).map(([flag, field]) => [flag, [field, 'number'] as const])),
}

/** Applies flags on top of the configuration. Returns the error for an invalid flag. */
function overlayFlags(config: Record<string, unknown>, values: ReadonlyMap<string, string>): string | undefined {
  for (const [flag, [field, kind]] of Object.entries(fieldFlags)) {
    const text = values.get(flag)
    if (text === undefined) continue
    const invalid = (why: string): string => `invalid argument ${JSON.stringify(text)} for "--${flag}" flag: ${why}`
    if (kind === 'bool') config[field] = parseBool(text)
    else if (kind === 'number') config[field] = Number(text)
    else if (kind === 'text') config[field] = text
    else {
      const pairs = text.split(',').filter((pair) => pair !== '')
      if (pairs.some((pair) => !pair.includes(kind))) return invalid(`malformed pair, expect string${kind}string`)
      config[field] = Object.fromEntries(
        pairs.map((pair) => [pair.slice(0, pair.indexOf(kind)).trim(), pair.slice(pair.indexOf(kind) + 1).trim()]),
      )
    }
  }
  return undefined
}

function fits(value: unknown, type: FieldType): boolean {
  if (type === 'bool') return typeof value === 'boolean'
  if (type === 'int32' || type === 'int64') return Number.isInteger(value)
  if (type === 'string') return typeof value === 'string'
  if (type === '[]string') return Array.isArray(value) && value.every((each) => typeof each === 'string')
  return typeof value === 'object'
}

function assign(environment: Map<string, string>, line: string): void {
  const match = /^\s*([A-Za-z_]\w*)=(.*?)\s*$/.exec(line)
  if (match) environment.set(match[1]!, match[2]!.replace(/^(["'])(.*)\1$/, '$2'))
}

function textOf(files: ConfigFiles, path: string): string | undefined {
  try {
    return files.readText(path)
  } catch (error) {
    if (error instanceof FileError) return undefined
    throw error
  }
}

import { applyMergePatch } from '../../../api/machinery/merge-patch.ts'
import type { Setting } from '../../../api/machinery/settings/settings.ts'
import { nodeProtectionDecodeProblem } from './eviction.ts'
import { folderOf, resolved, textOf, type ConfigFiles } from './files.ts'
import { rateLimitFields } from './rate-limits.ts'
import { accessDecodeProblem, legacyAccessFields } from './server-access.ts'
import { invalidYaml, readOwnFields, readOwnYaml } from './yaml-cache.ts'
import { because, type FailureCause } from '../../../kernel/failure-cause.ts'

type FieldType = 'bool' | 'int32' | 'int64' | 'string' | '[]string' | 'object'

/** Configuration fields that are type-checked, with their Go types. */
const fields: Readonly<Record<string, FieldType>> = {
  address: 'string',
  enableServer: 'bool',
  registerNode: 'bool',
  providerID: 'string',
  podCIDR: 'string',
  runtimeRequestTimeout: 'string',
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

/** Fields that name a file. A relative one starts at the configuration file, or for a flag at the working directory. */
export const pathFields = ['staticPodPath', 'tlsCertFile', 'tlsPrivateKeyFile', 'resolvConf'] as const

/** Reads `--config`, then the `.conf` files of `--config-dir`. Returns upstream's error if one is invalid. */
export function readConfigFiles(
  files: ConfigFiles,
  path: string,
  dropIns: string,
): { config: Record<string, unknown>; given: Setting[] } | Error {
  if (dropIns && files.find(dropIns)?.kind !== 'directory')
    return because(
      new Error(
        `failed to merge kubelet configs: failed to walk through kubelet dropin directory "${dropIns}": lstat ${dropIns}: no such file or directory`,
      ),
      { reason: 'missing-file', path: dropIns },
    )
  const names = dropIns ? files.list(dropIns).filter((name) => name.endsWith('.conf')) : []
  let config: Record<string, unknown> = { ...legacyAccessFields }
  const given: Setting[] = []
  for (const each of [...(path ? [path] : []), ...names.sort().map((name) => `${dropIns}/${name}`)]) {
    const read = readConfiguration(files, each)
    if (read instanceof Error) return read
    for (const field of pathFields) if (read[field]) read[field] = resolved(folderOf(each), read[field] as string)
    config = each === path ? read : (applyMergePatch(config, read) as typeof config)
    given.push(...readOwnFields(files.readText(each)))
  }
  return { config, given }
}

function readConfiguration(files: ConfigFiles, path: string): Record<string, unknown> | Error {
  const failed = (error: string, cause: FailureCause = { reason: 'invalid-file', path }): Error =>
    because(
      new Error(
        `failed to load kubelet config file, path: ${path}, error: failed to load Kubelet config file ${path}, error ${error}`,
      ),
      cause,
    )
  const at = (field: string, ...known: string[]): FailureCause => ({ reason: 'invalid-file', path, field, known })
  const text = textOf(files, path)
  if (text === undefined)
    return failed(
      `failed to read kubelet config file ${JSON.stringify(path)}, error: open ${path}: no such file or directory`,
      { reason: 'missing-file', path },
    )
  if (text.trim() === '') return failed(`kubelet config file ${JSON.stringify(path)} was empty`)
  let value: unknown
  try {
    value = readOwnYaml(text)
  } catch (error) {
    const message = (error as Error).message
    return failed(
      `failed to decode: ${message.startsWith('error converting') ? message : `error converting YAML to JSON: ${message}`}`,
      invalidYaml(path, text, error),
    )
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return failed(
      'failed to decode: couldn\'t get version/kind; json parse error: json: cannot unmarshal string into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }',
    )
  const config = { ...(value as Record<string, unknown>) }
  if (typeof config.kind !== 'string' || config.kind === '')
    return failed(
      `failed to decode: Object 'Kind' is missing in '${JSON.stringify(config).slice(0, 400)}'`,
      at('kind', 'KubeletConfiguration'),
    )
  if (config.kind !== 'KubeletConfiguration' || config.apiVersion !== 'kubelet.config.k8s.io/v1beta1')
    return failed(
      `failed to decode: no kind ${JSON.stringify(config.kind)} is registered for version ${JSON.stringify(config.apiVersion ?? '')} in scheme "k8s.io/kubernetes/pkg/kubelet/apis/config/scheme/scheme.go:33"`,
      config.kind === 'KubeletConfiguration'
        ? at('apiVersion', 'kubelet.config.k8s.io/v1beta1')
        : at('kind', 'KubeletConfiguration'),
    )
  for (const [name, type] of Object.entries(fields)) {
    const field = config[name]
    if (field === undefined || field === null || fits(field, type)) continue
    const given = Array.isArray(field) ? 'array' : typeof field === 'boolean' ? 'bool' : typeof field
    return failed(
      `failed to decode: json: cannot unmarshal ${given} into Go struct field KubeletConfiguration.${name} of type ${type}`,
      at(name),
    )
  }
  const problem = nodeProtectionDecodeProblem(config) ?? accessDecodeProblem(config)
  return problem === undefined ? config : failed(`failed to decode: ${problem}`)
}

function fits(value: unknown, type: FieldType): boolean {
  if (type === 'bool') return typeof value === 'boolean'
  if (type === 'int32' || type === 'int64') return Number.isInteger(value)
  if (type === 'string') return typeof value === 'string'
  if (type === '[]string') return Array.isArray(value) && value.every((each) => typeof each === 'string')
  return typeof value === 'object'
}

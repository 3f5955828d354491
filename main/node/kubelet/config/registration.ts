import type { Taint } from '../../../api/generated/types.ts'
import { forbiddenLabelChanges } from '../../../api/kinds/core/cluster/node-labels.ts'
import { parseIp } from '../../../api/machinery/ip.ts'
import { isLabelValue, isQualifiedName } from '../../../api/machinery/names.ts'
import type { Setting } from '../../../api/machinery/settings/settings.ts'

/** What the kubelet's flags say about its Node. */
export interface Registration {
  readonly nodeName: string
  /** Empty if the kubelet chooses. */
  readonly nodeIps: readonly string[]
  readonly labels: Readonly<Record<string, string>>
  readonly taints: readonly Taint[]
  readonly hasCloudProvider: boolean
}

const entries = (list = ''): string[] => list.split(',').flatMap((entry) => entry.trim() || [])

/** Returns upstream's error for an invalid flag. */
export function readRegistration(
  flags: ReadonlyMap<string, string>,
  given: readonly Setting[],
  { registerWithTaints }: Readonly<Record<string, unknown>>,
  hostname: string,
): Registration | string {
  const invalid = (flag: string, why: string): string =>
    `failed to parse kubelet flag: invalid argument ${JSON.stringify(flags.get(flag))} for "--${flag}" flag: ${why}`
  const pairs = given.filter(({ name }) => name === '--node-labels').flatMap(({ value }) => entries(value))
  if (pairs.some((pair) => !pair.includes('='))) return invalid('node-labels', 'malformed pair, expect string=string')
  const labels = Object.fromEntries(pairs.map((pair) => pair.split(/=(.*)/s, 2) as [string, string]))
  const problem = labelProblem(labels)
  if (problem) return `failed to validate kubelet flags: ${problem}`
  const taints: Taint[] = []
  for (const word of entries(flags.get('register-with-taints'))) {
    const [, key = '', value, effect = ''] = /^([^=:]*)(?:=([^=:]*))?:([^:]*)$/.exec(word) ?? []
    if (isQualifiedName(key).length > 0) return invalid('register-with-taints', `invalid taint spec: ${word}`)
    if (!['NoSchedule', 'PreferNoSchedule', 'NoExecute'].includes(effect))
      return invalid('register-with-taints', `invalid taint effect: ${effect}, unsupported taint effect`)
    taints.push({ key, ...(value && { value }), effect })
  }
  const nodeName = (flags.get('hostname-override') || hostname).trim().toLowerCase()
  if (nodeName === '') return 'failed to run Kubelet: empty hostname is invalid'
  const nodeIps = entries(flags.get('node-ip')).filter((address) => parseIp(address)?.bits)
  if (new Set(nodeIps.map((address) => address.includes(':'))).size < nodeIps.length)
    return `failed to run Kubelet: bad --node-ip ${JSON.stringify(flags.get('node-ip'))}: must contain either a single IP or a dual-stack pair of IPs`
  return {
    nodeName,
    nodeIps,
    labels,
    taints:
      flags.has('register-with-taints') || !Array.isArray(registerWithTaints)
        ? taints
        : (registerWithTaints as Taint[]),
    hasCloudProvider: flags.get('cloud-provider') === 'external',
  }
}

function labelProblem(labels: Readonly<Record<string, string>>): string | undefined {
  const reserved = forbiddenLabelChanges(labels, undefined)
  if (reserved.length > 0)
    return `unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [${reserved.join(' ')}]\n--node-labels in the 'kubernetes.io' namespace must begin with an allowed prefix (kubelet.kubernetes.io, node.kubernetes.io) or be in the specifically allowed set`
  const problems = Object.entries(labels).flatMap(([key, value]) => [
    ...isQualifiedName(key).map((text) => `'${key}' - ${text}`),
    ...isLabelValue(value).map((text) => `'${value}' - ${text}`),
  ])
  return problems.length > 0 ? `invalid node labels: ${problems.join('; ')}` : undefined
}

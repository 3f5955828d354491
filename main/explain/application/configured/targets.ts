/** What an address in a pod's settings stands for. */
import { isInternetAddress, nameKind } from '../../../api/machinery/internet.ts'
import { parseIp } from '../../../api/machinery/ip.ts'
import { lookUpName } from '../../diagnosis/judges/name.ts'
import type { Snapshot, Stored } from '../../diagnosis/snapshot.ts'
import type { Setting } from './settings.ts'

export type Target =
  | { readonly type: 'service'; readonly service: Stored<'Service'>; readonly member: string | undefined }
  | { readonly type: 'missing'; readonly namespace: string; readonly name: string }
  | { readonly type: 'external'; readonly host: string }

/** Values that switch a setting off, or mean the pod itself. */
const noHost =
  /^(?:localhost|local|none|null|nil|true|false|yes|no|on|off|auto|default|disabled?|enabled?|unset|empty|any|all|host|hostname|changeme|todo|https?|tcp|udp|grpc|unix|stdout|stderr|kubernetes|.)$|\.local(?:host|domain)$/

const fileName = /\.(?:sh|py|js|json|ya?ml|conf|txt|log|sock|xml|html?)$/

export function targetOf(setting: Setting, pod: Stored<'Pod'>, snapshot: Snapshot): Target | undefined {
  const { host, certainty, isSecret, form } = setting
  const own = pod.metadata.namespace ?? ''
  const mayBeNew = certainty === 'certain' && !isSecret
  if (parseIp(host)) {
    const service = snapshot.serviceAt(host)
    if (service) return { type: 'service', service, member: undefined }
    return mayBeNew && !setting.isLink && isInternetAddress(host) ? { type: 'external', host } : undefined
  }
  const { service, member, labels, domain } = lookUpName(host, own, snapshot)
  const isMember = member === undefined || domain !== undefined || /-\d+$/.test(member) || certainty === 'certain'
  if (service && isMember && labels.length <= 3 && (certainty !== 'qualified' || labels.length > 1))
    return { type: 'service', service, member }
  if (isSecret || noHost.test(host) || (!mayBeNew && domain === undefined)) return undefined

  const [name = '', namespace = own] = labels.slice(-2)
  const isShort = labels.length === 1
  // `NAMESPACE.svc` is a suffix.
  if (isShort && domain !== undefined) return undefined
  if (domain !== undefined || isShort || (labels.length === 2 && snapshot.get('Namespace', namespace))) {
    // A file's short names are often its own aliases, and a pod knows its own name.
    const isOwn = isShort && (form === 'file' || name === pod.spec?.hostname || name === pod.metadata.name)
    const isMissing = !isOwn && labels.length <= 3 && snapshot.lacks('Service', name, namespace)
    return isMissing && (mayBeNew || form !== 'file') ? { type: 'missing', namespace, name } : undefined
  }
  const kind = nameKind(host)
  const isExternal = kind === 'public' || kind === 'private' || (kind === 'ambiguous' && labels.length > 2)
  return isExternal && !setting.isLink && !fileName.test(host) ? { type: 'external', host } : undefined
}

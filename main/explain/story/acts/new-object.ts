/** Says what a new object is for, as marked text. */
import type { NetworkPolicy } from '../../../api/generated/types.ts'
import { isAliasOfAddress } from '../../../api/kinds/discovery/service-endpoints.ts'
import { compilePolicy, type CompiledRule } from '../../../api/kinds/networking/policy-rules.ts'
import { formatSelector, isEverything } from '../../../api/machinery/labels.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { peerText, portsText } from '../../diagnosis/judges/policy-text.ts'
import { fieldAt, leavesOf, pathText } from '../../objects/field-path.ts'
import { valueMax, valueText } from '../../objects/change-words.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

/** A spec with more fields is left out. */
const settingsMax = 5

function serviceGist(text: (path: string) => string | undefined): Prose {
  if (isAliasOfAddress({ spec: { type: text('spec.type'), externalName: text('spec.externalName') } }))
    return '. DNS has no record for it, because its `externalName` is an IP address'
  if (text('spec.externalName'))
    return prose`. It is a DNS alias (CNAME) for ${code(text('spec.externalName'))}, and has no cluster IP and no endpoints`
  const isHeadless = text('spec.clusterIP') === 'None'
  const type = isHeadless ? '' : ` of type ${text('spec.type')}`
  const headless = isHeadless ? '. It is headless, so DNS answers with its pods’ own addresses' : ''
  const selector = text('spec.selector')
  if (selector) return prose`${type} for the pods with ${code(selector)}${headless}`
  return `${type}${headless}. It has no selector, so no controller fills in its endpoints`
}

function policyGist(object: NetworkPolicy): Prose {
  const { selects, namespace, ingress, egress } = compilePolicy(object)
  const allowed = (rules: readonly CompiledRule[], traffic: string, side: string): string => {
    const texts = rules.flatMap(({ peers = [undefined], ports }) =>
      peers.map((peer) => `${peerText(peer, namespace, true)}${ports ? ` on ${portsText(ports)}` : ''}`),
    )
    return texts.length > 0 ? `${traffic} connections ${side} ${proseList(texts, 3)}` : `no ${traffic} connections`
  }
  const rules = [ingress && allowed(ingress, 'incoming', 'from'), egress && allowed(egress, 'outgoing', 'to')]
  const pods = isEverything(selects)
    ? 'all pods of its namespace'
    : prose`the pods with ${code(formatSelector(selects))}`
  return prose`, which selects ${pods}. It allows ${rules.filter(Boolean).join('. It allows ')}`
}

/** Completes a sentence that ends with the new object's name. */
export function gistText(object: KubeObject): Prose {
  const text = (path: string): string | undefined => {
    const value = fieldAt(object, path.split('.'))
    const shown = value === undefined ? '' : valueText(value, path.split('.'))
    return shown === '' || shown.length > valueMax ? undefined : shown
  }
  const image = ['spec', 'spec.template.spec', 'spec.jobTemplate.spec.template.spec']
    .map((spec) => fieldAt(object, [...spec.split('.'), 'containers', 0, 'image']))
    .find((each): each is string => typeof each === 'string' && each.length <= valueMax)
  const hook = object.metadata.annotations?.['helm.sh/hook']
  if (hook && hook.length <= valueMax) return prose`, which is a ${code(hook)} hook of the chart`
  const replicas = text('spec.replicas')
  if (image && replicas) return prose` with ${replicas} ${replicas === '1' ? 'replica' : 'replicas'} of ${code(image)}`
  if (image && text('spec.nodeName'))
    return prose`, which runs ${code(image)}. Its ${code('nodeName')} is ${code(text('spec.nodeName'))}, so it skips the scheduler`
  if (image)
    return prose`, which runs ${code(image)}${text('spec.schedule') ? prose` on the schedule ${code(text('spec.schedule'))}` : ''}`
  if (object.kind === 'Service') return serviceGist(text)
  if (object.kind === 'NetworkPolicy') return policyGist(object as NetworkPolicy)
  if (object.kind === 'ResourceQuota' && text('spec.hard')) return prose` with the limits ${code(text('spec.hard'))}`
  if (object.kind === 'PersistentVolumeClaim')
    return `, which requests ${text('spec.resources.requests.storage')} of storage`
  if (/^(Cluster)?RoleBinding$/.test(object.kind ?? '') && text('subjects.0.name'))
    return prose`, which grants ${text('roleRef.kind')} ${code(text('roleRef.name'))} to ${text('subjects.0.kind')} ${code(text('subjects.0.name'))}${text('subjects.1.name') ? ' and others' : ''}`
  const settings = leavesOf(fieldAt(object, ['spec']) ?? {}).filter(
    ({ path }) => !/^(kind|apiVersion)$/.test(String(path.at(-1))),
  )
  // A path through nested lists, as in an Ingress's rules, does not read as words.
  if (settings.some(({ path }) => path.filter((key) => typeof key === 'number').length > 1)) return ''
  const shown = settings.map(
    ({ path, value }) => `${pathText(path.filter((key) => key !== 'matchLabels'))}: ${String(value)}`,
  )
  const isBrief = shown.length > 0 && shown.length <= settingsMax && shown.every((each) => each.length <= valueMax)
  return isBrief && object.kind !== 'Namespace' ? prose` with ${proseList(shown.map(code), settingsMax)}` : ''
}

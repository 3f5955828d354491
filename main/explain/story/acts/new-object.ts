/** What a new object is for. */
import { lowerFirst } from '../../../../preload/contract/letter-case.ts'
import type { NetworkPolicy } from '../../../api/generated/types.ts'
import { isAliasOfAddress } from '../../../api/kinds/discovery/service-endpoints.ts'
import { compilePolicy, type CompiledRule } from '../../../api/kinds/networking/policy-rules.ts'
import { formatSelector, isEverything } from '../../../api/machinery/labels.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { peerText, portsText } from '../../diagnosis/judges/policy-text.ts'
import { fieldAt, leavesOf, pathText } from '../../objects/field-path.ts'
import { valueMax, valueText } from '../../objects/change-words.ts'

/** A spec with more fields is not told. */
const settingsMax = 5

function serviceGist(text: (path: string) => string | undefined): string {
  if (isAliasOfAddress({ spec: { type: text('spec.type'), externalName: text('spec.externalName') } }))
    return ', for which DNS has no record, because its externalName is an IP address'
  if (text('spec.externalName'))
    return `, a name for which DNS answers with ${text('spec.externalName')} (a CNAME), with no cluster IP and no endpoints`
  const type =
    text('spec.clusterIP') === 'None'
      ? 'headless, so that DNS answers with its pods’ own addresses'
      : `of type ${text('spec.type')}`
  const selector = text('spec.selector')
  return selector
    ? `, for the pods with ${selector}, ${type}`
    : `, ${type}, with no selector, so no controller fills its endpoints`
}

function policyGist(object: NetworkPolicy): string {
  const { selects, namespace, ingress, egress } = compilePolicy(object)
  const allowed = (rules: readonly CompiledRule[], traffic: string, side: string): string => {
    const texts = rules.flatMap(({ peers = [undefined], ports }) =>
      peers.map((peer) => `${lowerFirst(peerText(peer, namespace))}${ports ? ` on ${portsText(ports)}` : ''}`),
    )
    return texts.length > 0 ? `${traffic} connections ${side} ${proseList(texts, 3)}` : `no ${traffic} connection`
  }
  const rules = [ingress && allowed(ingress, 'incoming', 'from'), egress && allowed(egress, 'outgoing', 'to')]
  const pods = isEverything(selects) ? 'all pods of its namespace' : `the pods with ${formatSelector(selects)}`
  return `, which selects ${pods}, and allows ${rules.filter(Boolean).join(', and ')}`
}

/** The rest of a sentence about the object's creation. */
export function gistText(object: KubeObject): string {
  const text = (path: string): string | undefined => {
    const value = fieldAt(object, path.split('.'))
    const shown = value === undefined ? '' : valueText(value, path.split('.'))
    return shown === '' || shown.length > valueMax ? undefined : shown
  }
  const image = ['spec', 'spec.template.spec', 'spec.jobTemplate.spec.template.spec']
    .map((spec) => fieldAt(object, [...spec.split('.'), 'containers', 0, 'image']))
    .find((each): each is string => typeof each === 'string' && each.length <= valueMax)
  const hook = object.metadata.annotations?.['helm.sh/hook']
  if (hook && hook.length <= valueMax) return `, a ${hook} hook of the chart`
  const replicas = text('spec.replicas')
  if (image && replicas) return `, with ${replicas} ${replicas === '1' ? 'replica' : 'replicas'} of ${image}`
  if (image && text('spec.nodeName'))
    return `, which runs ${image} and skips the scheduler with nodeName ${text('spec.nodeName')}`
  if (image) return `, which runs ${image}${text('spec.schedule') ? ` on the schedule "${text('spec.schedule')}"` : ''}`
  if (object.kind === 'Service') return serviceGist(text)
  if (object.kind === 'NetworkPolicy') return policyGist(object as NetworkPolicy)
  if (object.kind === 'ResourceQuota' && text('spec.hard')) return `, with the limits ${text('spec.hard')}`
  if (object.kind === 'PersistentVolumeClaim') return `, for ${text('spec.resources.requests.storage')}`
  if (/^(Cluster)?RoleBinding$/.test(object.kind ?? '') && text('subjects.0.name'))
    return `, which gives ${text('roleRef.kind')} ${text('roleRef.name')} to ${text('subjects.0.kind')} ${text('subjects.0.name')}${text('subjects.1.name') ? ' and others' : ''}`
  const settings = leavesOf(fieldAt(object, ['spec']) ?? {}).filter(
    ({ path }) => !/^(kind|apiVersion)$/.test(String(path.at(-1))),
  )
  // A path through nested lists, as in an Ingress's rules, does not read as words.
  if (settings.some(({ path }) => path.filter((key) => typeof key === 'number').length > 1)) return ''
  const shown = settings.map(
    ({ path, value }) => `${pathText(path.filter((key) => key !== 'matchLabels'))} ${String(value)}`,
  )
  const isBrief = shown.length > 0 && shown.length <= settingsMax && shown.every((each) => each.length <= valueMax)
  return isBrief && object.kind !== 'Namespace' ? `, with ${proseList(shown, settingsMax)}` : ''
}

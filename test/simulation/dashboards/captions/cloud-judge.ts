import { unmarked } from '../../../../main/text/marked-text.ts'
import { callCaption, mainCall } from '../../../../renderer/dashboards/cloud/call-text.ts'
import { recordsOf } from '../../support/history.ts'
import type { Judge } from './reading.ts'

export const judge: Judge = ({ lab, subject, command, step, at, changes, check, claim }) => {
  const record = mainCall(recordsOf(lab, 'cloud-call', { subject, step: step?.focus, at }).focus)
  if (!record) {
    const { startedAt = Infinity, endedAt = 0 } = command ?? {}
    const created = changes.filter(({ type, time }) => type === 'ADDED' && time >= startedAt && time <= endedAt)
    const served = changes.find(
      ({ object, time }) =>
        object.status?.loadBalancer?.ingress &&
        time <= (at ?? Infinity) &&
        created.some((each) => each.object.metadata.uid === object.metadata.uid),
    )
    return check('The cloud controller manager has had no part.', !served, `${served?.key} got an address`)
  }
  const { facts, objects, time } = record
  const caption = unmarked(callCaption(facts))
  const versions = changes.filter(({ key }) => key === objects[0])
  const before = versions.filter((change) => change.time <= time).map(({ object }) => object)
  if (facts.operation === 'PutLoadBalancer')
    check(
      caption,
      before.some(({ spec }) => spec.type === 'LoadBalancer'),
      'it was never of that type',
    )
  const isDeleted = before.some(({ metadata }) => metadata.deletionTimestamp)
  if (
    claim(
      caption,
      /^Service \S+ was deleted/,
      facts.operation === 'DeleteLoadBalancer' && facts.state === 'done' && isDeleted,
    )
  )
    check(caption, isDeleted, 'it had not been deleted')
  const hasAddress = facts.operation === 'PutLoadBalancer' && facts.state === 'done'
  const [address] = claim(caption, /(?:external IP|updated the load balancer) ([\d.]+\d)/, hasAddress) ?? []
  const addresses = versions.flatMap(({ object }) => object.status?.loadBalancer?.ingress?.[0]?.ip ?? [])
  if (address && addresses.length > 0) check(caption, addresses.includes(address), `its status had ${addresses}`)
}

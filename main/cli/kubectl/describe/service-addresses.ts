import type { IPAddress, ServiceCIDR } from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { DescribeContext } from './describer.ts'
import { Description, timeText } from './description.ts'
import { describeEvents, eventsOf } from './events.ts'
import { describeAnnotations, describeLabels } from './labels.ts'

function heading({ metadata }: KubeObject): Description {
  const out = new Description()
  out.line(`Name:\t${metadata.name}`)
  describeLabels(out, 'Labels', metadata.labels)
  describeAnnotations(out, 'Annotations', metadata.annotations)
  return out
}

export async function describeServiceCidr(range: ServiceCIDR, describing: DescribeContext): Promise<Description> {
  const out = heading(range)
  const conditions = range.status?.conditions ?? []
  out.line(`CIDRs:\t${range.spec?.cidrs?.join(', ') ?? ''}`)
  if (conditions.length > 0) {
    out.line('Status:')
    out.line('Conditions:')
    out.write(1, 'Type\tStatus\tLastTransitionTime\tReason\tMessage\n')
    out.write(1, '----\t------\t------------------\t------\t-------\n')
  }
  for (const { type, status, lastTransitionTime, reason, message } of conditions)
    out.write(1, `${type}\t${status}\t${timeText(lastTransitionTime)}\t${reason}\t${message}\n`)
  describeEvents(out, await eventsOf(range, describing), describing.now)
  return out
}

export async function describeIpAddress(address: IPAddress, describing: DescribeContext): Promise<Description> {
  const out = heading(address)
  if (address.spec?.parentRef) {
    const { group = '', resource, namespace = '', name } = address.spec.parentRef
    out.line('Parent Reference:')
    out.write(1, `Group:\t${group}\n`)
    out.write(1, `Resource:\t${resource}\n`)
    out.write(1, `Namespace:\t${namespace}\n`)
    out.write(1, `Name:\t${name}\n`)
  }
  describeEvents(out, await eventsOf(address, describing), describing.now)
  return out
}

import type { StepRecorder } from '../../api/client/loop/registry.ts'
import { proseList } from '../../api/machinery/prose-list.ts'
import { counted } from '../../api/client/loop/wording.ts'
import { jsonEqual } from '../../api/machinery/equality.ts'
import { hostPort } from '../../kernel/network/connection.ts'
import { code, prose } from '../../text/marked-text.ts'
import { internalEndpoints, type ServicePortRules } from './service-rules.ts'
import { objectKey, type OwnDecision } from '../../api/machinery/component-record.ts'

const frontOf = ({ protocol, clusterIp, port }: ServicePortRules): string =>
  `${protocol} ${hostPort({ address: clusterIp, port })}`

/** Tells a step how one Service's rules change. */
export function reportRules(
  step: StepRecorder,
  before: readonly ServicePortRules[],
  after: readonly ServicePortRules[],
): void {
  if (jsonEqual(before, after)) return step.explain('The node’s rules already match the Service and its endpoints.')
  for (const front of before.map(frontOf))
    if (!after.map(frontOf).includes(front)) step.changedRules(`${front} removed`)
  for (const rules of after) {
    const backends = proseList(internalEndpoints(rules).map(hostPort))
    step.changedRules(`${frontOf(rules)} → ${backends || (rules.anyEndpoints ? 'DROP' : 'REJECT')}`)
  }
  if (after.length === 0) return step.explain('The Service is gone or has no cluster IP, so its rules are removed.')
  const count = Math.max(...after.map((rules) => internalEndpoints(rules).length))
  step.explain(
    count === 0
      ? 'The Service has no usable endpoint, so its rules let no connection through.'
      : `The Service has ${counted(count, 'usable endpoint')}, so its rules send new connections there.`,
  )
}

export const hasEndpoints = ({ anyEndpoints }: ServicePortRules): boolean => anyEndpoints

/** It names no node, because every kube-proxy decides the same. */
export const rejectsConnections = (key: string): OwnDecision => ({
  type: 'acts',
  object: objectKey('Service', key),
  isMinor: true,
  saw: prose`Service ${code(key.split('/')[1])} has no ready endpoint`,
  action: 'rejects connections to the Service',
  label: 'connections are rejected',
})

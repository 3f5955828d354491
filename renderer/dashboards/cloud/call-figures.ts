/** The figures of the cloud controller manager's last minute. */
import type { LabelOf, TallyRow } from '../../../preload/contract/tally.ts'
import type { cloudCalls, CloudPairKind } from '../../../preload/contract/topics/cloud.ts'
import { groupOf, groupsOf, type Group } from '../now/counts.ts'

export type CallLabel = LabelOf<typeof cloudCalls>
type CallRow = TallyRow<CallLabel>

export interface CallFigures {
  readonly all: Group<CallLabel>
  readonly failed: Group<CallLabel>
}

const resources: Readonly<Record<CloudPairKind, string>> = { service: 'LoadBalancer', node: 'Instance', route: 'Route' }

/** A resource that is not there is a normal answer, as before it is created. */
export const hasFailed = ({ labels: { code } }: CallRow): boolean =>
  code === '' || (Number(code) >= 400 && code !== '404')

/** The calls about one kind of pair. */
export function callFigures(rows: readonly CallRow[], kind: CloudPairKind): CallFigures {
  const own = rows.filter(({ labels }) => labels.operation.includes(resources[kind]))
  return { all: groupOf(own), failed: groupOf(own.filter(hasFailed)) }
}

export const operationFigures = (rows: readonly CallRow[]): Group<CallLabel>[] =>
  groupsOf(rows, ({ labels }) => labels.operation)

export function describeCall(row: CallRow): string {
  const { operation, name, code } = row.labels
  const call = name ? `${operation} ${name}` : operation
  if (hasFailed(row)) return `${call}: ${code ? `failed with ${code}` : 'no answer'}`
  return code === '404' ? `${call}: not found` : call
}

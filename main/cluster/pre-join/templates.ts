import type { ClusterOptions } from '../spec/cluster-options.ts'
import type { MachineSpec } from '../spec/spec.ts'

/** Labs of up to this many nodes run every worker's TLS bootstrap and registration. */
const fullBootNodesMax = 50

/** The workers that a new lab starts as already joined, each with its template: the first worker of the same size,
 *  runtime and labels, which joins in full. Cloud instances always join in full, since the cloud initializes them. */
export function preJoinTemplates({ spec }: Pick<ClusterOptions, 'spec'>): Map<string, string> {
  const templates = new Map<string, string>()
  if (spec.machines.length <= fullBootNodesMax || spec.cloud || spec.bare) return templates
  const firstOfShape = new Map<string, string>()
  for (const machine of spec.machines) {
    if (machine.role !== 'worker') continue
    const shape = shapeOf(machine)
    const first = firstOfShape.get(shape)
    if (first === undefined) firstOfShape.set(shape, machine.name)
    else templates.set(machine.name, first)
  }
  return templates
}

const shapeOf = (machine: MachineSpec): string => JSON.stringify({ ...machine, name: '', address: '' })

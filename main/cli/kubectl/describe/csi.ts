import type { CSINode, VolumeAttributesClass } from '../../../api/generated/types.ts'
import type { DescribeContext } from './describer.ts'
import { Description, timeText } from './description.ts'
import { describeEvents, eventsOf } from './events.ts'
import { describeAnnotations, describeLabels, labelLine } from './labels.ts'

export async function describeCsiNode(node: CSINode, describing: DescribeContext): Promise<Description> {
  const { metadata, spec } = node
  const out = new Description()
  out.line(`Name:\t${metadata.name}`)
  describeLabels(out, 'Labels', metadata.labels)
  describeAnnotations(out, 'Annotations', metadata.annotations)
  out.line(`CreationTimestamp:\t${timeText(metadata.creationTimestamp)}`)
  out.line('Spec:')
  if (spec.drivers) out.write(1, 'Drivers:\n')
  for (const { name, nodeID, allocatable, topologyKeys } of spec.drivers ?? []) {
    out.write(2, `${name}:\n`)
    out.write(3, `Node ID:\t${nodeID}\n`)
    if (allocatable?.count !== undefined) {
      out.write(3, 'Allocatables:\n')
      out.write(4, `Count:\t${allocatable.count}\n`)
    }
    if (topologyKeys) out.write(3, `Topology Keys:\t[${topologyKeys.join(' ')}]\n`)
  }
  describeEvents(out, await eventsOf(node, describing), describing.now)
  return out
}

export async function describeAttributesClass(
  attributes: VolumeAttributesClass,
  describing: DescribeContext,
): Promise<Description> {
  const out = new Description()
  out.line(`Name:\t${attributes.metadata.name}`)
  out.line(`Annotations:\t${labelLine(attributes.metadata.annotations)}`)
  out.line(`DriverName:\t${attributes.driverName}`)
  out.line(`Parameters:\t${labelLine(attributes.parameters)}`)
  describeEvents(out, await eventsOf(attributes, describing), describing.now)
  return out
}

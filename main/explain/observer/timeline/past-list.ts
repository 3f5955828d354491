import { BridgeError } from '../../../../preload/contract/bridge.ts'
import { kindFor, kindForResource } from '../../../api/kinds/registry.ts'
import { matchesFields, parseFieldSelector } from '../../../api/machinery/fields.ts'
import { matchesSelector, parseSelector } from '../../../api/machinery/labels.ts'
import { tableFor } from '../../../control-plane/apiserver/negotiation/table.ts'
import { View } from '../../../control-plane/apiserver/registry/view.ts'
import { requestInfoOf } from '../../../control-plane/apiserver/request-info/request-info.ts'
import type { ObjectHistory } from './object-history.ts'

/** Serves a list request as of `time`. Custom resources are returned in their storage version. */
export function pastList(history: ObjectHistory, path: string, time: number, asTable: boolean): object {
  const { verb, group, version, resource, namespace, query } = requestInfoOf('GET', path)
  if (verb !== 'list') throw new BridgeError({ code: 'invalid', message: 'the path must name a list of objects' })
  const kind = kindForResource(group, version, resource) ?? history.storedKind(group, resource)
  const prefix = (kind?.storedAs && !kind.custom ? kindFor(kind.storedAs.group, kind.storedAs.kind) : kind)
    ?.storagePrefix
  if (!kind || !prefix)
    throw new BridgeError({ code: 'not-found', message: `${resource} are not stored, so they have no history` })
  const view = new View(kind)
  const labels = parseSelector(query.get('labelSelector'))
  const fields = parseFieldSelector(query.get('fieldSelector'))
  const items = history
    .list(prefix, namespace, time)
    .map((object) => (kind.custom ? object : view.fromStored(object)))
    .filter((object) => matchesSelector(labels, object.metadata.labels))
    .filter((object) => matchesFields(fields, (field) => view.fieldText(object, field)))
  const list = { kind: `${kind.kind}List`, apiVersion: group ? `${group}/${version}` : version, metadata: {}, items }
  return asTable ? tableFor(kind, list, 'Object', time) : list
}

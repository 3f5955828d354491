import { BridgeError } from '../../../../preload/contract/bridge.ts'
import { versionId, type PastListQuery } from '../../../../preload/contract/time.ts'
import { kindFor, kindForResource } from '../../../api/kinds/registry.ts'
import { matchesFields, parseFieldSelector } from '../../../api/machinery/fields.ts'
import { matchesSelector, parseSelector } from '../../../api/machinery/labels.ts'
import { tableFor } from '../../../control-plane/apiserver/negotiation/table.ts'
import { View } from '../../../control-plane/apiserver/registry/view.ts'
import { requestInfoOf } from '../../../api/machinery/request-info/request-info.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { decoded, type ObjectHistory } from './object-history.ts'

/** Serves a list request as of `at`. Custom resources are returned in their storage version. */
export function pastList(history: ObjectHistory, { path, at, table, bounds, held }: PastListQuery): object {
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
  const heldIds = new Set(table ? [] : held)
  const items = [...history.stored(prefix, namespace, at, bounds)].flatMap<KubeObject | string>(([key, stored]) => {
    if (heldIds.has(versionId(key, stored.modRevision))) return versionId(key, stored.modRevision)
    const object = kind.custom ? decoded(stored) : view.fromStored(decoded(stored))
    const isLabelled = matchesSelector(labels, object.metadata.labels)
    return isLabelled && matchesFields(fields, (field) => view.fieldText(object, field)) ? object : []
  })
  const list = { kind: `${kind.kind}List`, apiVersion: group ? `${group}/${version}` : version, metadata: {}, items }
  return table
    ? tableFor(kind, { ...list, items: items.filter((item) => typeof item !== 'string') }, 'Object', at)
    : list
}

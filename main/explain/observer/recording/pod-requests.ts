import type { ComponentDecision } from '../../../../preload/contract/topics/decisions.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { objectKey } from '../../../api/machinery/component-record.ts'
import type { Grant } from '../../../api/kinds/rbac/grants.ts'
import type { RequestRecord } from '../../../control-plane/apiserver/pipeline/request-record.ts'
import type { Trace } from '../../../kernel/trace.ts'
import { podOfToken } from '../../../api/machinery/token-pod.ts'
import { lastWriter } from './call-outcomes.ts'
import { objectText } from '../history/causes.ts'
import type { History } from '../history/history.ts'

const requestsMax = 2_000

/** The binding and its role. */
function objectsOf({ binding, namespace, roleRef }: Grant): readonly [ObjectKey, ObjectKey] {
  return [
    objectKey(namespace ? 'RoleBinding' : 'ClusterRoleBinding', `${namespace}/${binding}`),
    objectKey(roleRef.kind, `${roleRef.kind === 'Role' ? namespace : ''}/${roleRef.name}`),
  ]
}

/**
 * A pod's API request that RBAC begins or ceases to allow joins the story that has just changed the binding or its role.
 * Returns the function that stops it.
 */
export function followPodRequests(
  trace: Trace,
  history: History,
  requestOf: (spanId: number) => RequestRecord | undefined,
): () => void {
  /** The grant that allowed the last such request, if one did. */
  const last = new Map<string, Grant | undefined>()
  return trace.onSpan((span) => {
    const { user, attributes, authorizationResult: result } = requestOf(span.id) ?? {}
    const sender = podOfToken(user)
    if (!sender || !attributes?.isResource || !result) return
    const { namespace, name, account } = sender
    const pod = objectKey('Pod', `${namespace}/${name}`)
    const wish = `${attributes.verb} ${attributes.resource}`
    const id = `${pod} ${wish} ${attributes.subresource} ${attributes.namespace}`
    const [isKnown, before] = [last.has(id), last.get(id)]
    if (last.set(id, result.grant).size > requestsMax) last.delete(last.keys().next().value!)
    const grant = result.grant ?? before
    if (!isKnown || !grant || (result.grant && before)) return
    const [binding, role] = objectsOf(grant)
    const command = lastWriter(history.store, history.now(), [binding, role])
    if (!command) return
    const isAllowed = result.decision === 'allow'
    const right = `ServiceAccount ${account} ${wish}`
    const decision: ComponentDecision = {
      type: 'acts',
      actor: 'kube-apiserver',
      object: pod,
      saw: isAllowed
        ? `${objectText(binding)} of ${objectText(role)} now lets ${right}`
        : `no binding lets ${right} any longer`,
      action: isAllowed
        ? `allows the next request of ${objectText(pod)}, which it had refused with 403`
        : `refuses the next request of ${objectText(pod)} with 403 Forbidden`,
      isFault: !isAllowed,
    }
    const record = { key: id, process: span.where, objects: [pod], facts: decision, bytes: 500 }
    history.add({ kind: 'component-decision', ...record }, 0, { command })
    history.causes.expect(pod, command, { isSettled: true })
  }, 'end')
}

import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { objectKeyOf, type OwnDecision } from '../../../api/machinery/component-record.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { code, prose } from '../../../text/marked-text.ts'

interface Conditions {
  readonly conditions?: readonly { type: string; status: string; reason?: string; message?: string }[]
}

const steps = ['Accepted', 'ResolvedRefs', 'Programmed']

/** What a new status says of a Gateway or a route. Undefined for other kinds. */
export function statusDecision(
  kind: string,
  subject: KubeObject,
  status: Conditions & { readonly parents?: readonly Conditions[] },
): OwnDecision | undefined {
  if (kind !== 'Gateway' && !kind.endsWith('Route')) return undefined
  // Only its count of attached routes has changed.
  if (kind === 'Gateway' && jsonEqual((subject as { status?: Conditions }).status?.conditions, status.conditions))
    return undefined
  const { name, namespace } = subject.metadata
  const object = objectKeyOf(kind, subject)
  const conditions = [status, ...(status.parents ?? [])].flatMap((each) => each.conditions ?? [])
  const unmet = conditions.find(({ type, status }) => steps.includes(type) && status !== 'True')
  if (!unmet) {
    if (conditions.length === 0) return undefined
    return kind === 'Gateway'
      ? {
          type: 'acts',
          object,
          saw: prose`Gateway ${code(name)} is valid and names this controller’s class`,
          action: 'makes a proxy listen on the Gateway’s ports',
        }
      : {
          type: 'acts',
          object,
          saw: prose`a Gateway accepts ${kind} ${code(name)}, and its backends exist`,
          action: 'loads the route’s rules into the proxy',
        }
  }
  const awaits: ObjectKey[] = unmet.reason === 'BackendNotFound' ? [object, `Service/${namespace}/*`] : [object]
  return {
    type: 'waits',
    object,
    saw: prose`${kind} ${code(name)} is not ready for traffic (${unmet.message || unmet.reason})`,
    action: `reports the condition ${unmet.type} as ${unmet.status}`,
    awaits,
    // A Gateway is not programmed until its proxy has started.
    isFault: unmet.type !== 'Programmed',
  }
}

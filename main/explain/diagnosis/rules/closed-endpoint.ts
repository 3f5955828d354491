/** A Service's ready pod that refuses connections, where no call shows it. */
import type { ClosedEndpoint } from '../../../../preload/contract/evidence.ts'
import { groupBy } from '../../objects/group-by.ts'
import { referenceTo } from '../../objects/object.ts'
import { imageOf, sharedLabel } from '../calls/backends.ts'
import { podNamed } from '../calls/call.ts'
import { keepsFailing } from '../calls/calls.ts'
import { code, condition, evidence, type Context, type RuleResult } from '../diagnosis.ts'
import { listenerGap, listenerText } from '../judges/connection.ts'
import { partsOf } from '../pod-settings.ts'
import type { Stored } from '../snapshot.ts'
import { workloadOf } from '../suspects.ts'
import { logStep, nameOf, titleOf } from '../wording.ts'

/** A pod without a readiness probe is ready while its program starts. */
const startsMs = 45_000

const byService = new WeakMap<readonly ClosedEndpoint[], Map<string, ClosedEndpoint[]>>()

export function diagnoseClosedEndpoint(service: Stored<'Service'>, context: Context): RuleResult {
  const { snapshot } = context
  const { closedEndpoints: all, calls = [] } = snapshot.sources.evidence() ?? {}
  if (!all?.length) return undefined
  if (!byService.has(all))
    byService.set(
      all,
      groupBy(all, (each) => [`${each.pod.namespace}/${each.service}`]),
    )
  const own = byService.get(all)?.get(`${service.metadata.namespace}/${service.metadata.name}`) ?? []
  const isCalled = ({ address }: ClosedEndpoint): boolean =>
    calls.some(
      (call) =>
        'destination' in call.failure && call.failure.destination.address === address && keepsFailing(call, snapshot),
    )
  // A failing call's own finding says more.
  if (own.some(isCalled)) return undefined
  for (const closed of own) {
    const found = explain(closed, service, context)
    if (found) return found
  }
  return undefined
}

function explain(closed: ClosedEndpoint, service: Stored<'Service'>, { snapshot, diagnose }: Context): RuleResult {
  const { address, port, listening, since, openIn = '' } = closed
  const { namespace } = closed.pod
  const isReal = (name: string): boolean =>
    !snapshot.sources.lab()?.placeholders.some((each) => each.namespace === namespace && each.pod === name)
  const [pod, open] = [podNamed(snapshot, closed.pod), snapshot.get('Pod', openIn, namespace)]
  if (!pod || pod.metadata.deletionTimestamp || !condition(pod, 'Ready', 'True')) return undefined
  const workload = workloadOf(pod, snapshot)
  // A port that no pod serves may be unused, and the clients of a headless Service choose their pod.
  const isOdd = open && workloadOf(open, snapshot) !== workload && service.spec?.clusterIP !== 'None' && isReal(openIn)
  if (!isOdd || !isReal(pod.metadata.name) || snapshot.now() - since < startsMs) return undefined
  const isTarget = service.spec?.ports?.some(({ targetPort }) => typeof targetPort === 'string' || targetPort === port)
  const gap = listenerGap(listening, { protocol: 'tcp', address, port })
  if (!gap || !isTarget || !snapshot.podsOf(service).includes(pod) || diagnose(pod)) return undefined
  const where = listenerText(gap, nameOf(pod, snapshot), port, code)
  const common = {
    warning: true,
    checked: [`pod ${code(openIn)} listens on port ${code(port)}`],
    evidence: evidence(
      `Open ports of ${pod.metadata.name}`,
      listening.map((each) => `${each.address}:${each.port}`).join(', ') || 'none',
    ),
  }
  if (imageOf(open) !== imageOf(pod))
    return { ...sharedLabel(service, pod, open, `Some connections go to ${where}.`, snapshot), ...common }
  return {
    ...common,
    code: gap.type === 'other-ports' ? 'wrong-port' : gap.type === 'other-address' ? 'wrong-address' : 'refused',
    reason: 'Connection refused',
    cause: `${titleOf(service)} sends connections to ${where}.`,
    suspects: [{ target: referenceTo(workload) }],
    path: partsOf(pod, snapshot),
    next: logStep(pod, 'Read why it does not listen there'),
  }
}

/** Requests that end in their TLS handshake. */
import type { HttpFailure } from '../../../../preload/contract/evidence.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { literal, prose, type Prose } from '../../../text/marked-text.ts'
import { code, type Diagnosis, type RuleResult } from '../diagnosis.ts'
import { objectsOn } from '../judges/path.ts'
import { routeNamed } from '../judges/routes.ts'
import { present } from '../present.ts'
import type { Stored } from '../snapshot.ts'
import { explainSymptom } from '../symptoms.ts'
import { logStep, titleOf } from '../wording.ts'
import { callerSetting, type PodCall } from './call.ts'
import { routeCause, routeField } from './proxy.ts'

/** `server` is the target's name in a sentence. */
export function explainHandshake(
  call: PodCall<HttpFailure>,
  target: Stored<'Pod'> | undefined,
  server: Prose,
): RuleResult {
  const { failure, pod, snapshot, context, who, workedAt } = call
  const { outcome, handshake, host, destination } = failure
  const inherited = routeCause(call)
  if (inherited) return inherited
  const isDefault = outcome === 'untrusted' && handshake?.isDefaultCertificate === true
  const { source, reason } = (isDefault && handshake.route) || {}
  const ingress = source?.kind === 'Ingress' ? routeNamed(source, snapshot) : undefined
  const error = handshake ? prose`: ${code(handshake.error)}` : ''
  let cause: Prose = prose`${capitalized(who)} does not trust the ${isDefault ? 'default ' : ''}certificate of ${server}${error}.`
  if (outcome === 'tls-refused') cause = prose`${server} refuses the TLS handshake with ${who}${error}.`
  if (outcome === 'not-tls')
    cause = prose`${capitalized(who)} uses TLS, but ${server} speaks plain HTTP on port ${code(destination.port)}.`
  if (ingress)
    cause = reason
      ? prose`${cause} The proxy ignores ${titleOf(ingress)}: ${literal(reason)}.`
      : prose`${cause} ${titleOf(ingress)} gives the proxy no certificate for ${code(host)}.`
  const symptom: Diagnosis = {
    origin: pod,
    code: 'tls',
    reason: 'TLS failure',
    cause,
    path: objectsOn(call, snapshot),
    evidence: [],
    next: logStep(pod, "Read the error in the pod's log"),
  }
  const found = explainSymptom(symptom, present(pod, target), context)
  const scheme = outcome === 'not-tls' ? callerSetting(call, `https://${host}`) : undefined
  const field = reason ? source?.field : 'spec.tls'
  const suspect = ingress ? routeField(ingress, field) : scheme
  // A call that once worked has the change on its path as its suspect.
  if (!suspect || found.suspects?.length || workedAt !== undefined) return found
  return { ...found, suspects: [suspect], isSuspected: true }
}

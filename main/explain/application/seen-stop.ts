import type { SeenCause, SeenFailure } from '../../../preload/contract/evidence.ts'
import { obstacleTexts } from '../../../preload/contract/network-wording.ts'
import { nameKind } from '../../api/machinery/internet.ts'
import { joined, literal, prose, type Prose } from '../../text/marked-text.ts'
import { code, type Diagnosis } from '../diagnosis/diagnosis.ts'
import type { Findings } from '../diagnosis/findings.ts'
import { maskOf } from '../diagnosis/secret-masking.ts'
import type { Snapshot } from '../diagnosis/snapshot.ts'
import type { ObjectReference } from '../objects/object.ts'
import type { CallStop } from './application.ts'
import { stopFor, wrongTargetPort } from './findings.ts'
import type { PlacedCall } from './seen-cards.ts'

interface Words {
  readonly label: string
  readonly reason: Prose
  readonly culprit?: ObjectReference | undefined
}

const noInternet: Words = {
  label: 'no internet in the lab',
  reason: 'The lab reaches the internet only for downloads that you allow, so this call may work on a real cluster.',
}

/** Where and why a seen call failed. `configured` is the verdict on the same line, if it has one. */
export function seenStop(
  placed: PlacedCall,
  { place, cause, call }: SeenFailure,
  configured: CallStop | undefined,
  snapshot: Snapshot,
  findings: () => Findings,
): CallStop {
  if (!cause || snapshot.sources.hidesDiagnoses())
    return { at: place, label: undefined, reason: undefined, culprit: undefined }
  const seen = wordsOf(cause, placed)
  const finding = call ? findings().findingForCall(call) : serviceFinding(placed, cause, findings())
  if (finding) return stopFor(finding, place, labelFor(finding, seen), snapshot)
  if (seen === noInternet) return { at: 'way', ...seen, culprit: undefined }
  // Only a pod's call has a judge of its own.
  if (!call && configured?.at === place && configured.reason) return { ...configured, label: seen.label }
  return { at: place, label: seen.label, reason: maskOf(snapshot)(seen.reason), culprit: seen.culprit }
}

/** Names the symptom, unless that would point away from the finding. */
function labelFor(finding: Diagnosis, seen: Words): string {
  if (seen === noInternet) return finding.reason
  return finding.code === 'wrong-port' && seen.culprit?.kind === 'NetworkPolicy' ? wrongTargetPort : seen.label
}

/** A client without a pod has no finding of its own. If it reached no server, the Service's finding says why. */
function serviceFinding({ call, service }: PlacedCall, cause: SeenCause, findings: Findings): Diagnosis | undefined {
  const finding = findings.findingFor(service)
  if (call.to.type === 'address') return finding
  return cause.type === 'connection' && finding?.code === 'wrong-port' ? finding : undefined
}

/** What the last attempt met. The objects may have changed since. */
function wordsOf(cause: SeenCause, { to }: PlacedCall): Words {
  switch (cause.type) {
    case 'connection': {
      const { obstacle } = cause
      if (obstacle.type !== 'policy') {
        const [label, reason] = obstacleTexts[obstacle.type]
        return to.type === 'external' ? noInternet : { label, reason }
      }
      const [name = '', ...others] = obstacle.policies
      const [namespace = '', pod] = obstacle.pod.split('/')
      return {
        label: `dropped by ${others.length > 0 ? `${others.length + 1} policies` : name}`,
        reason: prose`The last call was dropped: no ${obstacle.direction} rule of ${joined(obstacle.policies.map(code), ' or ')} allowed it for pod ${code(pod)}.`,
        culprit: { group: 'networking.k8s.io', kind: 'NetworkPolicy', namespace, name },
      }
    }
    case 'name':
      if (to.type === 'external' || (cause.alias && nameKind(cause.alias) === 'public')) return noInternet
      return { label: 'name not found', reason: prose`The last lookup of ${code(cause.name)} got ${cause.status}.` }
    case 'no-dns':
      return { label: 'no answer from DNS', reason: 'No name server answered the last lookup.' }
    case 'no-internet':
      return noInternet
    case 'no-answer':
      return { label: 'no answer', reason: 'The last request timed out, or its connection closed without an answer.' }
    case 'http':
      if (cause.outcome === 'cut')
        return { label: 'incomplete response', reason: 'The body of the last response did not arrive whole.' }
      if (typeof cause.outcome !== 'number') return { label: 'TLS fails', reason: 'The last TLS handshake failed.' }
      return {
        label: `HTTP ${cause.outcome}`,
        reason: prose`${code(to.name)} answered with status ${code(cause.outcome)}${cause.path && prose` for ${code(cause.path)}`}.`,
      }
    case 'login':
      if (cause.reason === 'not-http')
        return {
          label: 'wrong protocol',
          reason: prose`${code(to.name)} speaks HTTP, and could not read the last call.`,
        }
      return { label: 'login refused', reason: prose`${code(to.name)} refused the last login.` }
    case 'proxy':
      return {
        label: `HTTP ${cause.status}`,
        reason: prose`The client got status ${code(cause.status)}${cause.text && prose` from the proxy: ${literal(cause.text)}`}.`,
      }
  }
}

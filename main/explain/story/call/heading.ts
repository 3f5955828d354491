/** What the client got, and who gave it. */
import { statusLine } from '../../../kernel/http1.ts'
import type { CallTrace } from '../../../kernel/network/call-trace.ts'
import { hostPort } from '../../../kernel/network/connection.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import {
  answeredCall,
  decidingCall,
  entryTitle,
  markedParty,
  resolvedText,
  shortName,
  statusOf,
  targetName,
} from './names.ts'

const serverName = (call: CallTrace): Prose =>
  entryTitle(call) ?? code(call.server ? shortName(call.server) : targetName(call))

/** Tells whether the client is still waiting. */
export function isPending(call: CallTrace): boolean {
  const { end, dialed, request, server, lookup } = call
  if (dialed) return !end && (request !== undefined || !server)
  return call.hasFailed && !!lookup?.attempts.some(({ status, obstacle }) => !status && !obstacle)
}

/** Finds the call whose server a heading names. There is none without a status, or if a call that got none led to it. */
export function namedAnswer(call: CallTrace): CallTrace | undefined {
  return statusOf(call) !== undefined && statusOf(decidingCall(call)) !== undefined ? answeredCall(call) : undefined
}

/** Writes a call's heading as marked text. Without `diagnoses`, it says no more than the client printed. */
export function headingOf(call: CallTrace, diagnoses = true): Prose {
  const { end, lookup, dialed } = call
  const target = code(diagnoses ? targetName(call) : (lookup?.name ?? hostPort(dialed!)))
  if (isPending(call)) return prose`Waiting for ${target}`
  if (!dialed) return call.hasFailed ? prose`Could not resolve ${code(lookup!.name)}` : resolvedText(lookup!)
  if (end?.type === 'status') {
    if (!diagnoses) return statusLine(end.status)
    const answered = namedAnswer(call)
    if (answered) return prose`${statusLine(end.status)} from ${serverName(answered)}`
    const deciding = decidingCall(call)
    return prose`${end.status}: ${serverName(deciding.parent!)} ${deciding.server ? 'failed to call' : 'could not reach'} ${code(targetName(deciding))}`
  }
  const login = call.decision('login')?.outcome
  if (login && login !== 'not-http')
    return login === 'accepted' ? prose`Logged in to ${target}` : prose`Login to ${target} refused`
  switch (end?.type) {
    case 'refused':
      return prose`Connection to ${target} refused`
    case 'unreachable':
      return prose`No route to ${target}`
    case 'timeout':
      return prose`No answer from ${target}`
    case 'lost':
      return prose`Connection to ${target} closed without an answer`
    case 'cut':
      return prose`Incomplete response from ${target}`
    case 'closed':
    case undefined:
      if (login) return prose`${target} expects HTTP`
      return call.protocol === 'udp' ? prose`Datagram delivered to ${target}` : prose`Connected to ${target}`
    default:
      return prose`TLS handshake with ${target} failed`
  }
}

/** Says who gave the status. Empty if the deciding hop's own sentence already says that. */
export function whoAnswered(call: CallTrace): Prose {
  const [status, answered] = [statusOf(call), answeredCall(call)]
  if (status === undefined || !answered.server) return ''
  if (answered.proxied) return `The ${status} came from the proxy itself, not from the application.`
  if (answered !== decidingCall(call)) return prose`The ${status} came from ${markedParty(answered.server)}.`
  return answered === call ? '' : `The ${status} came from the application, not from the proxy.`
}

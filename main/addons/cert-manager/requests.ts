import type { ControllerContext, ControllerDefinition } from '../../api/client/controller.ts'
import { secretKind } from '../../api/kinds/core/config/secret.ts'
import { encodeBase64Text } from '../../api/machinery/codec/base64.ts'
import { conditionOf, hasCondition, withCondition } from '../../api/machinery/conditions.ts'
import { keyOf, splitKey } from '../../api/machinery/object.ts'
import { formatTime } from '../../api/machinery/time.ts'
import { isKeyPair, parsePrivateKey } from '../../api/machinery/x509/keys.ts'
import {
  annotationOf,
  clusterIssuerKind,
  group,
  issuerKind,
  record,
  requestKind,
  type CertificateRequest,
  type Report,
} from './kinds.ts'
import { code, prose } from '../../text/marked-text.ts'
import { getLive, textOf } from './secrets.ts'
import { authorityIn, csrOf, sign } from './signing.ts'
import { enqueueOn } from './watches.ts'
import { objectKey } from '../../api/machinery/component-record.ts'

interface Result {
  readonly state: 'Pending' | 'Failed' | 'Denied' | 'Issued'
  readonly event: Report
  readonly signed?: { readonly certificate: string; readonly ca: string }
}

const pending = (...event: Report): Result => ({ state: 'Pending', event })
const failed = (...event: Report): Result => ({ state: 'Failed', event })

/** Requests for external issuers belong to other controllers. */
function isOpen({ spec, status }: CertificateRequest): boolean {
  const state = conditionOf(status?.conditions, 'Ready')?.reason ?? 'Pending'
  return (spec.issuerRef.group || group) === group && state === 'Pending'
}

/** Approves CertificateRequests, and signs those of SelfSigned and CA issuers. */
export function requestsController(clusterNamespace: string): ControllerDefinition {
  return {
    name: 'cert-manager-certificaterequests',
    noun: 'certificaterequest',
    setUp(context, queue) {
      const { informers, client, events, process } = context
      const requests = informers.of(requestKind)
      const open = () => requests.list().filter(isOpen).map(keyOf)
      enqueueOn(queue, requests)
      enqueueOn(queue, informers.of(issuerKind), open)
      enqueueOn(queue, informers.of(clusterIssuerKind), open)
      enqueueOn(queue, informers.of(secretKind), open)
      return async (key) => {
        const { namespace, name } = splitKey(key)
        const cached = requests.get(namespace, name)
        const request = cached && isOpen(cached) && (await getLive(client, requestKind, name, namespace))
        if (!request || !isOpen(request)) return undefined
        const before = request.status?.conditions
        const now = formatTime(process.clock.now())
        const write = (status: CertificateRequest['status']) =>
          client.update(requestKind, { ...request, status }, { subresource: 'status' })
        if (!hasCondition(before, 'Approved') && !hasCondition(before, 'Denied')) {
          context.because(
            key,
            'CertificateRequest',
            () => prose`request ${code(name)} is for one of cert-manager’s own issuers, and is not approved yet`,
          )
          const message = 'Certificate request has been approved by cert-manager.io'
          await write({
            conditions: withCondition(before, { type: 'Approved', status: 'True', reason: group, message }, now),
          })
          events.event(request, 'Normal', group, message)
          return undefined
        }
        const { state, event, signed } = resultOf(context, request, clusterNamespace)
        const ready = { type: 'Ready', status: signed ? 'True' : 'False', reason: state, message: event[1] }
        const conditions = withCondition(before, ready, now)
        if (conditions === before) return undefined
        const { kind = '', name: issuer } = request.spec.issuerRef
        const saw = prose`${kind || 'Issuer'} ${code(issuer)} ${signed ? 'is Ready and the request is approved' : `cannot sign (${event[1]})`}`
        context.because(key, 'CertificateRequest', () => saw)
        if (state === 'Pending') {
          const issuerKey =
            kind === 'ClusterIssuer' ? objectKey(kind, issuer) : objectKey('Issuer', `${namespace}/${issuer}`)
          const object = objectKey('CertificateRequest', key)
          context.decided(key, {
            type: 'waits',
            object,
            saw,
            action: 'leaves the request pending',
            awaits: [issuerKey],
          })
        }
        const isFailure = state === 'Failed' || state === 'Denied'
        await write({
          conditions,
          ...(isFailure && { failureTime: now }),
          ...(signed && { certificate: encodeBase64Text(signed.certificate), ca: encodeBase64Text(signed.ca) }),
        })
        record(events, request, !isFailure, event)
        return undefined
      }
    },
  }
}

function resultOf(context: ControllerContext, request: CertificateRequest, clusterNamespace: string): Result {
  const { informers, events, process } = context
  const { spec, metadata, status } = request
  if (hasCondition(status?.conditions, 'Denied'))
    return { state: 'Denied', event: ['Denied', 'The CertificateRequest was denied by an approval controller'] }
  const { name, kind } = spec.issuerRef
  const issuer =
    kind === 'ClusterIssuer'
      ? informers.of(clusterIssuerKind).get(undefined, name)
      : informers.of(issuerKind).get(metadata.namespace, name)
  if (!issuer) {
    const type = kind || 'Issuer'
    return pending(
      'IssuerNotFound',
      `Referenced "${type}" not found: ${type.toLowerCase()}.${group} "${name}" not found`,
    )
  }
  const ready = conditionOf(issuer.status?.conditions, 'Ready')
  const { ca, selfSigned } = issuer.spec
  if (ready?.status !== 'True' || !(ca || selfSigned)) {
    const cause = ready?.reason === 'NotSimulated' ? `: ${ready.message}` : ''
    return pending('IssuerNotReady', `Referenced issuer does not have a Ready status condition${cause}`)
  }
  const csr = csrOf(request)
  if (!csr) return failed('SigningError', 'Error generating certificate template: invalid certificate request')
  const secretName = ca?.secretName ?? annotationOf(request, 'private-key-secret-name')
  if (!secretName)
    return failed('MissingAnnotation', `Annotation "${group}/private-key-secret-name" missing or reference empty`)
  const namespace = ca ? (issuer.metadata.namespace ?? clusterNamespace) : metadata.namespace
  const secret = informers.of(secretKind).get(namespace, secretName)
  const where = `secret ${namespace}/${secretName}`
  if (!secret) return pending(ca ? 'SecretMissing' : 'MissingSecret', `Referenced ${where} not found`)
  const event: Report = ['CertificateIssued', 'Certificate fetched from issuer successfully']
  if (ca) {
    const authority = authorityIn(secret)
    if (typeof authority === 'string')
      return pending('SecretInvalidData', `Failed to parse signing CA keypair from ${where}: ${authority}`)
    return { state: 'Issued', event, signed: sign(process, csr, spec, authority, ca) }
  }
  const key = parsePrivateKey(textOf(secret, 'tls.key'))
  if (!key) return pending('ErrorParsingKey', `Failed to get the private key from ${where}`)
  if (!isKeyPair(key, csr.publicKey))
    return failed('ErrorKeyMatch', 'Error generating certificate template: CSR not signed by referenced private key')
  if (csr.subject.length === 0) {
    const message =
      'Certificate will be issued with an empty Issuer DN, which contravenes RFC 5280 ' +
      'and could break some strict clients'
    events.event(request, 'Warning', 'BadConfig', message)
  }
  return { state: 'Issued', event, signed: sign(process, csr, spec, { key, chain: [] }, selfSigned) }
}

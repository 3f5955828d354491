import type { CertificateSigningRequest } from '../../../../main/api/generated/types.ts'
import { nameText } from '../../../../main/api/machinery/x509/name.ts'
import { valueAt } from '../../../../main/explain/objects/field-path.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { typeOf, type ObjectReader } from '../../../../main/explain/objects/relations/object-reader.ts'
import { ownersOf } from '../../relations/ownership.ts'
import { usersOf } from '../../relations/relations.ts'
import { instantText, sentences, titleOf, titlesOf, type Effect, type Outlook } from '../frame/effects.ts'
import { byExpiry, type FoundCertificate } from './certificates.ts'
import { isSigningRequest } from './sources.ts'

const isRootAuthority = (object: ApiObject): boolean =>
  typeOf(object) === 'ConfigMap' && object.metadata.name === 'kube-root-ca.crt'
const signerOf = (object: ApiObject): string =>
  isSigningRequest(object) ? (object as CertificateSigningRequest).spec.signerName : ''

/** Its text is a clause. */
function breakageOf(object: ApiObject, { certificate, key }: FoundCertificate, users: readonly ApiObject[]): Effect {
  const label = 'What stops'
  if (isRootAuthority(object)) return { label, text: 'pods can no longer verify the API server' }
  if (signerOf(object).includes('apiserver-client'))
    return { label, text: 'the API server answers its holder with 401' }
  if (signerOf(object).endsWith('kubelet-serving'))
    return { label, text: 'clients that verify the kubelet, such as metrics-server, reject it' }
  const proxies = users.filter(({ kind }) => kind === 'Ingress' || kind === 'Gateway')
  if (key === 'tls.crt' && proxies.length > 0)
    return { label, text: `HTTPS clients of ${titlesOf(proxies)} reject the connection`, objects: proxies }
  const pods = users.filter(({ kind }) => kind === 'Pod')
  const text =
    certificate?.isAuthority && key !== 'tls.crt'
      ? 'the certificates that it signed are no longer trusted through it'
      : 'peers that verify it reject new TLS connections'
  return { label, text, objects: pods }
}

/** Who replaces an object's certificate. */
export function renewalOf(object: ApiObject, reader: ObjectReader, now: number): Effect {
  const label = 'Renewal'
  if (isRootAuthority(object))
    return { label, text: 'This is the cluster CA, which kubeadm does not renew. An administrator must replace it.' }
  if (signerOf(object).includes('kubelet'))
    return {
      label,
      text: 'A kubelet that rotates its certificates requests a new one after 70 to 90% of the lifetime.',
    }
  if (isSigningRequest(object)) return { label, text: 'Nothing renews it: its holder must submit a new request.' }
  const managed =
    typeOf(object) === 'Secret' ? usersOf(object, reader, ['Certificate.cert-manager.io'])[0]?.object : undefined
  if (managed) {
    const at = Date.parse(String(valueAt(managed, 'status.renewalTime')))
    if (at < now)
      return {
        label,
        text: `cert-manager was due to renew it ${instantText(at, now)}, and has not.`,
        objects: [managed],
        mark: 'failed',
      }
    return {
      label,
      text: `cert-manager renews it${at ? ` ${instantText(at, now)}` : ''}, for ${titleOf(managed)}.`,
      objects: [managed],
    }
  }
  const owner = ownersOf(object, reader).find(({ controller }) => controller)?.reference
  if (owner) return { label, text: `${owner.kind} ${owner.name} controls it, and may renew it.` }
  return { label, text: `Nothing known renews it, so the ${object.kind} must be updated.` }
}

/** Undefined if no certificate can be read. */
export function expiryOf(
  object: ApiObject,
  found: readonly FoundCertificate[],
  reader: ObjectReader,
  now: number,
): Outlook | undefined {
  const [first] = byExpiry(found)
  if (!first?.certificate) return undefined
  const { notAfter, notBefore, subject } = first.certificate
  const isExpired = now > notAfter
  const which =
    found.length > 1 ? `The first to expire is ${nameText(subject) || 'the one'} (${first.title}). It` : 'It'
  const users = isRootAuthority(object) ? [] : usersOf(object, reader).flatMap((each) => each.object ?? [])
  const [breakage, renewal] = [breakageOf(object, first, users), renewalOf(object, reader, now)]
  return {
    verdict: sentences(
      `${which} ${isExpired ? 'expired' : 'expires'} ${instantText(notAfter, now)}.`,
      now < notBefore && `It becomes valid only ${instantText(notBefore, now)}.`,
      `${isExpired ? 'Now' : 'Then'} ${breakage.text}.`,
      renewal.text,
    ),
    mark: isExpired || now < notBefore ? 'failed' : undefined,
    effects: [
      { label: 'Used by', text: '', objects: breakage.objects },
      { label: 'Renewed for', text: '', objects: renewal.objects },
    ].filter(({ objects }) => objects?.length),
    suspect: renewal.objects?.[0],
  }
}

import type { Ingress, IngressClass } from '../../../../main/api/generated/types.ts'
import { newestDefault } from '../../../../main/api/kinds/newest-default.ts'
import { matchesHostname } from '../../../../main/api/machinery/x509/trust.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import type { ObjectReader } from '../../../../main/explain/objects/relations/object-reader.ts'
import { byExpiry, findCertificates } from '../certificate/certificates.ts'
import { renewalOf } from '../certificate/expiry.ts'
import { defaultClassesOf } from '../frame/default-classes.ts'
import { instantText, sentences, type Effect } from '../frame/effects.ts'
import { classReason } from './classes.ts'
import { find, type OutlookOf } from './subject.ts'

const ingressClass = 'IngressClass.networking.k8s.io'
const fallback = "the controller's default certificate"

function classEffect(ingress: Ingress & ApiObject, reader: ObjectReader): Effect {
  const label = 'Class'
  const name = ingress.spec?.ingressClassName
  const annotated = ingress.metadata.annotations?.['kubernetes.io/ingress.class']
  if (!name && annotated)
    return { label, text: `Its deprecated class annotation asks for the controller that calls itself ${annotated}.` }
  if (!name) {
    const standard = newestDefault(defaultClassesOf(ingressClass, reader))
    const late = standard && `The default class ${standard} is given only at creation.`
    return {
      label,
      text: sentences('It has no class, so only a controller that accepts Ingresses without one serves it.', late),
    }
  }
  const found = find(reader, ingressClass, name)
  if (found === null)
    return { label, text: `No controller serves it, because IngressClass ${name} does not exist.`, mark: 'failed' }
  const controller = (found as IngressClass | undefined)?.spec?.controller
  return {
    label,
    text: `Its class is ${name}${controller ? `, for the controller ${controller}` : ''}, because ${classReason(ingress, 'ingressClassName')}.`,
    objects: [found],
  }
}

function certificateEffect(host: string, { metadata, spec }: Ingress, reader: ObjectReader, now: () => number): Effect {
  const label = host
  const leafOf = (secret: ApiObject | null | undefined): ReturnType<typeof findCertificates>['found'] =>
    secret ? findCertificates(secret).found.filter(({ key }) => key === 'tls.crt') : []
  const entries = (spec?.tls ?? []).map((entry) => ({
    ...entry,
    secret: find(reader, 'Secret', entry.secretName, metadata.namespace),
  }))
  const covers = (secret: ApiObject | null | undefined): boolean => {
    const leaf = leafOf(secret)[0]?.certificate
    return leaf !== undefined && (matchesHostname(leaf, host) || matchesHostname(leaf, host, true))
  }
  const entry = entries.find(({ hosts }) => hosts?.includes(host)) ?? entries.find(({ secret }) => covers(secret))
  if (!entry?.secretName) return { label, text: `spec.tls names no Secret for ${host}, so HTTPS gets ${fallback}.` }
  const { secret, secretName } = entry
  const failed = (why: string): Effect => ({
    label,
    text: `${host} gets ${fallback}, because Secret ${secretName} ${why}.`,
    mark: 'failed',
    objects: [secret],
  })
  if (secret === null) return failed(`does not exist in ${metadata.namespace}`)
  const end = byExpiry(leafOf(secret))[0]?.certificate?.notAfter
  // A real cluster's Secrets reach the window without their values.
  if (!secret || end === undefined)
    return {
      label,
      text: `${host} uses Secret ${secretName}, whose certificate cannot be read here.`,
      objects: [secret],
    }
  if (!covers(secret)) return failed('holds a certificate for other names')
  const isExpired = end < now()
  return {
    label,
    text: `${host} uses Secret ${secretName}, which ${isExpired ? 'expired' : 'expires'} ${instantText(end, now())}. ${renewalOf(secret, reader, now()).text}`,
    mark: isExpired ? 'failed' : undefined,
    objects: [secret],
  }
}

export const ofIngress: OutlookOf<Ingress> = (ingress, reader, now) => {
  const { rules = [], tls = [] } = ingress.spec ?? {}
  const hosts = new Set([...rules.flatMap(({ host }) => host ?? []), ...tls.flatMap((each) => each.hosts ?? [])])
  const owner = classEffect(ingress, reader)
  const certificates = tls.length > 0 ? [...hosts].map((host) => certificateEffect(host, ingress, reader, now)) : []
  const leading = certificates.find(({ mark }) => mark) ?? certificates[0]
  const addresses = (ingress.status?.loadBalancer?.ingress ?? []).flatMap(({ ip, hostname }) => ip ?? hostname ?? [])
  const address =
    addresses.length > 0 ? `A controller published ${listText(addresses)}.` : 'No controller has published an address.'
  const linkOnly = (effect: Effect): Effect[] => (effect.objects?.some(Boolean) ? [{ ...effect, text: '' }] : [])
  return {
    verdict: sentences(
      owner.text,
      leading?.text ?? (tls.length === 0 && 'It has no spec.tls, so it has no certificate of its own.'),
    ),
    mark: owner.mark ?? leading?.mark,
    effects: [
      ...linkOnly(owner),
      { label: 'Address', text: address },
      ...certificates.flatMap((each) => (each === leading ? linkOnly(each) : [each])),
    ],
    suspect: ingress,
  }
}

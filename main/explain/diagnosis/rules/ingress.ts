import type { Suspect } from '../../../../preload/contract/finding.ts'
import type { IngressServiceBackend } from '../../../api/generated/types.ts'
import { prose } from '../../../text/marked-text.ts'
import { fieldAt, leavesOf } from '../../objects/field-path.ts'
import { backendsOf, servesBackend } from '../../objects/relations/references.ts'
import { causedBy, code, evidence, listStep, type Context, type RuleResult } from '../diagnosis.ts'
import { present } from '../present.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { checkNameText } from './advice.ts'
import { hasCloudCertificate, hasIssuer } from './conventions.ts'
import { diagnoseRefusal } from './route.ts'
import { unclaimedSeconds } from './service.ts'

type Service = Stored<'Service'>

const issueSeconds = 120

export function diagnoseIngress(ingress: Stored<'Ingress'>, context: Context): RuleResult {
  const { snapshot } = context
  const { namespace } = ingress.metadata
  const backends = backendsOf(ingress).map((backend) => ({
    backend,
    service: snapshot.get('Service', backend.name, namespace),
  }))
  for (const { backend, service } of backends) {
    if (service ? servesBackend(service, backend) : !snapshot.knows('Service')) continue
    const port = backend.port?.name ?? backend.port?.number
    return {
      code: 'missing-reference',
      reason: service ? 'Port not found' : 'Service not found',
      suspects: service && backendEnds(ingress, backend, service),
      cause: prose`${titleOf(ingress)} routes to Service ${code(backend.name)}, which ${service ? prose`has no port ${code(port)}` : 'does not exist'}.`,
      evidence: [
        ...evidence('Backend', `${backend.name}:${port}`),
        ...evidence('Service ports', service?.spec?.ports?.map((each) => each.port).join(', ')),
      ],
      next: listStep('services', namespace, "Compare the backend with the Services' names and ports"),
    }
  }
  const isIssuing = hasIssuer(ingress) && snapshot.secondsSince(ingress.metadata.creationTimestamp) < issueSeconds
  const tls =
    isIssuing || hasCloudCertificate(ingress, snapshot)
      ? undefined
      : ingress.spec?.tls?.find(({ secretName }) => secretName && snapshot.lacks('Secret', secretName, namespace))
  if (!tls)
    return (
      diagnoseRefusal(ingress, context) ??
      causedBy(
        context,
        backends.map(({ service }) => service),
        'A backend of the Ingress has a problem.',
      ) ??
      noAddress(ingress, snapshot)
    )
  return {
    code: 'missing-reference',
    reason: 'Secret not found',
    ...(hasIssuer(ingress) && { warning: true }),
    cause: prose`${titleOf(ingress)} takes its TLS certificate from Secret ${code(tls.secretName)}, which does not exist.`,
    evidence: evidence('spec.tls.secretName', tls.secretName),
    next: listStep('secrets', namespace, checkNameText('Secret')),
  }
}

function backendEnds(ingress: Stored<'Ingress'>, backend: IngressServiceBackend, service: Service): Suspect[] {
  const field = leavesOf(ingress.spec, ['spec']).find(
    ({ path }) => fieldAt(ingress, path.slice(0, -1)) === backend.port,
  )
  const key = backend.port?.name ? 'name' : 'port'
  return present(field && fieldOf(ingress, field.path), fieldOf(service, ['spec', 'ports', 0, key]))
}

function noAddress(ingress: Stored<'Ingress'>, snapshot: Snapshot): RuleResult {
  const { metadata, spec, status } = ingress
  const hasNoClass = snapshot.knows('IngressClass') && snapshot.list('IngressClass').length === 0
  const className = spec?.ingressClassName
  if (className && !hasNoClass && snapshot.lacks('IngressClass', className))
    return {
      code: 'missing-reference',
      reason: 'IngressClass not found',
      cause: prose`${titleOf(ingress)} refers to IngressClass ${code(className)}, which does not exist.`,
      evidence: evidence(
        'IngressClasses',
        snapshot
          .list('IngressClass')
          .map((each) => each.metadata.name)
          .join(', '),
      ),
      next: listStep('ingressclasses', '', 'List the existing IngressClasses'),
    }
  if (status?.loadBalancer?.ingress?.length) return undefined
  if (snapshot.secondsSince(metadata.creationTimestamp) < (hasNoClass ? unclaimedSeconds : 60)) return undefined
  return {
    code: 'no-address',
    reason: 'No address',
    warning: true,
    cause: hasNoClass
      ? prose`No Ingress controller serves ${titleOf(ingress)}, and the cluster has no IngressClass.`
      : prose`No Ingress controller has published an address for ${titleOf(ingress)}.`,
    evidence: [
      ...evidence('status.loadBalancer', 'empty'),
      ...evidence('spec.ingressClassName', spec?.ingressClassName ?? 'not set'),
    ],
    next: listStep('ingressclasses', '', "Check that a controller serves the Ingress's class"),
  }
}

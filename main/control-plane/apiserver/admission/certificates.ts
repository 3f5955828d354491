/** Admission plugins that restrict requesting, approving and signing CertificateSigningRequests. */
import type {
  CertificateSigningRequest,
  ClusterTrustBundle,
  PodCertificateRequest,
} from '../../../api/generated/types.ts'
import { parseCertificateRequest } from '../../../api/kinds/certificates/certificate-request.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { mastersGroup } from '../authn/user.ts'
import type { User } from '../authn/user.ts'
import type { SyncAuthorizer } from '../authz/attributes.ts'
import { targetsResource, admissionForbidden } from './admission.ts'
import type { AdmissionAttributes, AdmissionPlugin } from './admission.ts'
import { invalid } from '../../../api/machinery/status-error.ts'
import { fieldForbidden } from '../../../api/machinery/field-error.ts'

const group = 'certificates.k8s.io'
const podRequests = 'podcertificaterequests'
const requests = 'certificatesigningrequests'

/**
 * Whether the user has the verb on the signer, or on `<signer domain>/*`. Follows upstream's IsAuthorizedForSignerName.
 */
function isAuthorizedForSigner(authorizer: SyncAuthorizer, user: User, verb: string, signer: string): boolean {
  const isAllowed = (name: string): boolean =>
    authorizer.authorize({
      user,
      verb,
      isResource: true,
      group,
      version: '*',
      resource: 'signers',
      subresource: '',
      namespace: '',
      name,
      path: '',
    }).decision === 'allow'
  const slash = signer.indexOf('/')
  return isAllowed(signer) || (slash >= 0 && isAllowed(`${signer.slice(0, slash)}/*`))
}

export function certificateApproval(authorizer: SyncAuthorizer): AdmissionPlugin {
  return {
    name: 'CertificateApproval',
    handles: (attributes) =>
      targetsResource(attributes, group, requests, 'approval') && attributes.operation === 'UPDATE',
    validate(attributes) {
      const { signerName = '' } = (attributes.object as CertificateSigningRequest).spec ?? {}
      if (!isAuthorizedForSigner(authorizer, attributes.context.user, 'approve', signerName))
        throw admissionForbidden(
          attributes,
          `user not permitted to approve requests with signerName ${quote(signerName)}`,
        )
    },
  }
}

export function certificateSigning(authorizer: SyncAuthorizer): AdmissionPlugin {
  return {
    name: 'CertificateSigning',
    handles: (attributes) =>
      attributes.operation === 'UPDATE' &&
      (targetsResource(attributes, group, requests, 'status') ||
        targetsResource(attributes, group, podRequests, 'status')),
    validate(attributes) {
      if (attributes.kind.plural === podRequests) return checkPodSigner(authorizer, attributes)
      const [now, before] = [
        attributes.object as CertificateSigningRequest,
        attributes.oldObject as CertificateSigningRequest,
      ]
      // Only changes to the certificate or to Failed conditions need the `sign` permission.
      const failed = ({ status }: CertificateSigningRequest): unknown =>
        (status?.conditions ?? []).filter(({ type }) => type === 'Failed')
      if (now.status?.certificate === before.status?.certificate && jsonEqual(failed(now), failed(before))) return
      const signerName = before.spec?.signerName ?? ''
      if (!isAuthorizedForSigner(authorizer, attributes.context.user, 'sign', signerName))
        throw admissionForbidden(attributes, `user not permitted to sign requests with signerName ${quote(signerName)}`)
    },
  }
}

/** Upstream checks this during validation, so the error is Invalid. */
function checkPodSigner(
  authorizer: SyncAuthorizer,
  { object, oldObject, context, kind, name }: AdmissionAttributes,
): void {
  const { spec, status } = oldObject as PodCertificateRequest
  if (jsonEqual(status, (object as PodCertificateRequest).status)) return
  if (isAuthorizedForSigner(authorizer, context.user, 'sign', spec.signerName)) return
  const detail = `User ${quote(context.user.name)} is not permitted to "sign" for signer ${quote(spec.signerName)}`
  throw invalid({ group, kind: kind.kind }, name, [fieldForbidden('spec.signerName', detail)])
}

export function clusterTrustBundleAttest(authorizer: SyncAuthorizer): AdmissionPlugin {
  return {
    name: 'ClusterTrustBundleAttest',
    handles: (attributes) =>
      targetsResource(attributes, group, 'clustertrustbundles') &&
      (attributes.operation === 'CREATE' || attributes.operation === 'UPDATE'),
    validate(attributes) {
      const { signerName = '' } = (attributes.object as ClusterTrustBundle).spec ?? {}
      if (
        signerName === '' ||
        (attributes.operation === 'UPDATE' &&
          jsonEqual((attributes.oldObject as ClusterTrustBundle).spec, (attributes.object as ClusterTrustBundle).spec))
      )
        return
      if (!isAuthorizedForSigner(authorizer, attributes.context.user, 'attest', signerName))
        throw admissionForbidden(attributes, `user not permitted to attest for signerName ${quote(signerName)}`)
    },
  }
}

/** Rejects requests for an API server client certificate in the system:masters group. */
export const certificateSubjectRestriction: AdmissionPlugin = {
  name: 'CertificateSubjectRestriction',
  handles: (attributes) => targetsResource(attributes, group, requests) && attributes.operation === 'CREATE',
  validate(attributes) {
    const { signerName, request = '' } = (attributes.object as CertificateSigningRequest).spec ?? {}
    if (signerName !== 'kubernetes.io/kube-apiserver-client') return
    let organizations: readonly string[]
    try {
      organizations = parseCertificateRequest(request).organizations
    } catch (error) {
      throw admissionForbidden(
        attributes,
        `failed to parse CSR: ${error instanceof Error ? error.message : String(error)}`,
      )
    }
    if (organizations.includes(mastersGroup))
      throw admissionForbidden(
        attributes,
        'use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed',
      )
  },
}

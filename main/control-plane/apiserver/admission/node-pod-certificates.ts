import type { Node, Pod, PodCertificateRequest, ServiceAccount } from '../../../api/generated/types.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { internalError, notFound } from '../../../api/machinery/status-error.ts'
import { isMirrorPod } from '../../../api/machinery/pod.ts'
import { admissionForbidden, type AdmissionAttributes } from './admission.ts'

export interface PodCertificateParts {
  readonly pod: (namespace: string, name: string) => Pod | undefined
  readonly node: (name: string) => Node | undefined
  readonly account: (namespace: string, name: string) => ServiceAccount | undefined
}

/**
 * NodeRestriction's rule for PodCertificateRequests: a node asks only for its own pods. A missing object or another UID
 * may be a stale cache, so those errors are not Forbidden.
 */
export function admitPodCertificateRequest(
  attributes: AdmissionAttributes,
  nodeName: string,
  parts: PodCertificateParts,
  mayUseSigner: (signerName: string) => boolean,
): void {
  const { operation, subresource, namespace } = attributes
  const forbidden = (message: string): Error => admissionForbidden(attributes, message)
  if (operation !== 'CREATE') throw forbidden(`unexpected operation ${operation}`)
  if (subresource !== '') throw forbidden(`unexpected subresource ${subresource}`)
  const { spec } = attributes.object as PodCertificateRequest
  if (spec.nodeName !== nodeName)
    throw forbidden(
      `PodCertificateRequest.Spec.NodeName=${quote(spec.nodeName ?? '')}, which is not the requesting node ${quote(nodeName)}`,
    )
  const podKey = quote(`${namespace}/${spec.podName}`)
  const subject = `PodCertificateRequest for pod ${podKey}`
  const named = <T extends Node | Pod | ServiceAccount>(
    object: T | undefined,
    resource: string,
    name: string,
    uid = '',
  ): T => {
    if (!object) throw notFound({ group: '', resource }, name)
    if (object.metadata.uid === uid) return object
    throw internalError(`${subject} names UID ${quote(uid)}, which differs from that of ${resource} ${quote(name)}`)
  }
  named(parts.node(nodeName), 'nodes', nodeName, spec.nodeUID)
  const pod = named(parts.pod(namespace, spec.podName), 'pods', spec.podName, spec.podUID)
  if (pod.spec?.nodeName !== nodeName)
    throw forbidden(`pod ${podKey} is not running on node ${quote(nodeName)} named in the PodCertificateRequest`)
  if (isMirrorPod(pod)) throw forbidden(`pod ${podKey} is a mirror pod`)
  const account = pod.spec.serviceAccountName ?? ''
  if (spec.serviceAccountName !== account)
    throw forbidden(
      `${subject} contains serviceAccountName (${quote(spec.serviceAccountName ?? '')}) that differs from running pod (${quote(account)})`,
    )
  named(parts.account(namespace, account), 'serviceaccounts', account, spec.serviceAccountUID)
  const mountsSigner = pod.spec.volumes?.some(({ projected }) =>
    projected?.sources?.some(({ podCertificate }) => podCertificate?.signerName === spec.signerName),
  )
  if (!mountsSigner && !mayUseSigner(spec.signerName))
    throw forbidden(`pod ${podKey} has no podCertificate volume source for signer ${quote(spec.signerName ?? '')}`)
}

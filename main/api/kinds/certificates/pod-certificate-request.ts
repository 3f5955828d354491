import type { PodCertificateRequest } from '../../generated/types.ts'
import { decodedEqual } from '../../machinery/equality.ts'
import { fieldInvalid, fieldIsImmutable } from '../../machinery/field-error.ts'
import { isDns1123Subdomain } from '../../machinery/names.ts'
import { column, labelsText, nameColumn, wideColumn } from '../columns.ts'
import { defineKind, unsupportedField } from '../kind.ts'
import { dropStatus, keepStatus, statusSubresource } from '../spec-and-status.ts'
import {
  outcomeOf,
  validatePodCertificateRequest,
  validatePodCertificateStatus,
} from './pod-certificate-request-validation.ts'

export const podCertificateRequestKind = defineKind<PodCertificateRequest>({
  group: 'certificates.k8s.io',
  version: 'v1',
  kind: 'PodCertificateRequest',
  plural: 'podcertificaterequests',
  namespaced: true,
  schema: 'io.k8s.api.certificates.v1.PodCertificateRequest',
  storagePrefix: 'podcertificaterequests',
  gate: 'PodCertificateRequest',
  strategy: {
    validateName: isDns1123Subdomain,
    defaultPropagation: 'Background',
    defaults({ spec }) {
      spec.maxExpirationSeconds ??= 86_400
    },
    prepareForCreate: dropStatus<PodCertificateRequest>(() => ({})),
    prepareForUpdate: keepStatus,
    validate: validatePodCertificateRequest,
    validateUpdate: ({ spec }, old) =>
      decodedEqual(spec, old.spec) ? [] : [fieldInvalid('spec', spec, fieldIsImmutable)],
    notSimulated: (_request, old) =>
      old
        ? []
        : [
            {
              feature: 'a PodCertificateRequest',
              instead:
                'it is stored, but its key is not checked, no pod gets the certificate, and it is never cleaned up',
              manual: 'versions.md#not-simulated',
            },
          ],
  },
  subresources: [statusSubresource(validatePodCertificateStatus)],
  fieldSelectorError: unsupportedField,
  selectableFields: {
    'spec.nodeName': ({ spec }) => spec?.nodeName ?? '',
    'spec.podName': ({ spec }) => spec?.podName ?? '',
    'spec.signerName': ({ spec }) => spec?.signerName ?? '',
  },
  columns: [
    nameColumn(),
    column('PodName', 'The pod that gets the certificate.', ({ spec }) => spec.podName),
    column('ServiceAccountName', "The pod's service account.", ({ spec }) => spec.serviceAccountName),
    column('NodeName', "The pod's node.", ({ spec }) => spec.nodeName),
    column('SignerName', 'The signer that should answer.', ({ spec }) => spec.signerName),
    column('State', 'Pending, Issued, Denied or Failed.', (request) => outcomeOf(request) ?? 'Pending'),
    wideColumn('UnverifiedUserAnnotations', "Values from the pod's author for the signer.", ({ spec }) =>
      labelsText(spec.unverifiedUserAnnotations),
    ),
  ],
  health(request) {
    const outcome = outcomeOf(request)
    if (!outcome) return { mark: 'pending', sentence: 'waiting for its signer' }
    return { mark: outcome === 'Issued' ? 'completed' : 'failed', sentence: outcome.toLowerCase() }
  },
  relations: ({ metadata, spec }) => [
    { role: 'pod', group: '', kind: 'Pod', name: spec.podName, namespace: metadata.namespace ?? '' },
  ],
})

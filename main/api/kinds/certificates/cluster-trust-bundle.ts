import type { ClusterTrustBundle } from '../../generated/types.ts'
import { encodeBase64 } from '../../machinery/codec/base64.ts'
import { fieldInvalid, fieldIsImmutable, fieldPath, fieldTooLong } from '../../machinery/field-error.ts'
import type { FieldError } from '../../machinery/field-error.ts'
import { byteLength } from '../../machinery/go-text.ts'
import { pemBlocks, type PemBlock } from '../../machinery/x509/pem.ts'
import { column, nameColumn } from '../columns.ts'
import { defineKind, unsupportedField } from '../kind.ts'
import { readableCertificate } from './readable-certificate.ts'
import { signerNameErrors } from './signer-name.ts'
import { trustBundleNameErrors } from './trust-bundle-name.ts'

const specPath = fieldPath('spec')
const bundleBytesMax = 1024 * 1024

const signerOf = (bundle: ClusterTrustBundle | undefined): string => bundle?.spec?.signerName ?? ''

function blockProblem({ type, hasHeaders, bytes }: PemBlock): string | undefined {
  if (type !== 'CERTIFICATE') return `has bad block type: ${type}`
  if (hasHeaders) return 'has PEM block headers'
  const certificate = readableCertificate(bytes)
  if (!certificate) return 'does not parse as X.509'
  return certificate.isAuthority ? undefined : 'does not have the CA bit set'
}

function bundleErrors(pem: string): FieldError[] {
  const at = specPath.child('trustBundle')
  if (byteLength(pem) > bundleBytesMax) return [fieldTooLong(at, bundleBytesMax)]
  const invalid = (detail: string): FieldError => fieldInvalid(at, '<value omitted>', detail)
  const blocks = pemBlocks(pem)
  if (blocks.length === 0) return [invalid('at least one trust anchor must be provided')]
  const errors: FieldError[] = []
  const indices = new Map<string, number[]>()
  for (const [index, block] of blocks.entries()) {
    const problem = blockProblem(block)
    if (problem) errors.push(invalid(`entry ${index} ${problem}`))
    const key = encodeBase64(block.bytes)
    indices.set(key, [...(indices.get(key) ?? []), index])
  }
  if (errors.length > 0) return errors
  return [...indices.values()]
    .filter((same) => same.length > 1)
    .map((same) => invalid(`duplicate trust anchor (indices [${same.join(' ')}])`))
}

function validateBundle(bundle: ClusterTrustBundle, old?: ClusterTrustBundle): FieldError[] {
  const [signer, at] = [signerOf(bundle), specPath.child('signerName')]
  const errors = signer === '' ? [] : signerNameErrors(signer, at)
  if (!old || bundle.spec?.trustBundle !== old.spec?.trustBundle)
    errors.push(...bundleErrors(bundle.spec?.trustBundle ?? ''))
  if (old && signer !== signerOf(old)) errors.push(fieldInvalid(at, signer, fieldIsImmutable))
  return errors
}

export const clusterTrustBundleKind = defineKind<ClusterTrustBundle>({
  group: 'certificates.k8s.io',
  version: 'v1',
  kind: 'ClusterTrustBundle',
  plural: 'clustertrustbundles',
  namespaced: false,
  schema: 'io.k8s.api.certificates.v1.ClusterTrustBundle',
  storagePrefix: 'clustertrustbundles',
  gate: 'ClusterTrustBundle',
  strategy: {
    validateName: (name, bundle) => trustBundleNameErrors(name, signerOf(bundle)),
    defaultPropagation: 'Background',
    validate: (bundle) => validateBundle(bundle),
    validateUpdate: validateBundle,
  },
  fieldSelectorError: unsupportedField,
  selectableFields: { 'spec.signerName': signerOf },
  columns: [
    nameColumn(),
    column('SignerName', 'The signer that the bundle belongs to.', (bundle) => signerOf(bundle) || '<none>'),
  ],
})

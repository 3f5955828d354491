import { defineController, type ControllerDefinition } from '../../../api/client/controller.ts'
import type { CertificateSigningRequest } from '../../../api/generated/types.ts'
import { certificateSigningRequestKind } from '../../../api/kinds/certificates/certificate-signing-request.ts'
import { parseCertificateRequest } from '../../../api/kinds/certificates/certificate-request.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { issue, type CertificateAuthority } from './certificate.ts'
import { durationMs, validateForSigner, signerNames } from '../../../api/kinds/certificates/signers.ts'

/**
 * Signs approved CSRs for the built-in signers with the cluster CA, for at most `longestMs` (default: a year). Follows
 * pkg/controller/certificates/signer.
 */
export function certificateSigningController(
  authority: CertificateAuthority,
  longestMs?: number,
): ControllerDefinition {
  return defineController({
    name: 'certificatesigningrequest-signing-controller',
    noun: 'certificatesigningrequest',
    queueName: 'certificate',
    workers: 5,
    queue: { baseDelayMs: 200, maxDelayMs: 1_000_000 },
    setUp({ because, client, informers, process }, queue) {
      const requests = informers.of(certificateSigningRequestKind)
      const add = (csr: CertificateSigningRequest): void => {
        if (isDue(csr)) queue.add(csr.metadata.name)
      }
      requests.onChange({ added: add, updated: add })
      return async (name) => {
        const csr = requests.get(undefined, name)
        if (!csr || !isDue(csr)) return undefined
        const { request, signerName, usages = [], expirationSeconds } = csr.spec
        let parsed
        try {
          parsed = parseCertificateRequest(request)
        } catch (error) {
          throw new Error(`unable to parse csr ${quote(name)}: ${errorMessage(error)}`)
        }
        const now = process.clock.now()
        const rejection = validateForSigner(signerName, parsed, usages)
        because(name, 'CertificateSigningRequest', () =>
          rejection === undefined
            ? prose`the request is approved for signer ${code(signerName)}`
            : prose`the request breaks the rules of signer ${code(signerName)}`,
        )
        if (rejection !== undefined) {
          const time = formatTime(now)
          const failed = {
            type: 'Failed',
            status: 'True',
            reason: 'SignerValidationFailure',
            message: rejection,
            lastUpdateTime: time,
          }
          await client.update(
            certificateSigningRequestKind,
            { ...csr, status: { ...csr.status, conditions: [...(csr.status?.conditions ?? []), failed] } },
            { subresource: 'status' },
          )
          return undefined
        }
        const serial = Uint8Array.from({ length: 16 }, () => process.random.secure.below(256))
        const certificate = issue(authority, {
          request,
          usages,
          ttlMs: durationMs(expirationSeconds, longestMs),
          now,
          serial,
        })
        await client.update(
          certificateSigningRequestKind,
          { ...csr, status: { ...csr.status, certificate: btoa(certificate) } },
          { subresource: 'status' },
        )
        return undefined
      }
    },
  })
}

/** Approved, not failed, not signed yet, and for one of our signers. */
function isDue({ spec, status }: CertificateSigningRequest): boolean {
  const has = (type: string): boolean =>
    status?.conditions?.some((condition) => condition.type === type && condition.status !== 'False') ?? false
  return signerNames.has(spec.signerName) && !status?.certificate && has('Approved') && !has('Denied') && !has('Failed')
}

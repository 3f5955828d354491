import { defineController } from '../../../api/client/controller.ts'
import type { CertificateSigningRequest } from '../../../api/generated/types.ts'
import { certificateSigningRequestKind } from '../../../api/kinds/certificates/certificate-signing-request.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { timeOr0 } from '../../../api/machinery/time.ts'
import { notAfterOf } from './certificate.ts'
import { cleanedAt } from '../../../api/kinds/certificates/signers.ts'

/**
 * Deletes a CSR an hour after it is approved, denied or failed, after a day pending, or when its certificate expires.
 * Follows pkg/controller/certificates/cleaner, with a timer per CSR instead of an hourly scan.
 */
export const certificateCleanerController = defineController({
  name: 'certificatesigningrequest-cleaner-controller',
  noun: 'certificatesigningrequest',
  workers: 1,
  queue: { polls: true },
  setUp({ because, client, informers, process }, queue) {
    const requests = informers.of(certificateSigningRequestKind)
    const leftMs = (csr: CertificateSigningRequest): number | undefined => {
      const { certificate } = csr.status ?? {}
      const at = cleanedAt(csr, timeOr0, certificate ? notAfterOf(atob(certificate)) : undefined)
      return at === undefined ? undefined : Math.max(0, at - process.clock.now())
    }
    const schedule = (csr: CertificateSigningRequest): void => {
      const left = leftMs(csr)
      if (left !== undefined) queue.addAfter(csr.metadata.name, left)
    }
    requests.onChange({ added: schedule, updated: schedule })
    return async (name) => {
      const csr = requests.get(undefined, name)
      const left = csr && leftMs(csr)
      if (!csr || left === undefined) return undefined
      if (left > 0) return { requeueAfterMs: left }
      because(name, 'CertificateSigningRequest', () =>
        csr.status?.conditions?.length
          ? 'the request was decided an hour ago, or its certificate has expired'
          : 'the request has been pending for a day',
      )
      await client.delete(certificateSigningRequestKind, name).catch((error: unknown) => {
        if (!isNotFound(error)) throw error
      })
      return undefined
    }
  },
})

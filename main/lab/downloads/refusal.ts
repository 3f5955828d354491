import type { RefusalReason } from '../../kernel/downloads.ts'

/** Ends a download. The message gives the reason and the remedy on one line. */
export class Refusal extends Error {
  readonly reason: RefusalReason
  readonly origin: string
  readonly digest: string | undefined

  constructor(reason: RefusalReason, origin: string, message: string, digest?: string) {
    super(message)
    this.reason = reason
    this.origin = origin
    this.digest = digest
  }
}

const certificateCodes = /CERT|^ERR_TLS|^ERR_SSL|^UNABLE_TO_|^EPROTO$|^INVALID_CA$/

/** Classifies what a resolver or socket threw. Only the code is quoted: a proxy's error may hold its password. */
export function networkRefusal(error: unknown, origin: string, via = origin): Refusal {
  if (error instanceof Refusal) return error
  const code = String((error as NodeJS.ErrnoException | undefined)?.code ?? 'connection failed')
  if (code === 'ENOTFOUND' || code === 'ENODATA') {
    const message = `this computer cannot resolve ${new URL(via).hostname}; check the name and your network connection`
    return new Refusal('unknown-host', origin, message)
  }
  if (certificateCodes.test(code)) {
    const remedy = "add its CA to this computer's trust store or to NODE_EXTRA_CA_CERTS"
    return new Refusal('tls', origin, `no trusted TLS connection to ${via} (${code}); ${remedy}`)
  }
  const remedy = 'check your network connection and proxy settings'
  return new Refusal('offline', origin, `cannot reach ${via} (${code}), and no copy is cached; ${remedy}`)
}

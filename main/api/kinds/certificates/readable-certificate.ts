import { parseCertificate, type Certificate } from '../../machinery/x509/certificate.ts'

/** Undefined if the DER is not a certificate. */
export function readableCertificate(der: Uint8Array): Certificate | undefined {
  try {
    return parseCertificate(der)
  } catch {
    return undefined
  }
}

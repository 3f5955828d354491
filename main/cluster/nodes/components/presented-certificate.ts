import type { Certificate } from '../../../api/machinery/x509/certificate.ts'
import { identityOf } from '../../../api/machinery/x509/components.ts'
import type { PresentedCertificate } from '../../../control-plane/apiserver/authn/credentials.ts'

/** The identity that an API server reads from a client certificate, given its client CA (PEM). */
export const presentCertificate = (certificate: Certificate, authority: string, now: number): PresentedCertificate =>
  identityOf([certificate], authority, now)

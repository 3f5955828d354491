import type { CertificateSigningRequest } from '../../../../main/api/generated/types.ts'
import { parseCertificateRequest } from '../../../../main/api/kinds/certificates/certificate-request.ts'
import type { AlternativeNames } from '../../../../main/api/machinery/x509/certificate.ts'
import { nameText } from '../../../../main/api/machinery/x509/name.ts'
import { ageText } from '../../../../main/text/time.ts'
import { factList, facts, type Section } from '../section.ts'
import { chips, words, type Value } from '../value.ts'

export const namesValue = ({ dnsNames, ipAddresses, emailAddresses, uris }: AlternativeNames): Value =>
  chips([...dnsNames, ...ipAddresses, ...emailAddresses, ...uris]) ?? words('None')

export function requestSection({ spec }: CertificateSigningRequest): Section {
  try {
    const request = parseCertificateRequest(spec.request)
    return facts('Request', spec, {
      Subject: ['spec.request', nameText(request.subject)],
      'Alternative names': ['', namesValue(request)],
      Lifetime: [
        'spec.expirationSeconds',
        spec.expirationSeconds ? ageText(spec.expirationSeconds * 1_000) : words('Chosen by the signer'),
      ],
    })
  } catch {
    return factList('Request', [], { empty: 'It is not a readable PKCS #10 request.' })
  }
}

/** The TLS handshake error messages of each client program. */
import { openSslTrustError } from '../../../api/machinery/x509/trust.ts'
import { RemoteAlert } from '../../../kernel/tls.ts'
import { isAddress } from '../name-lookup.ts'
import { UntrustedServer } from './peers.ts'

const alertNumbers: Readonly<Record<RemoteAlert['alert'], readonly [code: string, text: string]>> = {
  'bad certificate': ['0A000412', 'ssl/tls alert bad certificate'],
  'expired certificate': ['0A000415', 'ssl/tls alert certificate expired'],
  'unknown certificate authority': ['0A000418', 'tlsv1 alert unknown ca'],
  'certificate required': ['0A00045C', 'tlsv13 alert certificate required'],
  'unrecognized name': ['0A000458', 'tlsv1 unrecognized name'],
  'internal error': ['0A000438', 'tlsv1 alert internal error'],
}

/** OpenSSL's error code and message for a handshake failure other than certificate verification. */
export function openSslError(error: Error): { readonly code: string; readonly text: string } {
  if (!(error instanceof RemoteAlert)) return { code: '0A00010B', text: 'wrong version number' }
  const [code, text] = alertNumbers[error.alert]
  return { code, text }
}

const nameProblem = (error: UntrustedServer): string | undefined => {
  const found = error.problems.find((each) => each.kind === 'name')
  return found?.wanted
}

/** curl's exit code and message for a TLS error. */
export function curlTlsError(error: Error): { readonly code: number; readonly text: string } {
  if (!(error instanceof UntrustedServer)) {
    const { code, text } = openSslError(error)
    if (error instanceof RemoteAlert)
      return { code: 56, text: `OpenSSL SSL_read: OpenSSL/3.0.17: error:${code}:SSL routines::${text}, errno 0` }
    return { code: 35, text: `TLS connect error: error:${code}:SSL routines::${text}` }
  }
  const wanted = nameProblem(error)
  const verifyError = openSslTrustError(error.problems, error.chain)
  const names = error.chain[0]?.alternativeNames
  const what =
    wanted === undefined || !isAddress(wanted) ? 'hostname' : wanted.includes(':') ? 'ipv6 address' : 'ipv4 address'
  const mismatch =
    names && names.dnsNames.length + names.ipAddresses.length > 0
      ? `SSL: no alternative certificate subject name matches target ${what} '${wanted}'`
      : `SSL: certificate subject name '${error.chain[0]?.subject.findLast(({ type }) => type === 'CN')?.value ?? ''}' does not match target ${what} '${wanted}'`
  return {
    code: 60,
    text: `${verifyError ? `SSL certificate problem: ${verifyError.text}` : mismatch}\nMore details here: https://curl.se/docs/sslcerts.html\n\ncurl failed to verify the legitimacy of the server and therefore could not\nestablish a secure connection to it. To learn more about this situation and\nhow to fix it, please visit the webpage mentioned above.`,
  }
}

/** Python's ssl.SSLError as text. */
export function pythonTlsError(error: Error): string {
  if (!(error instanceof UntrustedServer)) {
    const { text } = openSslError(error)
    return `[SSL: ${text
      .replace(/^ssl\/tls /, 'sslv3 ')
      .toUpperCase()
      .replace(/\W/g, '_')}] ${text} (_ssl.c:1032)`
  }
  const wanted = nameProblem(error)
  const verifyError =
    openSslTrustError(error.problems, error.chain)?.text ??
    (wanted === undefined
      ? 'unspecified certificate verification error'
      : `${isAddress(wanted) ? 'IP address' : 'Hostname'} mismatch, certificate is not valid for '${wanted}'.`)
  return `[SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: ${verifyError} (_ssl.c:1032)`
}

const nodeCodes: Readonly<Record<number, readonly [code: string, text: string]>> = {
  9: ['CERT_NOT_YET_VALID', 'certificate is not yet valid'],
  10: ['CERT_HAS_EXPIRED', 'certificate has expired'],
  18: ['DEPTH_ZERO_SELF_SIGNED_CERT', 'self-signed certificate'],
  19: ['SELF_SIGNED_CERT_IN_CHAIN', 'self-signed certificate in certificate chain'],
  20: ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'unable to verify the first certificate'],
  26: ['INVALID_PURPOSE', 'unsuitable certificate purpose'],
}

/** Node.js's message and code for a TLS error. */
export function nodeTlsError(error: Error): { readonly error: string; readonly code: string } {
  if (!(error instanceof UntrustedServer)) {
    const { code, text } = openSslError(error)
    return {
      error: `write EPROTO ${code}:SSL routines:ssl3_get_record:${text}:../deps/openssl/openssl/ssl/record/ssl3_record.c:355:\n`,
      code: 'EPROTO',
    }
  }
  const verifyError = openSslTrustError(error.problems, error.chain)
  const [code, text] = (verifyError && nodeCodes[verifyError.code]) ?? []
  if (code !== undefined && text !== undefined) return { error: text, code }
  const wanted = nameProblem(error) ?? ''
  const { dnsNames = [], ipAddresses = [] } = error.chain[0]?.alternativeNames ?? {}
  const names = [
    ...dnsNames.map((name) => `DNS:${name}`),
    ...ipAddresses.map((address) => `IP Address:${address}`),
  ].join(', ')
  return {
    error: `Hostname/IP does not match certificate's altnames: ${isAddress(wanted) ? `IP: ${wanted} is not in the cert's list: ${ipAddresses.join(', ')}` : `Host: ${wanted}. is not in the cert's altnames: ${names}`}`,
    code: 'ERR_TLS_CERT_ALTNAME_INVALID',
  }
}

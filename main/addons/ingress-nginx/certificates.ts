import type { RouteCertificate } from '../../../preload/contract/topics/routing.ts'
import type { Ingress } from '../../api/generated/types.ts'
import { decodeBase64Text } from '../../api/machinery/codec/base64.ts'
import { certificatesOf, type Certificate } from '../../api/machinery/x509/certificate.ts'
import { keyPairProblem } from '../../api/machinery/x509/key-pair.ts'
import { goNameError, matchesHostname } from '../../api/machinery/x509/trust.ts'
import type { LoadedIngress } from './ingresses.ts'
import { notInStore, type Inputs } from './inputs.ts'

const expiryWarningMs = 240 * 3_600_000

export const leafOf = ({ certificate }: RouteCertificate): Certificate => certificatesOf(certificate)[0]!

function readCertificate(secret: string, inputs: Inputs): RouteCertificate | undefined {
  const found = inputs.secret(secret)
  const [certificate = '', key = ''] = ['tls.crt', 'tls.key'].map((name) => decodeBase64Text(found?.data?.[name] ?? ''))
  const mismatch = certificate && key ? keyPairProblem(certificate, key) : `secret "${secret}" contains no keypair`
  const problem = found ? mismatch : notInStore(secret)
  if (problem === undefined) return { secret, certificate, key }
  inputs.report.warning(`Error obtaining X.509 certificate: ${problem}`)
  return undefined
}

const notLoaded = (secret: string): string => `local SSL certificate ${secret} was not found`

/** The certificate of --default-ssl-certificate. Without it, the controller presents its fake one. */
export function defaultCertificate(inputs: Inputs): RouteCertificate | undefined {
  const secret = inputs.flags.defaultCertificate
  const found = secret ? readCertificate(secret, inputs) : undefined
  if (secret && !found)
    inputs.report.warning(
      `Error loading custom default certificate, falling back to generated default: ${notLoaded(secret)}`,
    )
  return found
}

interface HostCertificate {
  readonly ingress: Ingress
  readonly own: RouteCertificate | undefined
}

/**
 * The hosts that have TLS, each with its own certificate if it has one. The oldest Ingress with a `tls`
 * section decides for every host of its rules, even for one that the section does not list.
 */
export function hostCertificates(ingresses: readonly LoadedIngress[], inputs: Inputs): Map<string, HostCertificate> {
  const found = new Map<string, HostCertificate>()
  for (const { object, annotations } of ingresses) {
    if (annotations.canary || !object.spec?.tls?.length) continue
    for (const { host } of object.spec.rules ?? [])
      if (host && !found.has(host)) found.set(host, { ingress: object, own: certificateFor(host, object, inputs) })
  }
  return found
}

function certificateFor(host: string, { metadata, spec }: Ingress, inputs: Inputs): RouteCertificate | undefined {
  const { report, now } = inputs
  const entry =
    spec!.tls!.find(({ hosts }) => hosts?.includes(host)) ??
    spec!.tls!.find(({ secretName }) => {
      const candidate = secretName && readCertificate(`${metadata.namespace}/${secretName}`, inputs)
      return candidate && matchesHostname(leafOf(candidate), host)
    })
  if (!entry?.secretName) return undefined
  const secret = `${metadata.namespace}/${entry.secretName}`
  const found = readCertificate(secret, inputs)
  if (!found) {
    report.warning(`Error getting SSL certificate "${secret}": ${notLoaded(secret)}. Using default certificate`)
    return undefined
  }
  const leaf = leafOf(found)
  if (!matchesHostname(leaf, host)) {
    const error = `x509: ${goNameError(leaf, host)}`
    report.warning(`Unexpected error validating SSL certificate "${secret}" for server "${host}": ${error}`)
    report.warning('Validating certificate against DNS names. This will be deprecated in a future version')
    if (!matchesHostname(leaf, host, true)) {
      report.warning(
        `SSL certificate "${secret}" does not contain a Common Name or Subject Alternative Name for server "${host}": ${error}`,
      )
      report.warning('Using default certificate')
      return undefined
    }
  }
  const end = `${new Date(leaf.notAfter).toISOString().slice(0, 19).replace('T', ' ')} +0000 UTC`
  if (leaf.notAfter < now + expiryWarningMs)
    report.warning(
      `SSL certificate for server "${host}" ${leaf.notAfter < now ? 'expired' : 'is about to expire'} (${end})`,
    )
  return found
}

import { X509Certificate } from 'node:crypto'
import { readdir, readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import tls from 'node:tls'
import { decodeText } from '../../kernel/text-file.ts'

/** The bundles of the common Linux distributions. Like Go, use the first that exists. */
const bundles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/pki/tls/cacert.pem',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/ssl/cert.pem',
]
const folders = '/etc/ssl/certs:/etc/pki/tls/certs'
const fileBytesMax = 16 * 2 ** 20

/** Node 22.15 added `getCACertificates`. */
type Tls = typeof tls & { getCACertificates?: (type: 'system') => string[] }

/** The CA certificates that this computer trusts, as PEM, for the `ca` option of a TLS client. Never rejects. */
export async function systemCertificates(
  environment: NodeJS.ProcessEnv,
  platform: NodeJS.Platform = process.platform,
): Promise<string[]> {
  const hasNativeStore = platform === 'darwin' || platform === 'win32'
  const system = hasNativeStore ? nativeStore() : await unixStore(environment)
  // Windows fetches public roots on demand, so its store alone is incomplete.
  const bundled = hasNativeStore || system.length === 0 ? tls.rootCertificates : []
  // Setting `ca` turns off Node's own reading of this variable.
  const extra = await certificatesIn(environment.NODE_EXTRA_CA_CERTS)
  return [...new Set([...system, ...bundled, ...extra])].filter(isCurrent)
}

/** The certificates of a PEM bundle that are valid now. If none is, returns all, so that the error names the expiry. */
export function currentCertificates(bundle: string): string[] {
  const current = splitBundle(bundle).filter(isCurrent)
  return current.length > 0 ? current : [bundle]
}

/**
 * Stores keep expired copies of renewed certificates. OpenSSL would prefer such a copy to the valid one that the server
 * sends, and fail.
 */
function isCurrent(pem: string): boolean {
  try {
    const { validFrom, validTo } = new X509Certificate(pem)
    return !(Date.parse(validTo) <= Date.now() || Date.parse(validFrom) > Date.now())
  } catch {
    // The TLS library decides what to do with it.
    return true
  }
}

function splitBundle(text: string): string[] {
  return text.replace(/\r\n?/g, '\n').match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []
}

function nativeStore(): string[] {
  try {
    return (tls as Tls).getCACertificates?.('system') ?? []
  } catch {
    // The bundled roots still apply.
    return []
  }
}

async function unixStore({ SSL_CERT_FILE, SSL_CERT_DIR }: NodeJS.ProcessEnv): Promise<string[]> {
  const found: string[] = []
  for (const file of SSL_CERT_FILE ? [SSL_CERT_FILE] : bundles)
    if (found.length === 0) found.push(...(await certificatesIn(file)))
  for (const folder of (SSL_CERT_DIR || folders).split(':')) {
    const names = await readdir(folder).catch(() => [])
    found.push(...(await Promise.all(names.map((name) => certificatesIn(join(folder, name))))).flat())
  }
  return found
}

/** Empty for a file that is missing or unreadable, as in Go. */
async function certificatesIn(file: string | undefined): Promise<string[]> {
  try {
    const stats = file ? await stat(file) : undefined
    if (!file || !stats?.isFile() || stats.size > fileBytesMax) return []
    return splitBundle(decodeText(await readFile(file)))
  } catch {
    return []
  }
}

import { memoize } from '../../../api/machinery/memoize.ts'
import { certificatesOf, type Certificate } from '../../../api/machinery/x509/certificate.ts'
import { isKeyPair, parsePrivateKey, type PrivateKey } from '../../../api/machinery/x509/keys.ts'
import type { Journal } from '../../../kernel/journal.ts'
import type { MachineFiles } from '../../machine-files.ts'

export interface KeyedCertificate {
  readonly certificate: Certificate
  readonly key: PrivateKey
  /** The PEM that a handshake presents. */
  readonly chain: string
}

/** Cached because a starting kubelet reads its key several times, and each parse derives the public key. */
const readKey = memoize(parsePrivateKey, 8)

/** Parses a PEM certificate and key. Throws with Go's error messages. */
export function readPair(certificateText: string, keyText: string): KeyedCertificate {
  const chain = certificateText.replace(/-----BEGIN [A-Z ]*KEY-----[^-]*-----END [A-Z ]*KEY-----\s*/g, '')
  const [certificate] = certificatesOf(chain)
  if (!certificate && chain !== certificateText)
    throw new Error(
      'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched',
    )
  if (!certificate) throw new Error('tls: failed to find any PEM data in certificate input')
  const key = readKey(keyText)
  if (!key && certificatesOf(keyText).length > 0)
    throw new Error('tls: found a certificate rather than a key in the PEM for the private key')
  if (!key) throw new Error('tls: failed to find any PEM data in key input')
  if (!isKeyPair(key, certificate.publicKey)) throw new Error('tls: private key does not match public key')
  return { certificate, key, chain }
}

/**
 * Stores each certificate and its key as `<name>-<time>.pem`. The symlink `<name>-current.pem` points to the one in
 * use. Follows client-go's file store.
 */
export class CertificateStore {
  readonly #files: MachineFiles
  readonly #journal: Journal
  readonly #folder: string
  readonly #name: string

  constructor(files: MachineFiles, journal: Journal, folder: string, name: string) {
    this.#files = files
    this.#journal = journal
    this.#folder = folder
    this.#name = name
  }

  get currentPath(): string {
    return `${this.#folder}/${this.#name}-current.pem`
  }

  /** Undefined if no certificate is stored. Throws if it is unreadable. */
  current(): KeyedCertificate | undefined {
    const path = this.currentPath
    if (!this.#files.find(path)) return undefined
    this.#journal.info('Loading cert/key pair from a file', { filePath: path })
    const text = new TextDecoder().decode(this.#files.read(path))
    try {
      return readPair(text, text)
    } catch (error) {
      throw new Error(
        `could not convert data from ${JSON.stringify(path)} into cert/key pair: ${(error as Error).message}`,
      )
    }
  }

  /** Validates and stores a new pair, and makes it current. */
  update(certificateText: string, keyText: string, now: number): KeyedCertificate {
    const pair = readPair(certificateText, keyText)
    this.write(certificateText, keyText, now)
    return pair
  }

  /** Like `update`, but skips validation. */
  write(certificateText: string, keyText: string, now: number): void {
    const files = this.#files
    const time = new Date(now).toISOString().slice(0, 19).replace(/[T:]/g, '-')
    const path = `${this.#folder}/${this.#name}-${time}.pem`
    if (!files.find(this.#folder)) files.makeDirectory(this.#folder, { parents: true })
    files.write(path, `${certificateText}${keyText}`, { mode: 0o600 })
    const current = files.find(this.currentPath, false)
    if (current && current.kind !== 'link')
      throw new Error(`expected ${JSON.stringify(this.currentPath)} to be a symlink but it is a file`)
    if (current) files.remove(this.currentPath)
    files.symbolicLink(path, this.currentPath)
  }
}

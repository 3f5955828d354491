import { p256 } from './ecdsa.ts'
import { certificatesOf, type AlternativeNames } from './certificate.ts'
import { issueFiles, type CertificateFiles } from './issue-files.ts'
import { extendedUse, selfSigned } from './issue.ts'
import { generateKey } from './keys.ts'
import { bytesOf, randomNumber, type RandomSource } from './numbers.ts'

const yearMs = 365 * 24 * 3_600_000

/** The serving certificate that a component generates for itself, followed by the throwaway CA that signed it. */
export function selfSignedChain(
  host: string,
  random: RandomSource,
  now: number,
  names: Partial<AlternativeNames>,
): CertificateFiles {
  const key = generateKey(random, { curve: p256 })
  const seconds = Math.floor(now / 1000)
  const authority = selfSigned(key, {
    subject: [{ type: 'CN', value: `${host}-ca@${seconds}` }],
    serial: bytesOf(randomNumber(random, 62) + 1n),
    now,
    validMs: yearMs,
    isAuthority: true,
  })
  const own = issueFiles({ certificate: certificatesOf(authority)[0]!, key }, random, now, {
    subject: [{ type: 'CN', value: `${host}@${seconds}` }],
    uses: [extendedUse.server],
    names,
  })
  return { certificate: own.certificate + authority, key: own.key }
}

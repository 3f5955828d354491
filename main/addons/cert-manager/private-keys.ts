import { curves } from '../../api/machinery/x509/ecdsa.ts'
import { generateKey, privateKeyPem, traditionalKeyPem, type PrivateKey } from '../../api/machinery/x509/keys.ts'
import { rsaGeneration } from '../../api/machinery/x509/rsa.ts'
import type { Process } from '../../kernel/machine.ts'
import type { CertificateSpec } from './kinds.ts'

export const rsaBitsMax = 4096

export function keyParameters({ privateKey }: CertificateSpec): { algorithm: string; size: number } {
  const algorithm = privateKey?.algorithm || 'RSA'
  return { algorithm, size: privateKey?.size || (algorithm === 'RSA' ? 2048 : 256) }
}

/** Sleeps between RSA's primality tests, about as long as one takes, so that the lab keeps running. */
export async function newKey(process: Pick<Process, 'clock' | 'random'>, spec: CertificateSpec): Promise<PrivateKey> {
  const { clock, random } = process
  const { algorithm, size } = keyParameters(spec)
  if (algorithm !== 'RSA') return generateKey(random, { curve: curves.find(({ name }) => name === `P-${size}`)! })
  const generation = rsaGeneration(random, size)
  for (;;) {
    const step = generation.next()
    if (step.done) return { type: 'rsa', ...step.value }
    await clock.sleep(Math.ceil(5 * (size / 2048) ** 3))
  }
}

/** The field of the spec that the key does not match. */
export function keyMismatch(key: PrivateKey, spec: CertificateSpec): string | undefined {
  const { algorithm, size } = keyParameters(spec)
  if (algorithm !== (key.type === 'rsa' ? 'RSA' : 'ECDSA')) return 'spec.privateKey.algorithm'
  const actual = key.type === 'rsa' ? key.modulus.toString(2).length : Number(key.curve.name.slice(2))
  return actual === size ? undefined : 'spec.privateKey.size'
}

export function encodeKey(key: PrivateKey, spec: CertificateSpec): string {
  return spec.privateKey?.encoding === 'PKCS8' ? privateKeyPem(key) : traditionalKeyPem(key)
}

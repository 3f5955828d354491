import type { RandomSource } from '../../api/machinery/x509/numbers.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import { selfSignedChain } from '../../api/machinery/x509/self-signed-chain.ts'

/**
 * Creates the kubelet's default serving certificate and key, `kubelet.crt` and `kubelet.key`, if they are missing. A
 * throwaway CA signs the certificate.
 */
export function ensureSelfSignedCertificate(
  files: FileSystem,
  folder: string,
  host: string,
  random: RandomSource,
  now: number,
): void {
  const [certificatePath, keyPath] = [`${folder}/kubelet.crt`, `${folder}/kubelet.key`]
  if (files.exists(certificatePath) && files.exists(keyPath)) return
  const own = selfSignedChain(host, random, now, { dnsNames: [host] })
  if (!files.exists(folder)) files.makeDirectory(folder, { parents: true })
  files.write(certificatePath, own.certificate)
  files.write(keyPath, own.key, { mode: 0o600 })
}

import type { ApiClient } from '../../../api/client/contract.ts'
import type { Secret } from '../../../api/generated/types.ts'
import { secretKind } from '../../../api/kinds/core/config/secret.ts'
import { group, role, roleBinding, rule } from '../../../api/kinds/rbac/policy-rule.ts'
import { decodeBase64, encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { sha256 } from '../../../api/machinery/sha256.ts'
import { providers } from '../../../control-plane/apiserver/storage/encryption/providers.ts'
import { bootstrapTokenSecret, defaultTokenGroup, randomToken } from '../bootstrap-token.ts'
import type { Run } from '../run.ts'
import { isAuthorityKey, pkiFolder, sharedFiles, writePki } from './certs.ts'

const name = 'kubeadm-certs'
const namespace = 'kube-system'
const lifetimeMs = 2 * 3_600_000
const nonceBytes = providers.aesgcm.nonceSize

function gcm(key: string, nonce: Uint8Array): ReturnType<typeof providers.aesgcm.cipher> {
  const secret = Uint8Array.from(key.match(/../g)!, (pair) => parseInt(pair, 16))
  return providers.aesgcm.cipher(secret, nonce, new Uint8Array(0))
}

const randomBytes = ({ context }: Run, length: number): Uint8Array =>
  Uint8Array.from({ length }, () => context.random.below(256))

/** Returns the value of `--certificate-key`, or a new AES-256 key. */
export function certificateKey(run: Run): string {
  const key = run.text('certificate-key') ?? sha256(randomBytes(run, 32))
  if (!/^[\da-f]{64}$/i.test(key)) throw new Error('the certificate key must be 64 hexadecimal digits')
  return key
}

/** The Secret is owned by a bootstrap token, so it is garbage-collected when that expires. */
export async function uploadCerts(run: Run, key: string): Promise<void> {
  if (!run.isSet('upload-certs')) return run.print('[upload-certs] Skipping phase. Please see --upload-certs')
  await run.print(`[upload-certs] Storing the certificates in Secret "${name}" in the "${namespace}" Namespace`)
  const data: Record<string, string> = {}
  for (const file of sharedFiles) {
    if (isAuthorityKey(file) && !run.context.files.exists(`${pkiFolder}/${file}`)) continue
    const nonce = randomBytes(run, nonceBytes)
    const sealed = gcm(key, nonce).encrypt(new TextEncoder().encode(run.read(`${pkiFolder}/${file}`)))
    data[file.replace('/', '-')] = encodeBase64(Uint8Array.from([...nonce, ...sealed]))
  }
  const token = bootstrapTokenSecret({
    ...randomToken(run.environment.host.kernel, run.context.random),
    expiresAt: run.now + lifetimeMs,
    description: 'Proxy for managing TTL for the kubeadm-certs secret',
    usages: [],
    groups: [],
  })
  const { metadata } = await run.client().create(secretKind, token)
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Secret', name: metadata.name, uid: metadata.uid! }]
  const secret: Secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace, ownerReferences }, data }
  await run.apply([
    secret,
    role(namespace, `kubeadm:${name}`, [rule('get', '', 'secrets', name)], false),
    roleBinding(namespace, `kubeadm:${name}`, `kubeadm:${name}`, [group(defaultTokenGroup)], false),
  ])
  await run.print('[upload-certs] Using certificate key:', key)
}

export async function downloadCerts(run: Run, client: ApiClient): Promise<void> {
  if (run.text('certificate-key') === undefined) return
  const key = certificateKey(run)
  await run.print(`[download-certs] Downloading the certificates in Secret "${name}" in the "${namespace}" Namespace`)
  const { data = {} } = await client.get(secretKind, name, namespace).catch((error: Error) => {
    throw new Error(
      `${error.message}\nThe Secret expires after two hours. ` +
        `On a control-plane node, run: kubeadm init phase upload-certs --upload-certs`,
    )
  })
  const files = sharedFiles.filter((file) => !isAuthorityKey(file) || data[file.replace('/', '-')])
  const texts = files.map((file) => {
    try {
      const bytes = decodeBase64(data[file.replace('/', '-')] ?? '')
      return new TextDecoder().decode(gcm(key, bytes.slice(0, nonceBytes)).decrypt(bytes.slice(nonceBytes)))
    } catch (cause) {
      throw new Error('error decoding secret data with provided key: cipher: message authentication failed', { cause })
    }
  })
  files.forEach((file, index) => writePki(run, file, texts[index]!))
}

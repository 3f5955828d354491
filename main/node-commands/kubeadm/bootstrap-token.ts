import type { Secret } from '../../api/generated/types.ts'
import { tokenFingerprint } from '../../api/machinery/secret-fingerprint.ts'
import { formatTime } from '../../api/machinery/time.ts'
import type { Kernel } from '../../kernel/kernel.ts'

/** A bootstrap token (`id.secret`), with which nodes join. */
export interface BootstrapToken {
  readonly id: string
  readonly secret: string
  /** The expiry time in ms since the Unix epoch. If absent, the token never expires. */
  readonly expiresAt?: number
  readonly description?: string
  readonly usages?: readonly string[]
  readonly groups?: readonly string[]
}

export const defaultTokenUsages = ['signing', 'authentication'] as const
export const defaultTokenGroup = 'system:bootstrappers:kubeadm:default-node-token'
export const tokenPattern = /^([a-z0-9]{6})\.([a-z0-9]{16})$/

const alphabet = '0123456789abcdefghijklmnopqrstuvwxyz'

export function randomToken(
  kernel: Kernel,
  random: { below(bound: number): number },
): Pick<BootstrapToken, 'id' | 'secret'> {
  const text = (length: number): string =>
    Array.from({ length }, () => alphabet[random.below(alphabet.length)]).join('')
  const token = { id: text(6), secret: text(16) }
  kernel.onGeneratedSecret?.(tokenFingerprint(tokenText(token)))
  return token
}

export const tokenText = ({ id, secret }: Pick<BootstrapToken, 'id' | 'secret'>): string => `${id}.${secret}`

/** The Secret that stores a bootstrap token. */
export function bootstrapTokenSecret({
  id,
  secret,
  expiresAt,
  description,
  usages = defaultTokenUsages,
  groups = [defaultTokenGroup],
}: BootstrapToken): Secret {
  const data: Record<string, string> = {
    'token-id': id,
    'token-secret': secret,
    ...(description ? { description } : {}),
    ...(expiresAt === undefined ? {} : { expiration: formatTime(expiresAt) }),
    ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
    ...(groups.length > 0 ? { 'auth-extra-groups': groups.join(',') } : {}),
  }
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: `bootstrap-token-${id}`, namespace: 'kube-system' },
    type: 'bootstrap.kubernetes.io/token',
    data: Object.fromEntries(Object.entries(data).map(([key, value]) => [key, btoa(value)])),
  }
}

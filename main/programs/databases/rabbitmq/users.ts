import { perlPattern } from '../../../api/machinery/linear-regexp.ts'
import { sha256Bytes } from '../../../api/machinery/sha256.ts'
import { encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { MatchLimit } from '../../../api/machinery/regexp/bounded-regexp.ts'
import { AmqpError, MissingFeature } from './amqp-error.ts'

export const permissionKinds = ['configure', 'write', 'read'] as const
export type PermissionKind = (typeof permissionKinds)[number]
/** For each permission (configure, write, read), a regular expression for the resource names that it covers. */
export type Permissions = Readonly<Record<PermissionKind, string>>

export interface User {
  readonly name: string
  /** Base64 of a 4-byte salt followed by SHA-256(salt + password). An empty hash disables password login. */
  readonly passwordHash: string
  readonly tags: readonly string[]
  /** The user's permissions, keyed by virtual host. */
  readonly permissions: Readonly<Record<string, Permissions>>
}

export const everything: Permissions = { configure: '.*', write: '.*', read: '.*' }

export function hashPassword(password: string, salt: Uint8Array): string {
  const text = new TextEncoder().encode(password)
  const bytes = new Uint8Array(salt.length + text.length)
  bytes.set(salt)
  bytes.set(text, salt.length)
  return encodeBase64(Uint8Array.of(...salt, ...sha256Bytes(bytes)))
}

export function hasPassword(user: User, password: string): boolean {
  if (user.passwordHash === '') return false
  const salt = Uint8Array.from(atob(user.passwordHash).slice(0, 4), (letter) => letter.charCodeAt(0))
  return hashPassword(password, salt) === user.passwordHash
}

const patterns = new Map<string, RegExp>()
const patternsMax = 1000

/** Whether a permission pattern matches a resource name. As in RabbitMQ, the match is not anchored. */
function permits(pattern: string, name: string): boolean {
  // RabbitMQ treats an empty pattern as `^$`, which grants access to no resource.
  if (pattern === '') return name === ''
  let compiled = patterns.get(pattern)
  if (!compiled) {
    if (patterns.size >= patternsMax) patterns.clear()
    patterns.set(pattern, (compiled = perlPattern(pattern)))
  }
  try {
    return compiled.test(name)
  } catch (error) {
    throw error instanceof MatchLimit ? new MissingFeature(error.feature) : error
  }
}

/** Throws ACCESS_REFUSED if the user lacks the permission. The default exchange is checked as `amq.default`. */
export function demandPermission(
  user: User,
  virtualHost: string,
  kind: PermissionKind,
  what: 'queue' | 'exchange',
  name: string,
): void {
  const granted = user.permissions[virtualHost]
  if (!granted || !permits(granted[kind], name === '' ? 'amq.default' : name))
    throw new AmqpError(
      403,
      `${kind} access to ${what} '${name}' in vhost '${virtualHost}' refused for user '${user.name}'`,
    )
}

import type { Reply } from './resp.ts'

/** These answer 0 or nil when they have found nothing to do. For the others, such as DECR, that is a value. */
const conditional: ReadonlySet<string> = new Set(
  'SETNX DEL UNLINK EXPIRE PEXPIRE PERSIST MOVE LPUSHX RPUSHX LPOP RPOP SADD SREM HDEL ZREM'.split(' '),
)

/** Tells from its reply whether a writing command that succeeded has changed anything. */
export function hasChangedData([command = '', ...operands]: readonly string[], reply: Reply): boolean {
  const name = command.toUpperCase()
  if (name !== 'SET') return !conditional.has(name) || (reply !== 0 && reply !== null)
  return reply !== null || !operands.slice(2).some((option) => /^(NX|XX)$/i.test(option))
}

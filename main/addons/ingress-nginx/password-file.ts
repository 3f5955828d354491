import { decodeText } from '../../kernel/text-file.ts'
import type { Report } from './inputs.ts'

/**
 * The users and hashes of an htpasswd file. nginx says only that a login failed, so this warns about each line that
 * can never match. With `user`, the file holds only that user's hash.
 */
export function readPasswordFile(
  bytes: Uint8Array,
  name: string,
  report: Report,
  user?: string,
): [user: string, hash: string][] {
  const warn = (text: string): void => report.warning(`orrery: ${text}`)
  const text = `${user === undefined ? '' : `${user}:`}${decodeText(bytes)}`
  if (text.includes('\0')) {
    warn(`${name} contains NUL bytes, as UTF-16 does; save the file as UTF-8`)
    return []
  }
  if (bytes[0]! >= 0xfe || (bytes[0] === 0xef && bytes[1] === 0xbb))
    report.note({
      feature: "nginx's failure to read a password file with a byte order mark",
      instead: `${name} is read; for a real cluster, save the file as UTF-8 without the mark`,
    })
  if (text.trim() === '') warn(`${name} is empty, so nobody can log in`)
  const users = new Map<string, string>()
  for (const [at, line] of text.split(/\r\n?|\n/).entries()) {
    if (line.trim() === '' || line.startsWith('#')) continue
    const [found = '', hash] = line.split(':')
    const problem = problemOf(found, hash)
    if (problem) warn(`line ${at + 1} of ${name} ${problem}`)
    // nginx takes a user's first line.
    if (hash !== undefined && !users.has(found)) users.set(found, hash)
  }
  return [...users]
}

function problemOf(user: string, hash: string | undefined): string | undefined {
  if (!user || !hash) return 'does not have the form user:hash'
  if (user !== user.trim() || hash !== hash.trim()) return 'has spaces that nginx takes as part of the user or hash'
  if (user.includes('\uFFFD')) return 'is not valid UTF-8'
  return /^(?:[${]|[./\w]{13}$)/.test(hash) ? undefined : 'has no password hash; make one with htpasswd'
}

import { realpathSync } from 'node:fs'
import { homedir, hostname, tmpdir, userInfo } from 'node:os'
import { stripVTControlCharacters } from 'node:util'
import { hideRandomStrings } from '../help/diagnostics.ts'
import { redactText } from '../../text/redact-text.ts'

/** What would tell a reader who ran the self-test. */
export interface Identity {
  /** Each with its placeholder. */
  readonly folders: readonly (readonly [path: string, placeholder: string])[]
  readonly userNames: readonly string[]
  readonly hostNames: readonly string[]
  /** Used only to recognize credentials. */
  readonly environment: NodeJS.ProcessEnv
}

export function localIdentity(product: string): Identity {
  const { env } = process
  const folders = Object.entries({ '<app>': () => product, '<temp>': tmpdir, '~': homedir }).flatMap(([name, path]) =>
    // A folder has a second name behind a link, and on Windows a short one such as RUNNER~1.
    [orEmpty(path), orEmpty(() => realpathSync.native(path()))].map((each) => [each, name] as const),
  )
  return {
    folders,
    userNames: [orEmpty(() => userInfo().username), env.USER ?? '', env.LOGNAME ?? '', env.USERNAME ?? ''],
    hostNames: [hostname(), hostname().replace(/\..*/, ''), env.USERDOMAIN ?? ''],
    environment: env,
  }
}

/** Removes credentials, and the names of the user, the computer and their folders. */
export function anonymize(text: string, { folders, userNames, hostNames, environment }: Identity): string {
  let result = redactText(stripVTControlCharacters(text).normalize(), environment)
  const longestFirst = folders.filter(([path]) => path.length > 3).sort(([a], [b]) => b.length - a.length)
  for (const [path, placeholder] of longestFirst) result = replaceName(result, path, placeholder)
  result = result.replace(/([\\/](?:home|Users)[\\/]+)(?:[^\\/\n:'"]+(?=[\\/])|[^\s\\/:'"]+)/gi, '$1<user>')
  const names = [
    ...userNames.map((name) => [name, '<user>'] as const),
    ...hostNames.map((name) => [name, '<host>'] as const),
  ]
  for (const [name, placeholder] of names.sort(([a], [b]) => b.length - a.length))
    if (name !== '') result = replaceName(result, name, placeholder)
  return hideRandomStrings(result)
}

/** Matches whole words in any case, with either kind of slash, and as JSON or a URL would spell them. */
function replaceName(text: string, name: string, placeholder: string): string {
  const escape = (part: string): string => part.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
  const parts = name.normalize().split(/[\\/]/)
  const pattern = parts.map((part) => `(?:${escape(part)}|${escape(encodeURI(part))})`).join('[\\\\/]+')
  return text.replace(new RegExp(`(?<![\\p{L}\\d<])${pattern}(?![\\p{L}\\d])`, 'giu'), placeholder)
}

/** A user without an entry in the password file has neither name nor home. */
function orEmpty(read: () => string): string {
  try {
    return read()
  } catch {
    return ''
  }
}

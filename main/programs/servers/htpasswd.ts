import { decodeBytes, encodeBytes } from '../../kernel/byte-text.ts'
import { FileError } from '../../node/file-error.ts'
import { openPath } from '../../node/runtime/processes/open-path.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { askPassword } from '../lib/ask-password.ts'
import { LineInput } from '../lib/line-input.ts'
import { readOptions } from '../lib/options.ts'
import { htpasswdOptions } from './options.ts'
import { hashPassword, matchesHash } from './password-hash.node.ts'

const usage = `Usage:
\thtpasswd [-cimBpsDv] [-C cost] passwordfile username
\thtpasswd -b[cmBpsDv] [-C cost] passwordfile username password
\thtpasswd -n[imBps] [-C cost] username
\thtpasswd -nb[mBps] [-C cost] username password`
const passwordMax = 256

class Failure extends Error {
  readonly exitCode: number

  constructor(exitCode: number, message: string) {
    super(message)
    this.exitCode = exitCode
  }
}

/** Apache's tool for the password files of basic authentication. */
export const htpasswd: Program = async (context) => {
  try {
    const message = await run(context)
    if (message !== undefined) await context.stderr.write(`${message}\n`)
    return 0
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    await context.stderr.write(`${error.message}\n`)
    return error.exitCode
  }
}

/** Returns the closing message. */
async function run(context: ProcessContext): Promise<string | undefined> {
  const { flags, values, operands } = await readOptions(context, htpasswdOptions)
  if (['c', 'n', 'v', 'D'].filter((flag) => flags.has(flag)).length > 1)
    throw new Failure(2, 'htpasswd: only one of -c -n -v -D may be specified')
  if (operands.length !== 2 - Number(flags.has('n')) + Number(flags.has('b'))) throw new Failure(2, usage)
  const [path, user = '', argument] = flags.has('n') ? [undefined, ...operands] : operands
  if (user.includes(':')) throw new Failure(6, "htpasswd: username contains illegal character ':'")
  const lines = path === undefined || flags.has('c') ? [] : linesOf(context, path)
  const isUser = (line: string): boolean => line.startsWith(`${user}:`)
  const entry = lines.find(isUser)
  if (flags.has('D')) {
    if (entry === undefined) return `User ${user} not found`
    await save(
      context,
      path!,
      lines.filter((line) => !isUser(line)),
    )
    return `Deleting password for user ${user}`
  }
  const password = argument ?? (await readPassword(context, flags.has('i'), flags.has('v')))
  if (password.length > passwordMax) throw new Failure(5, 'htpasswd: password too long')
  if (flags.has('v')) {
    if (entry === undefined) throw new Failure(6, `User ${user} not found`)
    if (await matchesHash(context, password, entry.slice(user.length + 1).trim()))
      return `Password for user ${user} correct.`
    throw new Failure(3, 'password verification failed')
  }
  const cost = Number(values.get('C') ?? 5)
  if (flags.has('B') && !(Number.isInteger(cost) && cost >= 4 && cost <= 17))
    throw new Failure(3, 'htpasswd: Unable to encode with bcrypt: Invalid argument')
  if (flags.has('C') && !flags.has('B'))
    await context.stderr.write('Warning: Ignoring -C/-r argument for this algorithm.\n')
  if (flags.has('p'))
    await context.stderr.write('Warning: storing passwords as plain text might just not work on this platform.\n')
  const scheme = flags.has('B') ? 'bcrypt' : flags.has('s') ? 'sha1' : 'md5'
  const made = `${user}:${flags.has('p') ? password : await hashPassword(context, password, scheme, cost)}`
  if (path === undefined) {
    await context.stdout.write(`${made}\n\n`)
    return undefined
  }
  await save(context, path, entry === undefined ? [...lines, made] : lines.map((line) => (isUser(line) ? made : line)))
  return `${entry === undefined ? 'Adding' : 'Updating'} password for user ${user}`
}

async function readPassword(context: ProcessContext, fromInput: boolean, once: boolean): Promise<string> {
  const input = new LineInput(context)
  if (fromInput) return (await input.next()) ?? ''
  if (once) return askPassword(context, 'Enter password: ', input)
  const password = await askPassword(context, 'New password: ', input)
  if (password === (await askPassword(context, 'Re-type new password: ', input))) return password
  throw new Failure(3, 'htpasswd: password verification error')
}

function linesOf(context: ProcessContext, path: string): string[] {
  let lines: string[]
  try {
    lines = decodeBytes(context.files.read(context.path(path))).split('\n')
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    throw new Failure(
      1,
      error.code === 'ENOENT'
        ? `htpasswd: cannot modify file ${path}; use '-c' to create it`
        : `htpasswd: cannot open file ${path} for read/write access`,
    )
  }
  if (lines.at(-1) === '') lines.pop()
  if (lines.some((line) => !/^\s*(#|$)|:/.test(line)))
    throw new Failure(7, `htpasswd: The file ${path} does not appear to be a valid htpasswd file.`)
  return lines
}

async function save(context: ProcessContext, path: string, lines: readonly string[]): Promise<void> {
  try {
    await openPath(context, path, 'write').write(encodeBytes(lines.map((line) => `${line}\n`).join('')))
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    throw new Failure(1, `htpasswd: cannot create file ${path}`)
  }
}

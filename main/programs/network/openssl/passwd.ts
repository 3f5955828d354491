import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { askPassword } from '../../lib/ask-password.ts'
import { cryptSalt, md5Crypt } from '../../lib/md5-crypt.ts'
import { OpenSslError, readArguments, textInput } from './arguments.ts'
import { passwdOptions } from './options.ts'

/** OpenSSL truncates longer passwords. */
const passwordMax = 256

export async function passwd(context: ProcessContext, words: readonly string[]): Promise<number> {
  const given = await readArguments(context, 'passwd', passwdOptions, words)
  let passwords = given.operands
  if (given.has('stdin') || given.has('in'))
    passwords =
      (await textInput(context, given.value('in'), 'passwords'))
        .match(/.*\n|.+/g)
        ?.map((line) => line.replace('\n', '')) ?? []
  else if (passwords.length === 0) {
    passwords = [await askPassword(context, 'Password: ')]
    const verifies = context.terminal && !given.has('salt') && !given.has('noverify')
    if (verifies && (await askPassword(context, 'Verifying - Password: ')) !== passwords[0])
      throw new OpenSslError('Verify failure')
  }
  for (const password of passwords) {
    await context.work(0.3, 3)
    const salt = given.value('salt')?.slice(0, 8) ?? cryptSalt(context.random, 8)
    const hash = md5Crypt(password.slice(0, passwordMax), given.has('apr1') ? '$apr1$' : '$1$', salt)
    const columns = !given.has('table') ? [hash] : given.has('reverse') ? [hash, password] : [password, hash]
    await context.stdout.write(`${columns.join('\t')}\n`)
  }
  return 0
}

import type { Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox } from '../../lib/distribution.ts'
import { nameOf } from '../../lib/text-input.ts'
import { readOptions } from '../../lib/options.ts'
import { lastOptions, lognameOptions, usersOptions, wOptions, whoOptions } from './options.ts'

/** who, users, w, last and logname. A container has no login sessions to list. */
export const logins: Program = async (context) => {
  const name = nameOf(context)
  await readOptions(
    context,
    { last: lastOptions, logname: lognameOptions, users: usersOptions, w: wOptions }[name] ?? whoOptions,
  )
  if (name === 'logname') return fail(context, 'no login name', 'getlogin: No such device or address')
  if (name === 'last')
    await context.stdout.write(
      '\nwtmp begins ' +
        new Date(context.containerStartedAt)
          .toUTCString()
          .replace(/^(\w+), (\d+) (\w+) (\d+) (\S+) GMT$/, '$1 $3 $2 $5 $4') +
        '\n',
    )
  else if (name === 'users' && isBusybox(context)) await context.stdout.write('\n')
  else if (name === 'who' && isBusybox(context)) await context.stdout.write('USER\t\tTTY\t\tIDLE\tTIME\t\t HOST\n')
  return 0
}

import { FileError } from '../../node/file-error.ts'
import { configLines, ifReadable } from '../../node/runtime/files/config-file.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { readOptions } from '../../programs/lib/options.ts'
import type { Host } from '../host/host.ts'
import { connect } from './connect.ts'
import { checkLogin } from './login-settings.ts'
import { sshCopyIdOptions } from './options.ts'

const authorizedKeys = '/root/.ssh/authorized_keys'

/** Appends a public key to another machine's authorized_keys. */
export function sshCopyId(host: Host): Program {
  return async (context) => {
    const { flags, values, all, operands } = await readOptions(context, sshCopyIdOptions)
    const log = (text: string): Promise<void> => context.stderr.write(`/usr/bin/ssh-copy-id: ${text}\n`)
    const fail = (text: string): Promise<number> => log(`ERROR: ${text}`).then(() => 1)
    // The file after -i is optional.
    const [target, identity] = operands.length === 0 ? [values.get('i')] : [operands[0], values.get('i')]
    if (target === undefined || operands.length > 1) {
      await context.stderr.write('Usage: ssh-copy-id [-f] [-i [identity_file]] [-p port] [-o option] [user@]hostname\n')
      return 1
    }
    const path = identity?.replace(/(?:\.pub)?$/, '.pub') ?? newestKey(context)
    const keys = path === undefined ? [] : ifReadable(() => configLines(context.files, context.path(path)))
    if (!keys) return fail(`failed to open ID file '${path}': No such file`)
    if (keys.length === 0) return fail('No identities found')
    await log(`INFO: Source of key(s) to be installed: "${path}"`)
    const [, user, name = ''] = /^(?:(.*)@)?(.*)$/s.exec(target)!
    await checkLogin(context, all.get('o'), user)
    const remote = connect(context, host, name, values.get('p'))
    if (typeof remote === 'string') return fail(remote)
    const files = remote.filesFor(context)
    const present = ifReadable(() => files.readText(authorizedKeys)) ?? ''
    const added = keys.filter((key) => flags.has('f') || !present.includes(key.split(' ')[1] ?? key))
    if (added.length === 0)
      return log('WARNING: All keys were skipped because they already exist on the remote system.').then(() => 0)
    try {
      files.makeDirectory('/root/.ssh', { parents: true, mode: 0o700 })
      files.write(authorizedKeys, `${/[^\n]$/.test(present) ? '\n' : ''}${added.join('\n')}\n`, {
        append: true,
        mode: 0o600,
      })
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      return fail(`${error.path}: ${error.message}`)
    }
    await context.stdout.write(`\nNumber of key(s) added: ${added.length}\n\n`)
    context.notSimulated('SSH authentication', 'the key is installed, but root logs in without it too', {
      manual: 'differences.md#node-tools',
    })
    return 0
  }
}

function newestKey({ files, env }: ProcessContext): string | undefined {
  const folder = `${env.get('HOME') ?? '/root'}/.ssh`
  const paths = ifReadable(() => files.list(folder))?.flatMap((name) =>
    /^id.*\.pub$/.test(name) ? `${folder}/${name}` : [],
  )
  return paths?.sort((one, other) => files.get(other, false).mtime - files.get(one, false).mtime)[0]
}

import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

const manual = 'differences.md#node-tools'

/** Settings of keys, authentication, timeouts and logging, none of which a login between nodes has. */
const withoutEffect =
  /^(?:StrictHostKeyChecking|\w+KnownHostsFile|CheckHostIP|UpdateHostKeys|BatchMode|Identit\w+|\w+Authentications?|\w+Algorithms|Ciphers|Compression|Connect\w+|ServerAlive\w+|TCPKeepAlive|LogLevel|Control\w+)$/i

/** Refuses `-o` settings that would change the login, and notes a user other than root. */
export function checkLogin(context: ProcessContext, settings: readonly string[] = [], user = 'root'): void {
  const name = settings.map((setting) => setting.split(/[= ]/)[0]!).find((each) => !withoutEffect.test(each))
  if (name !== undefined)
    throw new NotSimulatedError(`the ssh setting ${name}`, 'the command fails', { manual, exitCode: 255 })
  if (user !== 'root') context.notSimulated(`logging in as ${user}`, 'the login is root', { manual })
}

import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { ProgramExit, type ProcessContext } from '../../node/runtime/processes/program.ts'
import { sshKeywords } from './options.ts'

const manual = 'differences.md#node-tools'

/** Settings of keys, authentication, timeouts and logging, none of which a login between nodes has. */
const withoutEffect =
  /^(?:StrictHostKeyChecking|\w+KnownHostsFile|CheckHostIP|UpdateHostKeys|BatchMode|Identit\w+|\w+Authentications?|\w+Algorithms|Ciphers|Compression|Connect\w+|ServerAlive\w+|TCPKeepAlive|LogLevel|Control\w+)$/i

/** Rejects unknown `-o` settings, refuses those that would change the login, and notes a user other than root. */
export async function checkLogin(
  context: ProcessContext,
  settings: readonly string[] = [],
  user = 'root',
): Promise<void> {
  for (const setting of settings) {
    const name = setting.trim().split(/[=\s]/)[0]!
    if (name === '') continue
    if (!sshKeywords.toLowerCase().split(/\s+/).includes(name.toLowerCase())) {
      await context.stderr.write(`command-line: line 0: Bad configuration option: ${name.toLowerCase()}\n`)
      throw new ProgramExit(255)
    }
    if (!withoutEffect.test(name))
      throw new NotSimulatedError(`the ssh setting ${name}`, 'the command fails', { manual, exitCode: 255 })
  }
  if (user !== 'root') context.notSimulated(`logging in as ${user}`, 'the login is root', { manual })
}

import spawn from 'cross-spawn'
import type { Captured } from '../common/connection/exec-credentials.ts'
import type { Environment } from '../streams.ts'
import { CliError } from '../common/cli-error.ts'

export function capture(
  environment: Environment,
  [command, ...args]: readonly string[],
  variables: Readonly<Record<string, string>>,
  interactive: boolean,
): Promise<Captured | undefined> {
  return new Promise((resolve, reject) => {
    const child = spawn(command!, args, {
      cwd: environment.workingFolder,
      // Unset the shim's ELECTRON_RUN_AS_NODE, or an Electron-based program would start as plain Node.
      env: { ...environment.variables, ELECTRON_RUN_AS_NODE: undefined, ...variables },
      stdio: [interactive ? 'inherit' : 'ignore', 'pipe', 'inherit'],
    })
    let output = ''
    child.stdout!.setEncoding('utf8').on('data', (text: string) => (output += text))
    child.once('error', (error: NodeJS.ErrnoException) =>
      error.code === 'ENOENT' ? resolve(undefined) : reject(new CliError(error.message)),
    )
    child.once('close', (code) => resolve({ code: code ?? 1, output }))
  })
}

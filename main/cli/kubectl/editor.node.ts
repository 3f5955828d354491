import { spawnSync } from 'node:child_process'
import { rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Environment } from '../streams.ts'
import { CliError } from '../common/cli-error.ts'
import type { EditedFile } from './local-machine.ts'
import { randomInt } from 'node:crypto'

/**
 * Opens the text in the user's editor (KUBE_EDITOR, EDITOR or vi). The temporary file is kept until `remove` is called,
 * so edits survive a failure. Throws CliError.
 */
export function editInFile(environment: Environment, text: string, ending: string): EditedFile {
  const editor =
    environment.variables.KUBE_EDITOR ||
    environment.variables.EDITOR ||
    (process.platform === 'win32' ? 'notepad' : 'vi')
  const path = join(tmpdir(), `kubectl-edit-${randomInt(1e9, 4e9)}${ending}`)
  writeFileSync(path, text, { mode: 0o600 })
  runEditor(editor, path)
  return { path, remove: () => rmSync(path, { force: true }) }
}

function runEditor(editor: string, path: string): void {
  // Upstream uses a shell only if the editor command has quotes or spaces. Always using one covers both cases.
  const file = process.platform === 'win32' ? '"%ORRERY_EDITED_FILE%"' : '"$ORRERY_EDITED_FILE"'
  // Unset the shim's ELECTRON_RUN_AS_NODE, or an Electron-based editor would start as plain Node.
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: undefined, ORRERY_EDITED_FILE: path }
  // Stop cmd.exe from preferring a program in the working folder over one on the PATH.
  if (process.platform === 'win32') Object.assign(env, { NoDefaultCurrentDirectoryInExePath: '1' })
  const result = spawnSync(`${editor} ${file}`, { shell: true, stdio: 'inherit', env })
  if (result.error) throw new CliError(`unable to launch the editor ${JSON.stringify(editor)}`)
  if (result.status !== 0) throw new CliError(`there was a problem with the editor ${JSON.stringify(editor)}`)
}

import { notifySocket } from './notify.ts'
import type { UnitSettings } from './unit-file/settings.ts'
import { environmentAssignments, isVariableName } from './unit-file/syntax.ts'
import type { UnitFiles } from './unit-file/unit-files.ts'

/** A command's environment. Its files are read for each command, and override Environment=. Throws UnreadableFile. */
export function environmentOf(
  settings: UnitSettings,
  files: UnitFiles,
  warn: (message: string) => void,
): Map<string, string> {
  const env = new Map([
    ['LANG', 'C.UTF-8'],
    ['PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
    ...settings.Environment,
  ])
  if (settings.Type === 'notify') env.set('NOTIFY_SOCKET', notifySocket)
  for (const entry of settings.EnvironmentFile) {
    const path = entry.replace(/^-/, '')
    if (path !== entry && files.find(path)?.kind !== 'file') continue
    for (const [name, value] of environmentAssignments(files.readText(path)))
      if (isVariableName(name)) env.set(name, value)
      else warn(`Ignoring invalid environment assignment '${name}=${value}': ${path}`)
  }
  return env
}

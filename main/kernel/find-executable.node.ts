import { accessSync, constants, statSync } from 'node:fs'
import { posix, win32 } from 'node:path'

/** Finds a program as Go's `exec.LookPath` does: with PATHEXT on Windows, and never through a relative PATH entry. */
export function findExecutable(
  command: string,
  environment: NodeJS.ProcessEnv,
  platform: NodeJS.Platform = process.platform,
  isProgram: (path: string) => boolean = isExecutableFile,
): string | undefined {
  const isWindows = platform === 'win32'
  const path = isWindows ? win32 : posix
  const variable = (name: string): string =>
    Object.entries(environment).findLast(([key]) => (isWindows ? key.toUpperCase() : key) === name)?.[1] ?? ''
  const listed = (variable('PATHEXT') || '.com;.exe;.bat;.cmd').toLowerCase().split(';').filter(Boolean)
  const extensions = isWindows ? [...(path.extname(command) ? [''] : []), ...listed] : ['']
  const folders = variable('PATH')
    .split(path.delimiter)
    .map((folder) => (isWindows ? folder.replaceAll('"', '') : folder))
    .filter((folder) => path.isAbsolute(folder))
  const stems = path.isAbsolute(command) ? [command] : folders.map((folder) => path.join(folder, command))
  return stems.flatMap((stem) => extensions.map((extension) => stem + extension)).find((file) => isProgram(file))
}

function isExecutableFile(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}

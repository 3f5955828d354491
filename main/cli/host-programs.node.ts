import { statSync } from 'node:fs'
import { delimiter, extname, resolve } from 'node:path'

/** Whether Windows runs files with this name's extension. */
export function hasProgramExtension(name: string): boolean {
  return programExtensions().includes(extname(name).toUpperCase())
}

/**
 * What to spawn for a program's name. Windows would look in the working folder first, which may be an imported
 * workspace; like kubectl, this looks on the PATH only.
 */
export function findProgram(name: string): string | undefined {
  if (process.platform !== 'win32' || /[\\/]/.test(name)) return name
  const names = hasProgramExtension(name) ? [name] : programExtensions().map((extension) => name + extension)
  return (process.env.PATH ?? '')
    .split(delimiter)
    .filter((folder) => folder !== '')
    .flatMap((folder) => names.map((each) => resolve(folder, each)))
    .find(isFile)
}

function programExtensions(): string[] {
  return (process.env.PATHEXT || '.COM;.EXE;.BAT;.CMD').toUpperCase().split(';').filter(Boolean)
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile()
  } catch {
    return false
  }
}

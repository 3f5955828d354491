import { mkdir, writeFile as write } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'

/** Writes a text file, resolving a relative path against `folder` and creating parent folders. */
export async function writeFile(folder: string, path: string, text: string, isPrivate = false): Promise<void> {
  const place = resolve(folder, path)
  await mkdir(dirname(place), { recursive: true, mode: isPrivate ? 0o700 : 0o777 })
  await write(place, text, { mode: isPrivate ? 0o600 : 0o666 })
}

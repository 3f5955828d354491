/**
 * An export holds a Git repository's history, and nothing that makes Git run a command or read outside the workspace.
 * The entries are an allow list, because Git keeps adding files that do.
 */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { walk } from '../store/folders.ts'

const historyFiles = [
  /^(?:[A-Z_]+_HEAD|HEAD|AUTO_MERGE|[A-Z]+_(?:EDITMSG|MSG|MODE))$/,
  /^(?:config|description|index|packed-refs|shallow|sharedindex\.[\da-f]+)$/,
  /^info\/(?:exclude|refs)$/,
  /^objects\/(?:[\da-f]{2}\/[\da-f]+|pack\/[^/]+|info\/(?:packs|commit-graph|commit-graphs\/[^/]+))$/,
  /^(?:refs|logs|reftable|lfs\/objects)\/./,
]
const historyFolders = /^(?:branches|hooks|info|lfs)$|^(?:objects|refs|logs|reftable|lfs\/objects)(?:\/|$)/

/** `path` is relative to a `.git` folder. */
export const isGitHistory = (path: string, isFile: boolean): boolean =>
  isFile ? historyFiles.some((pattern) => pattern.test(path)) : historyFolders.test(path)

export const isGitConfig = (path: string): boolean => path.endsWith('/.git/config')

/** Git writes these into every new repository, and never runs them. */
export const isSampleHook = (path: string): boolean => /\/\.git\/hooks\/[^/]+\.sample$/.test(path)

/** Keeps only the formats that Git needs to read the history. The rest can hold commands, and a remote's password. */
export function inertGitConfig(config: string): string {
  const extensions = [
    ['objectformat', 'sha256'],
    ['refstorage', 'reftable'],
  ]
    .filter(([key, value]) => new RegExp(`^[ \\t]*${key}[ \\t]*=[ \\t]*${value}\\b`, 'im').test(config))
    .map(([key, value]) => `\t${key} = ${value}\n`)
  const core = `[core]\n\trepositoryformatversion = ${extensions.length > 0 ? 1 : 0}\n\tbare = false\n`
  return extensions.length > 0 ? `${core}[extensions]\n${extensions.join('')}` : core
}

/** Makes the repositories of an imported workspace safe, whatever wrote the archive. */
export async function disarmRepositories(workspace: string): Promise<void> {
  if (!existsSync(workspace)) return
  const heads: string[] = []
  for await (const [path, entry] of walk(workspace)) {
    const file = join(workspace, path)
    if (!entry.isFile()) continue
    if (isGitConfig(`/${path}`)) writeFileSync(file, inertGitConfig(readFileSync(file, 'utf8')))
    else if (entry.name.toUpperCase() === 'HEAD' && basename(dirname(file)) !== '.git') heads.push(dirname(file))
  }
  // Git takes any folder with these entries for a repository, under any name. Renaming a parent would move its children.
  for (const folder of heads.sort((a, b) => b.length - a.length)) {
    if (!existsSync(join(folder, 'objects')) && !existsSync(join(folder, 'commondir'))) continue
    for (const path of ['config', 'hooks', 'commondir'].map((name) => join(folder, name))) {
      let aside = path
      while (existsSync(aside)) aside += '.imported'
      if (aside !== path) renameSync(path, aside)
    }
  }
}

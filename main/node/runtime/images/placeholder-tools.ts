import type { DirectoryInode } from '../files/inode.ts'
import { applyLayers, type LayerEntry } from './layers.ts'

const settings = { placeholderTool: true }

/** Adds network clients to the files that stand in for an unknown base. The image's digest does not change. */
export function withPlaceholderTools(root: DirectoryInode): DirectoryInode {
  const usr = root.get('usr')
  const bin = usr?.kind === 'directory' ? usr.get('bin') : undefined
  const tools = ['curl', 'dig', 'nc', 'nslookup', 'wget']
    .filter((name) => bin?.kind === 'directory' && !bin.get(name))
    .map((program): LayerEntry => ({ type: 'program', path: `/usr/bin/${program}`, program, settings }))
  return applyLayers(root, [tools])
}

/** Whether an executable with these settings was added by `withPlaceholderTools`. */
export const isPlaceholderTool = (given: unknown): boolean =>
  (given as Partial<typeof settings> | undefined)?.placeholderTool === true

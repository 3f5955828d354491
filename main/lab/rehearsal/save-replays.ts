import { lstatSync } from 'node:fs'
import { join } from 'node:path'
import { replayExtension } from '../../../preload/contract/replay-file.ts'
import type { Rehearsed } from './rehearse-request.ts'
import { replayFileOf, saveReplayFile } from './replay-file.ts'

/** Leaves room for a number and the extension in a file name of 255 bytes. */
const nameLengthMax = 200

/** Saves each finding's replay under a name that is free. Returns the lines to show, with a note on replaced passwords. */
export async function saveReplays(folder: string, { input, report }: Rehearsed): Promise<string[]> {
  const notes = new Set<string>()
  const lines: string[] = []
  for (const [index, finding] of report.findings.entries()) {
    const name = join(folder, finding.id.slice(-nameLengthMax))
    let path = name + replayExtension
    for (let number = 2; lstatSync(path, { throwIfNoEntry: false }); number++)
      path = `${name}-${number}${replayExtension}`
    try {
      const note = await saveReplayFile(path, replayFileOf(input, finding, report.release))
      if (note) notes.add(note)
    } catch (cause) {
      // No longer a usage error: the rehearsal has run.
      throw new Error((cause as Error).message, { cause })
    }
    lines.push(`Saved the replay of finding ${index + 1}: ${path}`)
  }
  return [...lines, ...notes]
}

import type { Note } from '../../kernel/not-simulated.ts'
import { configLines, ifReadable } from '../../node/runtime/files/config-file.ts'
import type { NoteOutput } from '../../node/runtime/processes/note-output.ts'
import type { Host } from './host.ts'

const note: Note = {
  feature: 'renaming a preinstalled node in /etc/hostname',
  instead: 'it keeps its name after a reboot; name it in a spec file, or use empty machines',
  manual: 'labs.md#build-a-cluster-by-hand',
}

/** Returns the function to call after a command line, which gives a note if /etc/hostname got a name that is ignored. */
export function watchHostname({ state, facts: { machine } }: Host, output: NoteOutput): () => void {
  const read = (): string | undefined => ifReadable(() => configLines(state.files, '/etc/hostname'))?.[0]
  let name = read()
  return () => {
    const before = name
    name = read()
    if (state.isEmpty || name === before || name === state.hostname) return
    machine.kernel.notes.record(note, `node ${machine.name}`)
    output.showNote(note)
  }
}

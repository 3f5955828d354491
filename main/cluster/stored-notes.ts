import type { Disk } from '../kernel/disk.ts'
import type { NoteEntry, NoteList, NoteLog } from '../kernel/not-simulated.ts'

const path = 'notes.json'

/** Keeps a lab's "not simulated" notes on a disk. A new entry is written at once, and counts at `save`. */
export class StoredNotes {
  readonly #notes: NoteLog
  readonly #disk: Disk
  #isChanged = false

  constructor(notes: NoteLog, disk: Disk) {
    this.#notes = notes
    this.#disk = disk
    const bytes = disk.read(path)
    const stored = bytes && parse(bytes)
    if (stored) notes.restore(stored)
    else if (bytes) disk.quarantine(path, 'it is not a list of notes')
    notes.onChange((isNew) => {
      this.#isChanged = true
      if (isNew) this.save()
    })
  }

  save(): void {
    if (!this.#isChanged) return
    try {
      this.#disk.write(path, new TextEncoder().encode(JSON.stringify(this.#notes.list())))
      this.#isChanged = false
    } catch {
      // A full disk must not fail the program that caused a note. The next save tries again.
    }
  }
}

function parse(bytes: Uint8Array): NoteList | undefined {
  try {
    const { entries, dropped } = JSON.parse(new TextDecoder().decode(bytes)) as NoteList
    return Number.isInteger(dropped) && entries.every(isEntry) ? { entries, dropped } : undefined
  } catch {
    return undefined
  }
}

function isEntry({ feature, instead, manual, places, count, firstAt, lastAt }: NoteEntry): boolean {
  return (
    Array.isArray(places) &&
    [feature, instead, manual].concat(places).every((text) => typeof text === 'string') &&
    [count, firstAt, lastAt].every(Number.isFinite)
  )
}

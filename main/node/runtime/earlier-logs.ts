import { decodeBytes, encodeBytes } from '../../kernel/byte-text.ts'
import type { Disk } from '../../kernel/disk.ts'
import type { EarlierContainerLogs, LogLineOfContainer } from '../cri.ts'
import type { Container } from './container.ts'

const file = 'container-logs.json'
export const containerBytesMax = 256 * 1_024
export const nodeBytesMax = 4 * 1_048_576
/** About what a line's time and flags take in the file. */
const lineOverheadBytes = 40
/** A container's status names its last two runs. */
const endedRunsMax = 2

type Line = readonly [time: number, stream: LogLineOfContainer['stream'], partial: boolean, text: string]

interface StoredLog {
  readonly containerId: string
  readonly path: string
  /** False if the lab's stop ended the container. */
  readonly hasExited: boolean
  readonly lines: readonly Line[]
}

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/'))

/** The logs of the containers that ran before this start of the lab, which a real node keeps in /var/log/pods. */
export class EarlierLogs implements EarlierContainerLogs {
  readonly #disk: Disk
  readonly #containers: ReadonlyMap<string, Container>
  /** Newest first. */
  #logs: readonly StoredLog[]
  /** The exited containers at the last save. Undefined if the file is out of date anyway. */
  #saved: string | undefined = ''

  constructor(disk: Disk, containers: ReadonlyMap<string, Container>) {
    this.#disk = disk
    this.#containers = containers
    const bytes = disk.read(file)
    const logs = bytes && parse(bytes)
    if (bytes && !logs) disk.quarantine(file, 'damaged container logs')
    this.#logs = logs ?? []
  }

  paths(): string[] {
    return this.#logs.map(({ path }) => path)
  }

  at(path: string): LogLineOfContainer[] | undefined {
    return this.#read((log) => log.path === path)
  }

  ofContainer(id: string): LogLineOfContainer[] | undefined {
    return this.#read(({ containerId }) => containerId === id)
  }

  interrupted(folder: string): LogLineOfContainer[] | undefined {
    return this.#read(({ path, hasExited }) => !hasExited && folderOf(path) === folder)
  }

  retain(hasPod: (uid: string) => boolean): void {
    const kept = this.#logs.filter(({ path }) => hasPod(folderOf(folderOf(path)).split('_').at(-1)!))
    if (kept.length < this.#logs.length) this.#saved = undefined
    this.#logs = kept
  }

  /** Running containers write all the time, so `all` is only for a stop or a checkpoint. */
  save(which: 'exited' | 'all'): void {
    const containers = [...this.#containers.values()].filter(({ state }) => state !== 'created').reverse()
    const exited = containers.filter(({ state }) => state === 'exited')
    const ids = exited.map(({ id }) => id).join()
    if (which === 'exited' && ids === this.#saved) return
    const logs = rotated([...(which === 'all' ? containers : exited).map(tailOf), ...this.#logs])
    try {
      if (logs.length === 0) this.#disk.remove(file)
      else this.#disk.write(file, new TextEncoder().encode(JSON.stringify(logs)))
      this.#saved = ids
    } catch {
      // The node's own files report a full disk, and the next save tries again.
    }
  }

  #read(matches: (log: StoredLog) => boolean): LogLineOfContainer[] | undefined {
    return this.#logs
      .find(matches)
      ?.lines.map(([time, stream, partial, text]) => ({ time, stream, partial, bytes: encodeBytes(text) }))
  }
}

function tailOf({ id, log, state, isInterrupted }: Container): StoredLog {
  const all = log.lines()
  let bytes = 0
  const first = all.findLastIndex((line) => (bytes += line.bytes.length + lineOverheadBytes) > containerBytesMax) + 1
  const lines = all.slice(first).map((line): Line => [line.time, line.stream, line.partial, decodeBytes(line.bytes)])
  return { containerId: id, path: log.path, hasExited: state === 'exited' && !isInterrupted, lines }
}

/** Keeps each container's newest runs. Those that exited have priority, since a finished pod has no other log. */
function rotated(logs: readonly StoredLog[]): StoredLog[] {
  const runs = new Map<string, number>()
  let bytes = 0
  return logs
    .toSorted((a, b) => Number(b.hasExited) - Number(a.hasExited))
    .filter(({ path, hasExited, lines }) => {
      const key = `${hasExited} ${folderOf(path)}`
      const run = (runs.get(key) ?? 0) + 1
      runs.set(key, run)
      if (run > (hasExited ? endedRunsMax : 1)) return false
      bytes += lines.reduce((sum, [, , , text]) => sum + text.length + lineOverheadBytes, path.length)
      return bytes <= nodeBytesMax
    })
}

function parse(bytes: Uint8Array): StoredLog[] | undefined {
  const isLine = ([time, , , text]: Line): boolean => Math.abs(time) < 8e15 && typeof text === 'string'
  try {
    const logs = JSON.parse(new TextDecoder().decode(bytes)) as StoredLog[]
    return logs.every(({ path, lines }) => typeof path === 'string' && lines.every(isLine)) ? logs : undefined
  } catch {
    return undefined
  }
}

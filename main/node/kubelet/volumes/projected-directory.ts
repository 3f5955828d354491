import { withParents, type MachineFiles } from '../../machine-files.ts'

/** A file that the kubelet writes into a volume. */
export interface ProjectedFile {
  readonly path: string
  readonly mode: number
  readonly bytes: Uint8Array
  readonly uid?: number
}

const dataLink = '..data'

/**
 * Updates a directory's files atomically, like upstream's atomic writer. The files are in a timestamped directory that
 * the `..data` symlink points to. The visible names link through `..data`, so one rename switches them all. Nothing is
 * written if nothing changed. `finish` sets permissions before the switch. Returns whether it replaced earlier files.
 */
export function projectFiles(
  files: MachineFiles,
  directory: string,
  payload: readonly ProjectedFile[],
  stamp: () => string,
  finish: () => void,
): boolean {
  const current = files.find(`${directory}/${dataLink}`, false)?.target
  const before = current === undefined ? [] : pathsBelow(files, `${directory}/${current}`)
  const write = current === undefined || !holds(files, `${directory}/${current}`, before, payload)
  if (write) {
    const next = `..${stamp()}`
    files.makeDirectory(`${directory}/${next}`)
    for (const { path, mode, bytes, uid } of payload) {
      const at = `${directory}/${next}/${path}`
      if (path.includes('/')) files.makeDirectory(at.slice(0, at.lastIndexOf('/')), { parents: true })
      files.write(at, bytes, { mode })
      if (uid !== undefined) files.change(at, { uid })
    }
    finish()
    files.symbolicLink(next, `${directory}/${dataLink}_tmp`)
    files.rename(`${directory}/${dataLink}_tmp`, `${directory}/${dataLink}`)
  }
  const names = new Set(payload.map(({ path }) => path.split('/')[0]!))
  for (const name of names) {
    if (!files.find(`${directory}/${name}`, false)) files.symbolicLink(`${dataLink}/${name}`, `${directory}/${name}`)
  }
  for (const name of before) if (!name.includes('/') && !names.has(name)) files.remove(`${directory}/${name}`)
  const replaces = write && current !== undefined
  if (replaces) files.remove(`${directory}/${current}`, { recursive: true })
  return replaces
}

/** Whether `projectFiles` would leave the directory as it is. The content of the `ignored` files does not count. */
export function isProjected(
  files: MachineFiles,
  directory: string,
  payload: readonly ProjectedFile[],
  ignored: readonly string[],
): boolean {
  const current = files.find(`${directory}/${dataLink}`, false)?.target
  const data = `${directory}/${current}`
  return current !== undefined && holds(files, data, pathsBelow(files, data), payload, ignored)
}

function holds(
  files: MachineFiles,
  data: string,
  present: readonly string[],
  payload: readonly ProjectedFile[],
  ignored: readonly string[] = [],
): boolean {
  const wanted = new Set(payload.flatMap(({ path }) => withParents(path)))
  return (
    present.every((path) => wanted.has(path)) &&
    payload.every(
      ({ path, bytes }) =>
        present.includes(path) && (ignored.includes(path) || sameBytes(files.read(`${data}/${path}`), bytes)),
    )
  )
}

/** `2026_01_02_03_04_05.123456789`: a timestamp and a unique suffix. */
export function writeStamp(now: number, number: number): string {
  return `${new Date(now).toISOString().slice(0, 19).replace(/[-T:]/g, '_')}.${number}`
}

function pathsBelow(files: MachineFiles, directory: string, prefix = ''): string[] {
  return files.list(directory).flatMap((name) => {
    const path = prefix + name
    return files.find(`${directory}/${name}`, false)?.kind === 'directory'
      ? [path, ...pathsBelow(files, `${directory}/${name}`, `${path}/`)]
      : [path]
  })
}

export function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a === b) return true
  if (a.length !== b.length) return false
  // Each sync of a pod compares its CA certificate, and a typed array's `every` makes a call for each byte.
  for (let index = 0; index < a.length; index++) if (a[index] !== b[index]) return false
  return true
}

import type { FileSystem } from './file-system.ts'

/** What `kubectl exec` and `kubectl cp` have done to a container's files. */
interface Edits {
  readonly view: FileSystem
  readonly removed: Set<string>
  readonly used: Set<string>
}

/** Every lookup of a name reads these, whichever process makes it. */
const resolverFiles = ['/etc/hosts', '/etc/resolv.conf']
/** For each method that writes a file, the position of its path among the arguments. */
const writers: ReadonlyMap<string | symbol, number> = new Map([
  ['fileForWriting', 0],
  ['write', 0],
  ['rename', 1],
])
const pathsMax = 100

const editsOf = new WeakMap<FileSystem, Edits>()
/** The methods of a FileSystem are synchronous, so this is set for the length of a session's call. */
let isSessionCall = false

/** The files that an exec session wrote, and that the container's own processes or probes have used since. */
export function usedManualEdits(files: FileSystem): string[] {
  return [...(editsOf.get(files)?.used ?? [])]
}

/** The files for the processes of an exec session. They behave the same, and note what is written. */
export function sessionView(files: FileSystem): FileSystem {
  let edits = editsOf.get(files)
  if (edits) return edits.view
  const view = new Proxy(files, {
    get(target, key): unknown {
      const member: unknown = Reflect.get(target, key)
      if (typeof member !== 'function') return member
      return (...args: unknown[]): unknown => {
        const wasSessionCall = isSessionCall
        isSessionCall = true
        try {
          const result: unknown = Reflect.apply(member, target, args)
          if (key === 'remove' || key === 'rename') noteRemoval(edits!, args[0] as string)
          if (writers.has(key)) noteWrite(edits!, target, args[writers.get(key)!] as string)
          return result
        } finally {
          isSessionCall = wasSessionCall
        }
      }
    },
  })
  editsOf.set(files, (edits = { view, removed: new Set(), used: new Set() }))
  return view
}

function noteRemoval({ removed, used }: Edits, path: string): void {
  if (!used.delete(path) && removed.size < pathsMax) removed.add(path)
}

function noteWrite({ removed, used }: Edits, files: FileSystem, path: string): void {
  const inode = files.find(path, false)
  // To take a file away and put it back is how one tests a probe.
  if (inode?.kind !== 'file' || inode.shared || removed.has(path) || used.size >= pathsMax) return
  if (resolverFiles.includes(path)) used.add(path)
  else
    inode.onLookup = () => {
      if (!isSessionCall && used.size < pathsMax) used.add(path)
    }
}

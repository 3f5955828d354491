import { join } from 'node:path'
import { isObject } from '../api/machinery/json-value.ts'
import { readSharedFile, updateSharedFile } from '../kernel/shared-file.node.ts'
import { decodeText } from '../kernel/text-file.ts'

export const portAccessPathIn = (folder: string): string => join(folder, 'port-access.json')

/** Whether the user lets a lab's port accept every credential that its cluster does. A damaged file does not. */
export type PortAccess = 'default' | 'trusted' | 'damaged'

export function readPortAccess(folder: string): PortAccess {
  try {
    return parse(readSharedFile(portAccessPathIn(folder)))
  } catch {
    return 'damaged'
  }
}

/** May be called while the lab runs. */
export function trustPort(folder: string): void {
  updateSharedFile(portAccessPathIn(folder), ({ bytes, setAside }) => {
    if (parse(bytes) === 'damaged') setAside()
    return '{"trusted":true}\n'
  })
}

export function copyPortAccess(from: string, to: string): void {
  if (readPortAccess(from) === 'trusted') trustPort(to)
}

/** Releases before 0.12 wrote `clusterCredentials` without asking the user, so that field is not read. */
function parse(bytes: Uint8Array | undefined): PortAccess {
  if (!bytes) return 'default'
  try {
    const file: unknown = JSON.parse(decodeText(bytes))
    const trusted = isObject(file) ? (file['trusted'] ?? false) : undefined
    if (typeof trusted !== 'boolean') return 'damaged'
    return trusted ? 'trusted' : 'default'
  } catch {
    return 'damaged'
  }
}

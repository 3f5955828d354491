import { join } from 'node:path'
import { readSharedFile, updateSharedFile } from '../kernel/shared-file.node.ts'
import { decodeText } from '../kernel/text-file.ts'

export const portAccessPathIn = (folder: string): string => join(folder, 'port-access.json')

/** Whether a lab's port accepts the credentials that its cluster issues, besides the lab's own. */
export interface PortAccess {
  readonly clusterCredentials: boolean
  /** The user has been told that others on the computer could use them. */
  readonly warned?: boolean
}

type StoredPortAccess = PortAccess & { readonly isDamaged?: true }

const damaged: StoredPortAccess = { clusterCredentials: false, isDamaged: true }

/** Undefined until the lab has been trusted or started. A damaged file closes the port. */
export function readPortAccess(folder: string): StoredPortAccess | undefined {
  try {
    return parse(readSharedFile(portAccessPathIn(folder)))
  } catch {
    return damaged
  }
}

/** `change` returns undefined to leave the file. `orrery lab trust` may change it while the lab runs. */
export function updatePortAccess(folder: string, change: (access?: PortAccess) => PortAccess | undefined): void {
  updateSharedFile(portAccessPathIn(folder), ({ bytes, setAside }) => {
    const before = parse(bytes)
    const after = change(before)
    if (!after) return undefined
    if (before?.isDamaged) setAside()
    return `${JSON.stringify({ clusterCredentials: after.clusterCredentials, warned: after.warned })}\n`
  })
}

export function copyPortAccess(from: string, to: string): void {
  const access = readPortAccess(from)
  if (access) updatePortAccess(to, () => access)
}

function parse(bytes: Uint8Array | undefined): StoredPortAccess | undefined {
  if (!bytes) return undefined
  try {
    const { clusterCredentials, warned } = JSON.parse(decodeText(bytes)) as Record<string, unknown>
    return typeof clusterCredentials === 'boolean' ? { clusterCredentials, warned: warned === true } : damaged
  } catch {
    return damaged
  }
}

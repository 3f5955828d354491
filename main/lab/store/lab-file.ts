import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { replaceFile } from '../../kernel/replace-file.node.ts'
import { decodeTextStrictly } from '../../kernel/text-file.ts'
import { portMappingsMax, type ClusterSpec } from '../../cluster/spec/spec.ts'
import { versionNamed } from '../../cluster/spec/version-spec.ts'
import type { Pki } from '../../cluster-thread/thread.ts'
import { LabUsageError } from '../errors/usage-error.ts'

/** Version of everything in a lab's folder; see docs/contributors/storage-format.md. */
const labFormat = 2

/** In a lab's folder while an exercise is being made from it. */
export const exerciseFiles = { start: 'exercise-start.json', commands: 'exercise-commands.json' } as const

export class NewerFormatError extends LabUsageError {
  readonly format: number

  constructor(subject: string, format: number) {
    super(`${subject} has format version ${format} and this Orrery reads up to ${labFormat}; upgrade Orrery to open it`)
    this.format = format
  }
}

/** `lab.json`. Certificates and port are added at the first start. */
export interface LabFile {
  /** Absent in version 1. */
  readonly format?: number
  readonly spec: ClusterSpec
  readonly pki?: Pki
  readonly port?: number
  /** Read it with `pictureFrom`. */
  readonly picture?: unknown
  /** Absent when the lab was last opened by a release that takes no lock. */
  readonly locking?: true
}

/** Undefined for a new lab. A damaged file is an error, because replacing it would lose the spec and the CA. */
export function readLabFile(folder: string): LabFile | undefined {
  const path = join(folder, 'lab.json')
  if (!existsSync(path)) return undefined
  try {
    const file = JSON.parse(decodeTextStrictly(readFileSync(path))) as Partial<LabFile> | null
    checkFormat(file?.format, path)
    if (!Array.isArray(file?.spec?.machines)) throw new Error('it has no cluster spec')
    for (const { name, role } of [
      ...(file.spec.machines as ClusterSpec['machines']),
      ...(file.spec.initialMachines ?? []),
    ]) {
      // The name is also the folder of the machine's disk.
      if (!/^[a-z0-9][-.a-z0-9]*$/.test(name)) throw new Error(`invalid machine name ${JSON.stringify(name)}`)
      if (role !== 'worker' && role !== 'control-plane') throw new Error(`invalid role ${JSON.stringify(role)}`)
    }
    for (const field of ['podCidr', 'serviceCidr', 'dnsAddress', 'clusterDomain'] as const) {
      if (typeof file.spec[field] !== 'string') throw new Error(`spec.${field} is missing`)
    }
    const { kubernetesVersion: version, kind } = file.spec
    // An imported lab may hold anything, and these ports are opened on the user's computer.
    const isPort = (port: number): boolean => Number.isInteger(port) && port >= 0 && port <= 65_535
    const ports = kind?.nodes.flatMap((node) => node.ports) ?? []
    if (ports.length > portMappingsMax || !ports.every((each) => isPort(each.hostPort) && isPort(each.containerPort)))
      throw new Error('spec.kind has invalid port mappings')
    if (version !== undefined && versionNamed(version, 'spec.kubernetesVersion') !== version)
      throw new Error('spec.kubernetesVersion must be a full version, such as v1.36.2')
    return file as LabFile
  } catch (error) {
    if (error instanceof LabUsageError) throw error
    const [reason] = (error as Error).message.split('\n')
    throw new LabUsageError(`cannot read ${path}: ${reason}; repair the file, restore a checkpoint or delete the lab`)
  }
}

function checkFormat(format: unknown = 1, subject: string): void {
  if (!Number.isInteger(format) || Number(format) < 1) throw new Error(`invalid format ${JSON.stringify(format)}`)
  if (Number(format) > labFormat) throw new NewerFormatError(subject, Number(format))
}

export function writeLabFile(folder: string, file: LabFile): void {
  writePrivate(
    join(folder, 'lab.json'),
    `${JSON.stringify({ ...file, format: labFormat, locking: true }, null, 2)}\n`,
    true,
  )
}

/** Replaces a file that only this process writes, such as a locked lab's. For others, use `updateSharedFile`. */
export function writePrivate(path: string, text: string, flush = false): void {
  replaceFile(path, text, { flush })
}

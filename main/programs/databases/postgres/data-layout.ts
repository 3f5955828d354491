/** Version 18 of the official image moved its data directory, and refuses volumes that are laid out for earlier ones. */
import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

export const postgresHome = '/var/lib/postgresql'
export const earlierFolder = `${postgresHome}/data`
export const currentFolder = `${postgresHome}/18/docker`

/** The entry script's error for a new database beside an earlier one, or whose volume would stay unused. */
export function layoutRefusal(context: ProcessContext, folder: string): string | undefined {
  if (folder !== currentFolder) return undefined
  const { files } = context
  const versions = ifReadable(() => files.list(postgresHome)) ?? []
  const databases = [postgresHome, earlierFolder, ...versions.map((name) => `${postgresHome}/${name}/docker`)].filter(
    (each) => files.isDirectory(each) && ifReadable(() => files.exists(`${each}/PG_VERSION`)),
  )
  const hasData = databases.length > 0
  if (!hasData && !files.mounts.has(earlierFolder)) return undefined
  context.refuseDataDirectory(databases[0] ?? earlierFolder, { expected: folder, mountPath: postgresHome, hasData })
  return `Error: in 18+, these Docker images are configured to store database data in a
       format which is compatible with "pg_ctlcluster" (specifically, using
       major-version-specific directory names).

       Counter to that, there appears to be PostgreSQL data in:
         ${hasData ? databases.join(' ') : `${earlierFolder} (unused mount/volume)`}

       The suggested container configuration for 18+ is to place a single mount
       at ${postgresHome} which will then place PostgreSQL data in a
       subdirectory.
`
}

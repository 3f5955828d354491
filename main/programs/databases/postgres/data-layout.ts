/** Version 18 of the official image moved its data directory, and refuses volumes that are laid out for earlier ones. */
import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import { parseReference } from '../../../node/runtime/images/reference.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

const home = '/var/lib/postgresql'
const earlierFolder = `${home}/data`
const currentFolder = `${home}/18/docker`

/**
 * The directory for PGDATA. Stored labs have data at the earlier path, and most tutorials mount a volume there and name
 * no version, so both keep working.
 */
export function defaultDataDirectory({ env, files, image }: ProcessContext): string {
  const given = env.get('PGDATA') ?? earlierFolder
  if (given !== currentFolder) return given
  const used = [given, earlierFolder, home].find((folder) => ifReadable(() => files.exists(`${folder}/PG_VERSION`)))
  if (used) return used
  const namesVersion = /^1[89]\b/.test(parseReference(image)?.tag ?? '')
  return files.mounts.has(earlierFolder) && !namesVersion ? earlierFolder : given
}

/** Gives a note if the server's `folder` is one that the real image would refuse. Returns whether it is. */
export function noteEarlierLayout(context: ProcessContext, folder: string): boolean {
  if (context.env.get('PGDATA') !== currentFolder || folder === currentFolder) return false
  if (folder !== defaultDataDirectory(context)) return false
  context.notSimulated(
    `PostgreSQL 18's refusal of a volume or data at ${folder}`,
    `the server uses it; on a real cluster, set PGDATA, or mount an empty volume at ${home}`,
    { manual: 'images.md#versions' },
  )
  return true
}

/** The entry script's error for a new database whose volume would stay unused. */
export function layoutRefusal({ files }: ProcessContext, folder: string): string | undefined {
  if (folder !== currentFolder || !files.mounts.has(earlierFolder)) return undefined
  return `Error: in 18+, these Docker images are configured to store database data in a
       format which is compatible with "pg_ctlcluster" (specifically, using
       major-version-specific directory names).

       Counter to that, there appears to be PostgreSQL data in:
         ${earlierFolder} (unused mount/volume)

       The suggested container configuration for 18+ is to place a single mount
       at ${home} which will then place PostgreSQL data in a
       subdirectory.
`
}

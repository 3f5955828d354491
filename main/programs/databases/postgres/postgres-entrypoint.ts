import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { startOrReport } from '../../coreutils/processes/launch-tools.ts'
import { dropRoot } from '../drop-root.ts'
import { withSecretFiles } from '../secret-variable.ts'
import { dataDirectoryOf } from './startup.ts'

/** The postgres image's entrypoint. The server itself initializes the database. */
export const postgresEntrypoint: Program = async (context) => {
  const words = context.argv.slice(1)
  const command = words.length === 0 || words[0]!.startsWith('-') ? ['postgres', ...words] : words
  if (command[0] !== 'postgres') return startOrReport(context, command)
  const env = await withSecretFiles(context, /^POSTGRES_(?:PASSWORD|USER|DB|INITDB_ARGS)$/)
  const folder = dataDirectoryOf(context)
  if (context.userId !== 0) return startOrReport(context, command, env)
  const { files } = context
  // initdb reports a directory that cannot be created or changed.
  ifReadable(() => {
    files.makeDirectory(folder, { parents: true })
    files.change(folder, { mode: 0o700 })
  })
  ifReadable(() => files.makeDirectory('/var/run/postgresql', { parents: true }))
  await dropRoot(context, 'postgres', [folder, '/var/run/postgresql'])
  return startOrReport(context, command, env)
}

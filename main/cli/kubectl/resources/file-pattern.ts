import { pathsOf } from '../../host-paths.ts'
import { CliError } from '../../common/cli-error.ts'
import type { CommandContext } from '../command.ts'

/**
 * Expands a pattern such as `-f 'dir/*.yaml'`. Wildcards are supported only in the last segment; other paths are
 * returned unchanged.
 */
export async function expandPattern({ factory, environment }: CommandContext, path: string): Promise<string[]> {
  const paths = pathsOf(environment)
  const name = paths.basename(path)
  if (!/[*?[]/.test(name) || factory.connector.kindOfPath(path)) return [path]
  const { LinearRegExp } = await import('../../../api/machinery/linear-regexp.ts')
  const source = name.replace(/\[\^?[^\]]+\]|./g, (part) =>
    part === '*' ? '.*' : part === '?' ? '.' : part.length > 1 ? part : part.replace(/[^\w\P{ASCII}]/u, '\\$&'),
  )
  const pattern = new LinearRegExp(`^${source}$`)
  const folder = await factory.connector.plainFiles(path.slice(0, -name.length) || '.')
  const found = (folder?.paths ?? []).filter((file) => pattern.test(paths.basename(file)))
  if (found.length === 0) throw new CliError(`the path "${path}" does not exist`)
  return found
}

import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { admitDirective } from '../directive-table.ts'
import { postgresParameters } from './parameters.ts'

const includesMax = 100

/** A name with a dot belongs to an extension, and PostgreSQL accepts any. */
export const admitParameter = (context: ProcessContext, name: string, value: string): boolean =>
  name.includes('.') || admitDirective(context, postgresParameters, name, value)

export const filesIn = (context: ProcessContext, folder: string): string[] =>
  (ifReadable(() => context.files.list(folder)) ?? [])
    .filter((name) => /^[^.].*\.conf$/.test(name))
    .sort()
    .map((name) => `${folder}/${name}`)

/**
 * Adds the parameters of a postgresql.conf, if it exists, and of the files that it includes. Returns the log's lines for
 * an error: the cause, and the fatal error.
 */
export function readParameterFile(
  context: ProcessContext,
  path: string,
  parameters: Map<string, string>,
): readonly [cause: string, fatal: string] | undefined {
  let includes = 0
  const read = (file: string): string | undefined => {
    if (++includes > includesMax) return `could not open configuration file "${file}": maximum nesting depth exceeded`
    for (const [index, line] of (ifReadable(() => context.files.readText(file)) ?? '').split('\n').entries()) {
      const text = line.trim()
      if (text === '' || text.startsWith('#')) continue
      const [, written, quoted, bare] =
        /^([\w.]+)(?:\s*=\s*|\s+)(?:'((?:[^'\\]|\\.|'')*)'|([^\s#'=]+))\s*(?:#.*)?$/.exec(text) ?? []
      if (written === undefined) return `syntax error in file "${file}" line ${index + 1}`
      const name = written.toLowerCase()
      const value = quoted?.replace(/''|\\(['\\])/g, (_, escaped = "'") => escaped as string) ?? bare!
      if (!admitParameter(context, name, value))
        return `unrecognized configuration parameter "${written}" in file "${file}" line ${index + 1}`
      if (!name.startsWith('include')) {
        parameters.set(name, value)
        continue
      }
      const target = value.startsWith('/') ? value : `${file.replace(/[^/]*$/, '')}${value}`
      if (name === 'include' && !context.files.exists(target))
        return `could not open configuration file "${target}": No such file or directory`
      for (const each of name === 'include_dir' ? filesIn(context, target) : [target]) {
        const problem = read(each)
        if (problem) return problem
      }
    }
    return undefined
  }
  const cause = read(path)
  return cause === undefined ? undefined : [cause, `configuration file "${path}" contains errors`]
}

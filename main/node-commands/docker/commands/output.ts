import { GoTemplate } from '../../../api/machinery/go-template/execute.ts'
import type { TemplateFunction } from '../../../api/machinery/go-template/functions.ts'
import { DockerError, notSimulated } from '../errors/docker-error.ts'
import { dockerTable } from '../pod-containers/format.ts'
import type { Invocation } from '../engine/invocation.ts'

const functions: Readonly<Record<string, TemplateFunction>> = {
  json: { least: 1, most: 1, call: (value) => JSON.stringify(value ?? null) },
  join: { least: 2, most: 2, texts: [1], call: (list, separator) => [list].flat().join(separator as string) },
  lower: { least: 1, most: 1, texts: [0], call: (text) => (text as string).toLowerCase() },
  upper: { least: 1, most: 1, texts: [0], call: (text) => (text as string).toUpperCase() },
}

/** Renders one line per value with a `--format` template. Throws DockerError. */
export function formatted(format: string, values: readonly object[]): string {
  let out = ''
  try {
    const source = format === 'json' ? '{{json .}}' : format
    const template = new GoTemplate('', `${source}\n`, { functions, missingIsError: true })
    for (const value of values) template.execute(JSON.parse(JSON.stringify(value)), (text) => (out += text))
  } catch (error) {
    throw new DockerError(`template parsing error: ${(error as Error).message}`)
  }
  return out
}

/** Prints rows according to `--quiet` and `--format`. `header` lists the columns, for a table without rows. */
export function printTable(
  { flag, print }: Invocation,
  header: readonly string[],
  rows: readonly Readonly<Record<string, string>>[],
): Promise<void> {
  const format = flag('format') === 'table' ? undefined : flag('format')
  const id = header.find((column) => column.endsWith(' ID')) ?? header[0]!
  if (flag('quiet')) return print(rows.map((row) => `${row[id]}\n`).join(''))
  if (rows.length === 0) return print(format === undefined ? `${header.join('   ')}\n` : '')
  const ordered = rows.map((row) => Object.fromEntries(header.map((column) => [column, row[column] ?? ''])))
  if (format === undefined) return print(dockerTable(ordered))
  const fields = dockerTable(ordered, 'json').trimEnd().split('\n')
  const values = fields.map((line) => JSON.parse(line) as object)
  // Render the template for a table too, so that an unknown field is an error.
  const lines = formatted(format.replaceAll('\\t', '\t'), values)
  return print(format.startsWith('table ') ? dockerTable(ordered, format) : lines)
}

const realFilters = `ancestor before dangling exited expose health id is-task isolation label name network publish
  reference since status until volume`.split(/\s+/)

/**
 * Builds a predicate from the `--filter` flags. Values of the same key are alternatives. Throws DockerError for an
 * unknown key.
 */
export function filterOf<T>(
  { values }: Invocation,
  tests: Readonly<Record<string, (item: T, value: string) => boolean>>,
): (item: T) => boolean {
  const filters = values('filter').map((filter) => {
    const [key = '', value = ''] = filter.split(/=(.*)/s)
    if (!Object.hasOwn(tests, key))
      throw realFilters.includes(key) ? notSimulated(`the filter ${key}`) : new DockerError(`invalid filter '${key}'`)
    return { key, passes: (item: T) => tests[key]!(item, value) }
  })
  return (item) =>
    filters.every(({ key, passes }) =>
      key === 'label' ? passes(item) : filters.some((other) => other.key === key && other.passes(item)),
    )
}

export function hasLabel(labels: Readonly<Record<string, string>> | undefined, filter: string): boolean {
  const [name = '', value] = filter.split(/=(.*)/s)
  return !!labels && Object.hasOwn(labels, name) && (value === undefined || labels[name] === value)
}

/** Acts on each operand, and continues after a failure. */
export async function forEachOperand(
  { operands, context }: Invocation,
  act: (name: string) => Promise<number | void>,
): Promise<number> {
  let exitCode = 0
  for (const name of operands) {
    try {
      exitCode = (await act(name)) || exitCode
    } catch (error) {
      if (!(error instanceof DockerError)) throw error
      await context.stderr.write(`${error.message}\n`)
      exitCode = 1
    }
  }
  return exitCode
}

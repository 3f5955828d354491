import type { KubeObject } from '../../../api/machinery/object.ts'
import { CliError } from '../../common/cli-error.ts'
import { findAll, relaxedPath, type JsonPathTemplate } from './json-path.ts'
import { plainText } from './plain-text.ts'
import { TabWriter } from '../../common/tab-writer.ts'
import { withMistake, wrongForm } from '../../common/mistake.ts'
import { objectMeaning } from '../../common/marks/meanings.ts'
import type { Printed } from '../../common/marks/printed.ts'

/** The printer for `-o custom-columns=NAME:.metadata.name,…`. */
export function customColumns(spec: string, noHeaders: boolean): (objects: readonly KubeObject[]) => Printed {
  const columns = spec.split(',').map((part) => {
    const at = part.indexOf(':')
    if (at < 0)
      throw withMistake(
        new CliError(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`),
        wrongForm(part, 'HEADER:.path'),
      )
    return { header: part.slice(0, at), path: relaxedPath(part.slice(at + 1)) }
  })
  return printerOf(columns, noHeaders)
}

/**
 * The printer for `-o custom-columns-file`: a line of headers, then a line of paths. As upstream, it ignores
 * --no-headers.
 */
export function customColumnsOfFile(text: string): (objects: readonly KubeObject[]) => Printed {
  const [headers, paths] = text.split('\n')
  if (!headers)
    throw new CliError(
      'invalid template, missing header line. Expected format is one line of space separated headers, one line of space separated column specs.',
    )
  if (!paths)
    throw new CliError(
      'invalid template, missing spec line. Expected format is one line of space separated headers, one line of space separated column specs.',
    )
  const [names, specs] = [headers.trim().split(/\s+/), paths.trim().split(/\s+/)]
  if (names.length !== specs.length)
    throw new CliError(`number of headers (${names.length}) and field specifications (${specs.length}) don't match`)
  return printerOf(
    names.map((header, index) => ({ header, path: relaxedPath(specs[index]!) })),
    false,
  )
}

interface Column {
  readonly header: string
  readonly path: JsonPathTemplate
}

function printerOf(columns: readonly Column[], noHeaders: boolean): (objects: readonly KubeObject[]) => Printed {
  const writer = new TabWriter()
  // A watch calls the printer many times, but prints the header only once.
  if (!noHeaders) writer.headings(columns.map((column) => column.header))
  return (objects) => {
    for (const object of objects) {
      const cells = columns.map(({ path }) => {
        const values = findAll(path, object, true)
        return values.length === 0 ? '<none>' : values.map(plainText).join(',')
      })
      // The paths can give any text, so only the first cell that is the object's own name stands for it.
      writer.row(cells, () => {
        const nameAt = cells.indexOf(object.metadata?.name ?? '')
        return cells.map((_, index) => (index === nameAt ? objectMeaning(object, object.metadata) : undefined))
      })
    }
    return writer.print()
  }
}

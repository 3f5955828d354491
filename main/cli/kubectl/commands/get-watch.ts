import { statusErrorOf } from '../../common/connection/responses.ts'
import { escapeFieldValue } from '../../../api/machinery/fields.ts'
import type { KubeObject, WatchEventType } from '../../../api/machinery/object.ts'
import { isNotFound, StatusError } from '../../../api/machinery/status-error.ts'
import type { Table } from '../../../api/machinery/table.ts'
import { CliError } from '../../common/cli-error.ts'
import type { CommandContext } from '../command.ts'
import type { Selection } from '../resources/selection.ts'
import { fetchObjects, fetchTable, pathOf, plainTable, tableAccept, tablePrinter } from './get-fetch.ts'
import type { ObjectPrinter } from '../printing/output.ts'
import { labelled } from '../../common/marks/labelled.ts'

/** Implements `kubectl get --watch`. Without `print`, it prints table rows. */
export async function watchSelection(
  context: CommandContext,
  selections: readonly Selection[],
  print: ObjectPrinter | undefined,
): Promise<number> {
  const { flags, streams, factory } = context
  const watch = flags.bool('watch')
  if (flags.text('sort-by'))
    streams.err(
      ...labelled(
        watch
          ? 'warning: --watch requested, --sort-by will be ignored for watch events received\n'
          : 'warning: --watch-only requested, --sort-by will be ignored\n',
      ),
    )
  if (context.args.length > 0 && new Set(selections.map(({ resource }) => resource)).size > 1)
    throw new CliError('you may only specify a single resource type')
  if (selections.length !== 1)
    throw new CliError(
      `watch is only supported on individual resources and resource collections - ${selections.length} resources were found`,
    )
  if (flags.text('subresource')) throw new CliError('--subresource cannot be used with --watch or --watch-only')
  const [selection] = selections as [Selection]
  const { resource, name, namespace } = selection
  const table = tablePrinter(context, resource, flags.bool('show-kind'))
  const withEvents = flags.bool('output-watch-events')
  const show = (type: WatchEventType, object: KubeObject | Table): void => {
    if (print) return streams.out(...print((withEvents ? { type, object } : object) as KubeObject))
    const rows = object.kind === 'Table' ? (object as Table) : plainTable(context, [object as KubeObject])
    streams.out(...table.print(rows, withEvents ? type : undefined))
  }
  let version: string
  try {
    if (print) {
      const list = await fetchObjects(context, selection)
      version = list.version
      // Print the initial list in one call, so that custom columns align across all rows.
      const together = flags.text('output').startsWith('custom-columns') && !withEvents && list.items.length > 0
      const first = together ? [{ kind: 'List', items: list.items } as unknown as KubeObject] : list.items
      if (!flags.bool('watch-only')) for (const item of first) show('ADDED', item)
    } else {
      const list = await fetchTable(context, selection)
      version = list.metadata?.resourceVersion ?? ''
      const { sortRows } = await import('../printing/sort-by.ts')
      const rows = flags.text('sort-by') ? sortRows(list.rows, flags.text('sort-by')) : list.rows
      if (!flags.bool('watch-only') && rows.length > 0) show('ADDED', { ...list, rows })
      else table.remember(list)
    }
  } catch (error) {
    if (flags.bool('ignore-not-found') && isNotFound(error)) return 0
    throw error
  }
  // The object's resourceVersion may have been compacted, so the watch starts without one, and its first event repeats
  // the object.
  let repeats = name !== undefined
  const query: Record<string, string> =
    name === undefined
      ? { resourceVersion: version }
      : { fieldSelector: `metadata.name=${escapeFieldValue(name)}`, resourceVersion: '0' }
  const accept = print || !flags.bool('server-print') ? 'application/json' : tableAccept
  const stream = await factory
    .client()
    .rawStream('GET', pathOf(context, { resource, namespace }, { ...query, watch: 'true' }), { accept })
  if (stream.response.status >= 400) throw statusErrorOf(stream.response)
  let stop = (): void => {}
  return new Promise<number>((resolve, reject) => {
    const decoder = new TextDecoder()
    let rest = ''
    stop = streams.onInterrupt(() => resolve(1))
    const take = (line: string): void => {
      const { type, object } = JSON.parse(line) as { type: WatchEventType; object: KubeObject }
      if (type === 'BOOKMARK') return
      if (type === 'ERROR') throw new StatusError(object as never)
      if (!repeats || object.metadata?.resourceVersion !== version) show(type, object)
      repeats = false
    }
    stream.onData((chunk) => {
      rest += typeof chunk === 'string' ? chunk : decoder.decode(chunk as Uint8Array, { stream: true })
      const lines = rest.split('\n')
      rest = lines.pop()!
      try {
        for (const line of lines) if (line.trim() !== '') take(line)
      } catch (error) {
        reject(error as Error)
      }
    })
    stream.onEnd((error) => {
      if (error)
        factory.log(
          5,
          'streamwatcher.go:127',
          `"Unable to decode an event from the watch stream" err=${JSON.stringify(error.message)}`,
        )
      resolve(0)
    })
  }).finally(() => {
    stop()
    stream.cancel()
  })
}

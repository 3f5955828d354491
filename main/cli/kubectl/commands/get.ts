import type { KubeObject } from '../../../api/machinery/object.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import type { Table } from '../../../api/machinery/table.ts'
import { CliError, ManyErrors, throwCollected } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { objectPrinter, outputFlags, type ObjectPrinter } from '../printing/output.ts'
import { printResponse } from '../resources/requests.ts'
import type { ApiResource } from '../../common/connection/mapper.ts'
import { rawPath } from '../resources/raw.ts'
import { filenameFlags, selectionsOf, type Selection } from '../resources/selection.ts'
import {
  checkNames,
  filesGiven,
  impliesOneObject,
  missingNamespace,
  visitInfos,
  withSelectors,
} from '../resources/visit.ts'
import { fetchObjects, fetchTable, tablePrinter } from './get-fetch.ts'
import { watchSelection } from './get-watch.ts'
import { withMistake, wrongArguments } from '../../common/mistake.ts'

/** `kubectl get` prints the server's Table, or objects in the chosen output format. */
export const getCommand: Command = {
  name: 'get',
  suggestFor: ['list', 'ps'],
  use: 'get [(-o|--output=)json|yaml|kyaml|name|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file|custom-columns|custom-columns-file|wide] (TYPE[.VERSION][.GROUP] [NAME | -l label] | TYPE[.VERSION][.GROUP]/NAME ...) [flags] [options]',
  short: 'List objects, or fetch them by name',
  flags: [
    {
      name: 'all-namespaces',
      short: 'A',
      type: 'bool',
      help: 'Include all namespaces',
    },
    {
      name: 'selector',
      short: 'l',
      type: 'string',
      help: 'Match by label, as in app=web, tier!=db or env in (dev,qa)',
    },
    {
      name: 'field-selector',
      type: 'string',
      help: 'Match by field, as in status.phase=Running',
    },
    { name: 'watch', short: 'w', type: 'bool', help: 'Keep printing changes as they happen' },
    {
      name: 'watch-only',
      type: 'bool',
      help: 'Print changes only, with no initial list',
    },
    {
      name: 'output-watch-events',
      type: 'bool',
      help: 'Show the type of each watch event',
    },
    {
      name: 'ignore-not-found',
      type: 'bool',
      help: 'Succeed even when the object is missing',
    },
    {
      name: 'chunk-size',
      type: 'int',
      default: '500',
      help: 'Objects per list request; 0 turns paging off',
    },
    {
      name: 'label-columns',
      short: 'L',
      type: 'list',
      help: 'Labels to show as columns (comma-separated)',
    },
    { name: 'show-kind', type: 'bool', help: 'Put the kind before each name' },
    {
      name: 'show-labels',
      type: 'bool',
      help: 'Add a LABELS column',
    },
    {
      name: 'no-headers',
      type: 'bool',
      help: 'Leave out the header row',
    },
    {
      name: 'sort-by',
      type: 'string',
      help: "Sort by this JSONPath expression, such as '{.metadata.name}'",
    },
    {
      name: 'server-print',
      type: 'bool',
      default: 'true',
      help: 'Let the API server choose the columns',
    },
    {
      name: 'raw',
      type: 'string',
      help: 'Send a GET to this API path',
    },
    { name: 'subresource', type: 'string', help: 'Act on this subresource, such as status' },
    ...outputFlags,
    ...filenameFlags,
  ],
  run,
}

async function run(context: CommandContext): Promise<number | void> {
  const { flags, args } = context
  const watches = flags.bool('watch') || flags.bool('watch-only')
  const hasOwnColumns = flags.text('output').startsWith('custom-columns')
  if (
    hasOwnColumns &&
    flags.list('label-columns').length > 0 &&
    context.factory.has('getRefusesLabelsWithCustomColumns')
  )
    throw new CliError(`--label-columns option cannot be used with ${flags.text('output')} printer`)
  if (flags.bool('output-watch-events') && !watches)
    throw new CliError('--output-watch-events option can only be used with --watch or --watch-only')
  if (flags.text('raw')) {
    if (args.length > 0) throw new CliError('arguments may not be passed when --raw is specified')
    if (watches || flags.text('selector'))
      throw new CliError(
        '--raw may not be specified with other flags that filter the server request or alter the output',
      )
    return printResponse(context, rawPath(context, [{ name: 'output' }]))
  }
  if (args.length === 0 && !filesGiven(context)) {
    throw withMistake(
      new CliError(
        `You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.\n\nerror: Required resource not specified.\nUse "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).\nSee '${context.path} -h' for help and examples`,
        { prefixed: false },
      ),
      wrongArguments,
    )
  }
  const output = flags.text('output')
  if (flags.bool('show-labels') && output !== '' && output !== 'wide')
    throw new CliError(`--show-labels option cannot be used with ${output} printer`)
  const errors: unknown[] = []
  const selections = await selected(context, errors)
  const printer = objectPrinter(context)
  if (watches) {
    throwCollected(errors)
    return watchSelection(context, selections, printer)
  }
  if (printer) await printObjects(context, selections, printer, errors)
  else await printTables(context, selections, errors)
  // Upstream wraps file errors in an aggregate, so even a single one prints without the `error: ` prefix.
  if (!printer && filesGiven(context) && errors.length > 0) throw new ManyErrors(errors)
  throwCollected(errors)
}

/** Resolves the files or arguments to selections. Errors for individual objects are added to `errors`. */
async function selected(context: CommandContext, errors: unknown[]): Promise<Selection[]> {
  const { flags, args } = context
  const options = {
    selector: flags.text('selector'),
    fieldSelector: flags.text('field-selector'),
    allNamespaces: flags.bool('all-namespaces'),
  }
  if (!filesGiven(context)) {
    const selections = await selectionsOf(context, args, { categories: true })
    checkNames(selections, args, options)
    if (flags.text('subresource') && selections.some(({ name }) => name === undefined))
      throw new CliError('subresource cannot be used when bulk resources are specified')
    return selections
  }
  const selections: Selection[] = []
  try {
    // A selector must match the live labels, so fetch the objects when there is one.
    await visitInfos(
      context,
      args,
      { ...options, latest: options.selector !== '' },
      (info) => void selections.push(info),
    )
  } catch (error) {
    if (
      selections.length === 0 &&
      error instanceof CliError &&
      !/^(unable to decode|error parsing|resource mapping)/.test(error.message)
    )
      throw error
    const all = error instanceof ManyErrors ? error.errors : [error]
    errors.push(...all.filter((one) => !(flags.bool('ignore-not-found') && isNotFound(one))))
  }
  return selections
}

/** Fetches each selection in turn, and collects errors with the messages of upstream's resource builder. */
async function fetchEach(
  context: CommandContext,
  selections: readonly Selection[],
  errors: unknown[],
  fetch: (selection: Selection) => Promise<void>,
): Promise<void> {
  const { flags, factory } = context
  for (const selection of selections) {
    const { resource, name, namespace = factory.namespace() } = selection
    try {
      await fetch(selection)
    } catch (error) {
      if (flags.bool('ignore-not-found') && isNotFound(error)) continue
      errors.push(
        name === undefined
          ? withSelectors(error, resource, flags.text('selector'), flags.text('field-selector'))
          : await missingNamespace(context, { resource, name, namespace }, error),
      )
    }
  }
}

async function printTables(
  context: CommandContext,
  selections: readonly Selection[],
  errors: unknown[],
): Promise<void> {
  const { flags, streams } = context
  const tables: { resource: ApiResource; table: Table }[] = []
  await fetchEach(context, selections, errors, async (selection) => {
    const table = await fetchTable(context, selection)
    const last = tables.at(-1)
    // Each named object arrives as a one-row table. Merge consecutive tables of the same type.
    if (last?.resource === selection.resource) last.table = { ...last.table, rows: [...last.table.rows, ...table.rows] }
    else tables.push({ resource: selection.resource, table })
  })
  const showKind = flags.bool('show-kind') || new Set(tables.map(({ resource }) => resource)).size > 1
  let printed = false
  // As upstream, once a type has a NAMESPACE column, the types after it have one too.
  let hasNamespaces = false
  for (const { resource, table } of tables) {
    hasNamespaces ||= resource.namespaced
    let { rows } = table
    if (flags.text('sort-by')) {
      const { sortRows } = await import('../printing/sort-by.ts')
      try {
        rows = sortRows(rows, flags.text('sort-by'))
      } catch (error) {
        if (!(error instanceof CliError)) throw error
        // Upstream drops both the rows and the error here.
        continue
      }
    }
    if (rows.length === 0) continue
    if (printed && !flags.bool('no-headers')) streams.out('\n')
    streams.out(...tablePrinter(context, resource, showKind, hasNamespaces).print({ ...table, rows }))
    printed = true
  }
  if (printed || errors.length > 0 || flags.bool('ignore-not-found')) return
  const namespaced = selections.every(({ resource }) => resource.namespaced) && !flags.bool('all-namespaces')
  streams.err(namespaced ? `No resources found in ${context.factory.namespace()} namespace.\n` : 'No resources found\n')
}

async function printObjects(
  context: CommandContext,
  selections: readonly Selection[],
  print: ObjectPrinter,
  errors: unknown[],
): Promise<void> {
  const { flags, streams } = context
  let items: KubeObject[] = []
  await fetchEach(context, selections, errors, async (selection) => {
    items = items.concat((await fetchObjects(context, selection)).items)
  })
  const single = impliesOneObject(context, context.args)
  if ((single && errors.length > 0) || (items.length === 0 && flags.bool('ignore-not-found'))) return
  if (flags.text('sort-by')) items = (await import('../printing/sort-by.ts')).sortObjects(items, flags.text('sort-by'))
  const list = { apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' } }
  try {
    streams.out(...print(single && items.length === 1 ? items[0]! : (list as unknown as KubeObject)))
  } catch (error) {
    errors.push(error)
  }
}

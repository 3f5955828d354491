import type { KubeObject } from '../../../api/machinery/object.ts'
import type { Table } from '../../../api/machinery/table.ts'
import type { CommandContext } from '../command.ts'
import { ageText, TablePrinter } from '../printing/table-printer.ts'
import { groupVersionOf, type ApiResource } from '../../common/connection/mapper.ts'
import { objectPath } from '../resources/objects.ts'
import { requestJson } from '../resources/requests.ts'
import type { Selection } from '../resources/selection.ts'
import { typeOf } from '../printing/cell-meanings.ts'

export const tableAccept =
  'application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json'

/** Returns the API path of a selection. List paths include the label and field selectors. */
export function pathOf(
  { flags, factory }: CommandContext,
  selection: Selection,
  extra: Readonly<Record<string, string>>,
): string {
  const { resource, name } = selection
  const namespace = selection.namespace ?? (flags.bool('all-namespaces') ? undefined : factory.namespace())
  const selectors =
    name === undefined ? { labelSelector: flags.text('selector'), fieldSelector: flags.text('field-selector') } : {}
  const query = new URLSearchParams(Object.entries({ ...selectors, ...extra }).filter(([, value]) => value))
  query.sort()
  const path = objectPath(resource, namespace, name, name === undefined ? '' : flags.text('subresource'))
  return query.size > 0 ? `${path}?${query.toString()}` : path
}

type Page = KubeObject & Partial<Pick<Table, 'rows' | 'columnDefinitions'>> & { readonly items?: KubeObject[] }

/** Fetches a single object, or every page of a list. */
async function fetchPages(context: CommandContext, selection: Selection, accept: string, extra = {}): Promise<Page[]> {
  const size = context.flags.text('sort-by') ? 0 : context.flags.int('chunk-size')
  const limit = selection.name === undefined && size > 0 ? String(size) : ''
  const pages: Page[] = []
  let next = ''
  do {
    const page = await requestJson<Page>(
      context,
      'GET',
      pathOf(context, selection, { ...extra, limit, continue: next }),
      { accept },
    )
    pages.push(page)
    next = (page.metadata as { continue?: string } | undefined)?.continue ?? ''
  } while (next !== '')
  return pages
}

export async function fetchObjects(
  context: CommandContext,
  selection: Selection,
): Promise<{ items: KubeObject[]; version: string }> {
  const pages = await fetchPages(context, selection, 'application/json')
  return { items: itemsOf(selection, pages), version: pages[0]!.metadata?.resourceVersion ?? '' }
}

function itemsOf({ resource, name }: Selection, pages: Page[]): KubeObject[] {
  if (name !== undefined) return pages
  return pages
    .flatMap(({ items }) => items ?? [])
    .map((item) => ({ ...item, apiVersion: groupVersionOf(resource), kind: resource.kind }))
}

export async function fetchTable(context: CommandContext, selection: Selection): Promise<Table> {
  const { flags } = context
  const accept = flags.bool('server-print') ? tableAccept : 'application/json'
  const pages = await fetchPages(context, selection, accept, flags.text('sort-by') ? { includeObject: 'Object' } : {})
  const first = pages[0]!
  if (first.kind === 'Table') return { ...first, rows: pages.flatMap(({ rows }) => rows ?? []) } as Table
  return { ...plainTable(context, itemsOf(selection, pages)), metadata: first.metadata } as Table
}

/** Builds a table of names and ages, the fallback when the server returns no Table. */
export function plainTable({ factory, environment }: CommandContext, objects: readonly KubeObject[]): Table {
  const now = factory.serverTime(environment.now())
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata: {},
    columnDefinitions: ['Name', 'Age'].map((name) => ({
      name,
      type: 'string',
      format: name === 'Name' ? 'name' : '',
      description: '',
      priority: 0,
    })),
    rows: objects.map((object) => ({
      cells: [object.metadata.name ?? '', ageText(object.metadata.creationTimestamp ?? undefined, now)],
      object,
    })),
  } as unknown as Table
}

export function tablePrinter(
  { flags, factory }: CommandContext,
  resource: ApiResource,
  showKind: boolean,
  namespaced = resource.namespaced,
): TablePrinter {
  const kind = resource.kind.toLowerCase()
  return new TablePrinter({
    subject: { ...typeOf(resource), served: factory.mapper().known },
    wide: flags.text('output') === 'wide',
    noHeaders: flags.bool('no-headers'),
    showLabels: flags.bool('show-labels'),
    labelColumns: flags.list('label-columns'),
    withNamespace: flags.bool('all-namespaces') && namespaced,
    ...(showKind ? { namePrefix: resource.group === '' ? `${kind}/` : `${kind}.${resource.group}/` } : {}),
  })
}

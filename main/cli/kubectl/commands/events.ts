import { readBody } from '../../common/connection/responses.ts'
import type { CoreEvent } from '../../../api/generated/types.ts'
import { escapeFieldValue } from '../../../api/machinery/fields.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { StatusError } from '../../../api/machinery/status-error.ts'
import { timeOr0 } from '../../../api/machinery/time.ts'
import { CliError } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { intervalText } from '../describe/events.ts'
import { asStruct } from '../printing/go-json.ts'
import { objectFormats, objectOutputFlags, objectPrinter } from '../printing/output.ts'
import { TabWriter } from '../../common/tab-writer.ts'
import { groupVersionOf } from '../../common/connection/mapper.ts'
import { requestJson } from '../resources/requests.ts'
import { inStructOrder } from '../typed.ts'
import { eventMeaning, namespaceType, objectMeaning, type ObjectType } from '../../common/marks/meanings.ts'
import type { Printed } from '../../common/marks/printed.ts'
import { namesOf } from '../printing/cell-meanings.ts'
import { columnMeaning } from '../printing/column-descriptions.ts'
import { markedJson } from '../printing/marked-documents.ts'

export const eventsCommand: Command = {
  name: 'events',
  use: 'events [(-o|--output=)json|yaml|kyaml|name|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file] [--for TYPE/NAME] [--watch] [--types=Normal,Warning] [options]',
  short: 'Show recent events',
  long: 'Shows recent events as a table.\n\n You can list the events of one namespace, of all namespaces, or of a single object.',
  flags: [
    {
      name: 'all-namespaces',
      short: 'A',
      type: 'bool',
      help: 'Include all namespaces',
    },
    {
      name: 'chunk-size',
      type: 'int',
      default: '500',
      help: 'Objects per list request; 0 turns paging off',
    },
    { name: 'for', type: 'string', help: 'Only events about this TYPE/NAME' },
    { name: 'no-headers', type: 'bool', help: 'Leave out the header row' },
    ...objectOutputFlags,
    { name: 'types', type: 'list', help: 'Only these types: Normal, Warning' },
    { name: 'watch', short: 'w', type: 'bool', help: 'Keep printing changes as they happen' },
  ],
  async run(context) {
    const { flags, streams, factory } = context
    const fieldSelector = await subjectSelector(context)
    const types = flags.list('types').map((type) => type.toLowerCase())
    const print = objectPrinter(context, objectFormats)
    if (types.some((type) => type !== 'normal' && type !== 'warning'))
      throw new CliError('valid --types are Normal or Warning')
    const namespace = flags.bool('all-namespaces') ? '' : factory.namespace()
    const query = new URLSearchParams({
      ...(fieldSelector ? { fieldSelector } : {}),
      ...(flags.int('chunk-size') > 0 ? { limit: flags.text('chunk-size') } : {}),
    })
    const path = namespace === '' ? '/api/v1/events' : `/api/v1/namespaces/${encodeURIComponent(namespace)}/events`
    const wanted = (event: CoreEvent): boolean => types.length === 0 || types.includes((event.type ?? '').toLowerCase())
    const table = new EventTable(context)
    if (flags.bool('watch'))
      return watchEvents(
        context,
        `${path}?${query.toString()}&watch=true`,
        (event) =>
          wanted(event) &&
          streams.out(
            ...(print ? print(inStructOrder({ ...event, apiVersion: 'v1', kind: 'Event' })) : table.print([event])),
          ),
      )
    const events = (await readEvents(context, path, query)).filter(wanted)
    if (events.length === 0) {
      streams.err(namespace === '' ? 'No events found.\n' : `No events found in ${namespace} namespace.\n`)
      return 0
    }
    events.sort((a, b) => seenAt(a) - seenAt(b))
    // Print nothing, as upstream does: its name printer rejects typed lists, and the command drops the error.
    if (flags.text('output') === 'name') return 0
    streams.out(
      ...(!print
        ? table.print(events)
        : flags.text('output') === 'json'
          ? markedJson(listOf(events, flags.bool('show-managed-fields')))
          : print(listOf(events, true))),
    )
    return 0
  },
}

async function subjectSelector({ flags, factory }: CommandContext): Promise<string> {
  const subject = flags.text('for')
  if (subject === '') return ''
  const [type = '', name = '', ...more] = subject.split('/')
  if (!subject.includes('/')) throw new CliError('--for must be in resource/name form')
  if (more.length > 0) throw new CliError('arguments in resource/name form may not have more than one slash')
  const resource = await factory
    .mapper()
    .byName(type)
    .catch((error: unknown) => {
      throw error instanceof CliError ? new CliError(error.message, { prefixed: false }) : error
    })
  return name === ''
    ? ''
    : `involvedObject.kind=${resource.kind},involvedObject.apiVersion=${groupVersionOf(resource)},involvedObject.name=${escapeFieldValue(name)}`
}

async function readEvents(context: CommandContext, path: string, query: URLSearchParams): Promise<CoreEvent[]> {
  const events: CoreEvent[] = []
  for (;;) {
    const list = await requestJson<{ items?: CoreEvent[]; metadata?: { continue?: string } }>(
      context,
      'GET',
      `${path}?${query.toString()}`,
    )
    events.push(...(list.items ?? []))
    if (!list.metadata?.continue) return events
    query.set('continue', list.metadata.continue)
  }
}

function seenAt({ series, lastTimestamp, eventTime }: CoreEvent): number {
  return timeOr0(series ? series.lastObservedTime : (lastTimestamp ?? eventTime))
}

/** Builds an EventList that prints like upstream's typed list, with fields in struct order. */
function listOf(events: readonly CoreEvent[], managedFields: boolean): KubeObject {
  const items = events.map((event) => {
    const { managedFields: fields, ...metadata } = event.metadata
    return inStructOrder({
      ...event,
      metadata: managedFields && fields ? { ...metadata, managedFields: fields } : metadata,
      kind: 'Event',
      apiVersion: 'v1',
    })
  })
  return asStruct({ kind: 'EventList', apiVersion: 'v1', metadata: {}, items } as unknown as KubeObject)
}

class EventTable {
  readonly #context: CommandContext
  readonly #writer = new TabWriter()
  #headed = false

  constructor(context: CommandContext) {
    this.#context = context
  }

  print(events: readonly CoreEvent[]): Printed {
    const { flags, environment, factory } = this.#context
    const listedAt = factory.serverTime(environment.now())
    // Watched events are newer than the response that carries them.
    const isUpdate = this.#headed
    const everywhere = flags.bool('all-namespaces')
    const headings = [...(everywhere ? ['NAMESPACE'] : []), 'LAST SEEN', 'TYPE', 'REASON', 'OBJECT', 'MESSAGE']
    if (!this.#headed && !flags.bool('no-headers'))
      this.#writer.row(headings, () => headings.map((each) => columnMeaning({ apiVersion: 'v1', kind: 'Event' }, each)))
    const namespaceOf = namesOf(namespaceType)
    this.#headed = true
    for (const event of events) {
      const { involvedObject: subject } = event
      const cells = [
        ...(everywhere ? [event.metadata.namespace ?? ''] : []),
        intervalText(event, isUpdate ? Math.max(listedAt, seenAt(event)) : listedAt),
        event.type ?? '',
        event.reason ?? '',
        `${subject.kind ?? ''}/${subject.name ?? ''}`,
        (event.message ?? '').trim(),
      ]
      this.#writer.row(cells, () => [
        ...(everywhere ? [namespaceOf(cells[0]!)] : []),
        undefined,
        eventMeaning(event.type),
        eventMeaning(event.type),
        objectMeaning(subjectType(subject), { namespace: subject.namespace, name: subject.name }),
      ])
    }
    return this.#writer.print()
  }
}

/** The kubelet's events about its node have no apiVersion. */
const subjectType = ({ apiVersion, kind }: CoreEvent['involvedObject']): ObjectType => ({
  apiVersion: apiVersion || 'v1',
  kind,
})

async function watchEvents(
  { factory, streams }: CommandContext,
  path: string,
  show: (event: CoreEvent) => void,
): Promise<number> {
  const stream = await factory.client().rawStream('GET', path)
  if (stream.response.status >= 400) throw new StatusError(JSON.parse(readBody(stream.response)) as never)
  return new Promise((resolve, reject) => {
    const decoder = new TextDecoder()
    let rest = ''
    const stop = streams.onInterrupt(() => {
      resolve(1)
      stream.cancel()
    })
    stream.onData((data) => {
      rest += typeof data === 'string' ? data : decoder.decode(data as Uint8Array, { stream: true })
      const lines = rest.split('\n')
      rest = lines.pop()!
      for (const line of lines) {
        if (line.trim() === '') continue
        const { type, object } = JSON.parse(line) as { type: string; object: CoreEvent }
        if (type === 'ERROR') return reject(new StatusError(object as never))
        if (type === 'ADDED' || type === 'MODIFIED') show(object)
      }
    })
    stream.onEnd((error) => {
      stop()
      if (error && !error.message.includes('Client.Timeout')) reject(new CliError(error.message))
      else resolve(0)
    })
  })
}

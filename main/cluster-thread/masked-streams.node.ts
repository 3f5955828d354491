import { maskedData } from '../explain/objects/secret-mask.ts'
import type { KnownSecrets } from '../explain/observer/feeds/known-secrets.ts'
import type { ThreadServices } from './thread-services.node.ts'

type Streams = ThreadServices['streams']
type Listen = (argument: unknown, emit: (event: unknown) => void, end: (error?: unknown) => void) => () => void

/** These quote requests, command lines or logs. Stories, hints and files mask their own, since they can also reveal. */
const quoting: readonly (keyof Streams)[] = [
  'observe.dns',
  'observe.instance',
  'observe.journal',
  'observe.messages',
  'observe.notes',
  'observe.pod',
  'observe.request',
  'observe.tally',
  'observe.topic',
  'observe.trace',
  'observe.traces',
]

/** A command that is offered must still run. */
const offered = ['logCommand']

/** Masks the secret values in what the dashboards and pictures get. */
export function withMask(streams: Streams, secrets: KnownSecrets): Streams {
  const masked =
    (listen: Listen): Listen =>
    (argument, emit, end) =>
      listen(argument, (event) => emit(maskedData(event, secrets.mask(), offered)), end)
  return { ...streams, ...Object.fromEntries(quoting.map((name) => [name, masked(streams[name] as Listen)])) }
}

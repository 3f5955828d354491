import { plainValue, type Field, type FieldTable } from './field-table.ts'
import { readProperties, writeProperties, type Properties } from './properties.ts'

/** A message in the broker. Several queues may share one. */
export interface Message {
  readonly exchange: string
  readonly routingKey: string
  /** The encoded property flags and property list from the publisher's content header frame. */
  readonly properties: Uint8Array
  readonly body: Uint8Array
  readonly persistent: boolean
  readonly priority: number
  /** The per-message TTL; undefined if the message does not expire. */
  readonly ttlMs: number | undefined
}

export function messageOf(
  exchange: string,
  routingKey: string,
  properties: Uint8Array,
  read: Properties,
  body: Uint8Array,
): Message {
  return {
    exchange,
    routingKey,
    properties,
    body,
    persistent: read.deliveryMode === 2,
    priority: read.priority ?? 0,
    ttlMs: read.expiration === undefined ? undefined : Number(read.expiration),
  }
}

/** Estimates a message's memory usage in bytes. */
export const sizeOf = (message: Message): number => message.body.length + message.properties.length + 200

/** The reason that a message was dead-lettered. */
export type DeathReason = 'rejected' | 'expired' | 'maxlen' | 'delivery_limit'

const text = (value: string): Field => ({ type: 'S', value })

/**
 * Builds the message to publish to a dead-letter exchange, with its history in the `x-death` header. Returns undefined
 * for a dead-letter cycle that involves no rejection.
 */
export function deadLettered(
  message: Message,
  queue: string,
  reason: DeathReason,
  to: { readonly exchange: string; readonly routingKey: string | undefined },
  now: number,
): Message | undefined {
  const properties = readProperties(message.properties)
  const headers = new Map(properties.headers)
  const deaths = ((headers.get('x-death')?.value as readonly Field[] | undefined) ?? []).map(
    ({ value }) => value as FieldTable,
  )
  const is = (death: FieldTable, name: string, value: string): boolean => death.get(name)?.value === value
  if (
    reason !== 'rejected' &&
    deaths.some((death) => is(death, 'queue', queue)) &&
    !deaths.some((death) => is(death, 'reason', 'rejected'))
  )
    return undefined
  const before = deaths.find((death) => is(death, 'queue', queue) && is(death, 'reason', reason))
  const death = new Map<string, Field>([
    ...(properties.expiration === undefined ? [] : [['original-expiration', text(properties.expiration)] as const]),
    ['count', { type: 'l', value: BigInt(before ? Number(plainValue(before.get('count')!)) + 1 : 1) }],
    ['reason', text(reason)],
    ['queue', text(queue)],
    ['time', before?.get('time') ?? { type: 'T', value: BigInt(Math.floor(now / 1000)) }],
    ['exchange', before?.get('exchange') ?? text(message.exchange)],
    ['routing-keys', before?.get('routing-keys') ?? { type: 'A', value: [text(message.routingKey)] }],
  ])
  headers.set('x-death', {
    type: 'A',
    value: [death, ...deaths.filter((each) => each !== before)].map((value) => ({ type: 'F', value })),
  })
  for (const which of headers.has('x-first-death-reason') ? ['last'] : ['first', 'last']) {
    headers.set(`x-${which}-death-exchange`, text(message.exchange))
    headers.set(`x-${which}-death-queue`, text(queue))
    headers.set(`x-${which}-death-reason`, text(reason))
  }
  const changed: Properties = { ...properties, headers, expiration: undefined }
  return messageOf(to.exchange, to.routingKey ?? message.routingKey, writeProperties(changed), changed, message.body)
}

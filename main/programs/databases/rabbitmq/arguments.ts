import { AmqpError, MissingFeature, shown } from './amqp-error.ts'
import { typeWord, wholeNumber, type Field, type FieldTable } from './field-table.ts'

type Check = (field: Field) => string | undefined

const whole =
  (min: number, max = Infinity): Check =>
  (field) => {
    const value = wholeNumber(field)
    if (value === undefined) return `"expected integer, got ${typeWord(field)}"`
    if (value < min) return min === 1 && value === 0 ? '{value_zero,0}' : `{value_negative,${value}}`
    return value > max ? `{max_value_exceeded,${value}}` : undefined
  }
const text: Check = (field) => (typeof field.value === 'string' ? undefined : `{unacceptable_type,${typeWord(field)}}`)
const overflow: Check = (field) =>
  typeof field.value !== 'string'
    ? `{unacceptable_type,${typeWord(field)}}`
    : ['drop-head', 'reject-publish', 'reject-publish-dlx'].includes(field.value)
      ? undefined
      : 'invalid_overflow'
const bool: Check = (field) => (typeof field.value === 'boolean' ? undefined : `{unacceptable_type,${typeWord(field)}}`)

const queueArguments: Readonly<Record<string, Check>> = {
  'x-expires': whole(1),
  'x-message-ttl': whole(0),
  'x-dead-letter-exchange': text,
  'x-dead-letter-routing-key': text,
  'x-max-length': whole(0),
  'x-max-length-bytes': whole(0),
  'x-max-priority': whole(0, 255),
  'x-overflow': overflow,
  'x-single-active-consumer': bool,
  'x-queue-type': text,
  'x-delivery-limit': whole(0),
}

export const comparedArguments: readonly string[] = Object.keys(queueArguments)

/** Throws PRECONDITION_FAILED for queue arguments that RabbitMQ rejects. */
export function checkQueueArguments(
  name: string,
  virtualHost: string,
  given: FieldTable,
  isDurable: boolean,
  isExclusive: boolean,
): void {
  const what = shown('queue', name, virtualHost)
  const exchange = given.get('x-dead-letter-exchange')
  if (exchange && exchange.type !== 'S')
    throw new AmqpError(406, `invalid type '${typeWord(exchange)}' for arg 'x-dead-letter-exchange' in ${what}`)
  for (const [key, check] of Object.entries(queueArguments)) {
    const field = given.get(key)
    const problem = field && check(field)
    if (problem !== undefined) throw new AmqpError(406, `invalid arg '${key}' for ${what}: ${problem}`)
  }
  if (given.has('x-dead-letter-routing-key') && !given.has('x-dead-letter-exchange'))
    throw new AmqpError(406, `invalid arg 'x-dead-letter-routing-key' for ${what}: routing_key_but_no_dlx_defined`)
  const type = given.get('x-queue-type')?.value ?? 'classic'
  if (type === 'classic') return
  if (type === 'stream') throw new MissingFeature('a RabbitMQ stream')
  if (type !== 'quorum')
    throw new AmqpError(406, `invalid arg 'x-queue-type' for ${what}: "unsupported queue type '${String(type)}'"`)
  if (!isDurable) throw new AmqpError(406, `invalid property 'non-durable' for ${what}`)
  if (isExclusive) throw new AmqpError(406, `invalid property 'exclusive-owner' for ${what}`)
}

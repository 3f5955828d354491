import { noteText } from '../../../kernel/not-simulated.ts'

const names = {
  311: 'CONTENT_TOO_LARGE',
  312: 'NO_ROUTE',
  320: 'CONNECTION_FORCED',
  403: 'ACCESS_REFUSED',
  404: 'NOT_FOUND',
  405: 'RESOURCE_LOCKED',
  406: 'PRECONDITION_FAILED',
  501: 'FRAME_ERROR',
  502: 'SYNTAX_ERROR',
  503: 'COMMAND_INVALID',
  504: 'CHANNEL_ERROR',
  505: 'UNEXPECTED_FRAME',
  530: 'NOT_ALLOWED',
  540: 'NOT_IMPLEMENTED',
} as const

/** An AMQP error. It closes its channel, or for some codes the whole connection. */
export class AmqpError extends Error {
  readonly code: keyof typeof names
  constructor(code: keyof typeof names, text: string) {
    super(`${names[code]} - ${text}`)
    this.code = code
  }

  get endsConnection(): boolean {
    return this.code === 320 || this.code >= 500
  }
}

/** Refuses a feature of the real broker. Whoever reports the error records the note. */
export class MissingFeature extends AmqpError {
  readonly feature: string
  constructor(feature: string) {
    super(540, noteText({ feature, instead: 'the command fails' }))
    this.feature = feature
  }
}

/** Formats a resource name as in RabbitMQ's error messages: `queue 'jobs' in vhost '/'`. */
export const shown = (kind: 'queue' | 'exchange', name: string, virtualHost: string): string =>
  `${kind} '${name}' in vhost '${virtualHost}'`

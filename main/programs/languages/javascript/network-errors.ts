/** Node's errors for a socket that cannot listen, connect or read. */
import type { Endpoint } from '../../../kernel/network/connection.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { bindAddress, BindError } from '../../network/bind.ts'

/** An error's message and its fields, in the order in which Node prints them. */
export interface SystemFailure {
  readonly message: string
  readonly errno?: number
  readonly code: string
  readonly syscall?: string
  readonly hostname?: string
  readonly address?: string
  readonly port?: number
}

const dialErrors = {
  refused: ['ECONNREFUSED', -111],
  unreachable: ['EHOSTUNREACH', -113],
  timeout: ['ETIMEDOUT', -110],
} as const

export const readFailure: SystemFailure = {
  message: 'read ECONNRESET',
  errno: -104,
  code: 'ECONNRESET',
  syscall: 'read',
}

export function lookupFailure(hostname: string, isTemporary: boolean): SystemFailure {
  const [code, errno] = isTemporary ? ['EAI_AGAIN', -3001] : ['ENOTFOUND', -3008]
  return { message: `getaddrinfo ${code} ${hostname}`, errno, code, syscall: 'getaddrinfo', hostname }
}

export function connectFailure(kind: keyof typeof dialErrors, { address, port }: Endpoint): SystemFailure {
  const [code, errno] = dialErrors[kind]
  return { message: `connect ${code} ${address}:${port}`, errno, code, syscall: 'connect', address, port }
}

/** Chooses the endpoint for `listen`, where port 0 means any free one. */
export function bindOrThrow(context: ProcessContext, host: string, wanted: number): Endpoint {
  const port = wanted || context.stack.ephemeralPort()
  try {
    return { address: bindAddress(context, host, port), port }
  } catch (error) {
    if (!(error instanceof BindError)) throw error
    const { code, errno } = error
    const address = host === 'localhost' ? '127.0.0.1' : host || '::'
    const reason = code === 'EADDRINUSE' ? 'address already in use' : 'address not available'
    const { message, ...fields } =
      code === 'ENOTFOUND'
        ? lookupFailure(host, false)
        : {
            message: `listen ${code}: ${reason} ${address}:${port}`,
            code,
            errno: -errno,
            syscall: 'listen',
            address,
            port,
          }
    throw Object.assign(new Error(message), fields)
  }
}

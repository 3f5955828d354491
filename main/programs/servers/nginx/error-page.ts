import { setting } from './config.ts'
import type { Reply, Request } from './request.ts'
import { statusPage } from './status-page.ts'

export function signatureOf({ blocks, worker }: Request): string {
  return setting(blocks, 'server_tokens') === 'off' ? 'nginx' : `nginx/${worker.version}`
}

export function errorPage(request: Request, status: number, reason?: string): Reply {
  return statusPage(status, signatureOf(request), reason)
}

import { textResponse, type HttpRequest, type HttpResponse } from '../../kernel/http.ts'
import { ifReadable } from '../../node/runtime/files/config-file.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { goTime } from '../../programs/lib/go-log.ts'
import { missingMetrics } from '../shared/missing-metrics.ts'

const port = 8080
const debugHeaders = 'format code original-uri namespace ingress-name service-name service-port request-id'.split(' ')

/** The file extension of a media type, which for most types is the subtype. */
const extensionOf = (format: string): string | undefined =>
  /^\s*[\w.+-]+\/([\w.+-]+)\s*(?:;|$)/
    .exec(format)?.[1]
    ?.toLowerCase()
    .replace(/^plain$/, 'txt')

/** The image custom-error-pages: answers with the status in X-Code, and the file for it in the format in X-Format. */
export const errorPagesProgram: Program = async (context) => {
  const metrics = missingMetrics(context, 'custom-error-pages')
  context.serveHttp(port, (exchange) => {
    const { request } = exchange
    if (request.path === '/metrics') return metrics(exchange)
    exchange.respond(request.path === '/healthz' ? { status: 200, headers: {} } : page(context, request))
  })
  await context.untilSignal('TERM', 'INT')
  return 2
}

function page(context: ProcessContext, { headers: given }: HttpRequest): HttpResponse {
  const { env, files } = context
  const log = (text: string): void => void context.stderr.write(`${goTime(context)} ${text}\n`)
  const usual = env.get('DEFAULT_RESPONSE_FORMAT') || 'text/html'
  const format = (given['x-format'] || usual).split(',')[0]!
  const code = /^[1-5]\d\d$/.test(given['x-code'] ?? '') ? given['x-code']! : '404'
  const headers: Record<string, string> = { 'content-type': format }
  if (env.get('DEBUG')) for (const name of debugHeaders) headers[`x-${name}`] = given[`x-${name}`] ?? ''
  for (const name of [code, `${code[0]}xx`]) {
    const path = `${env.get('ERROR_FILES_PATH') || '/www'}/${name}.${extensionOf(format) ?? extensionOf(usual)}`
    const body = ifReadable(() => files.read(context.path(path)))
    if (body) {
      log(`serving custom error response for code ${code} and format ${format} from file ${path}`)
      return { status: Number(code), headers, body }
    }
    log(`unexpected error opening file: open ${path}: no such file or directory`)
  }
  return textResponse(404, '404 page not found\n')
}

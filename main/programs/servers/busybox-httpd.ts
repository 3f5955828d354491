import { joinBytes } from '../../kernel/bytes.ts'
import type { HttpResponse, ServerExchange } from '../../kernel/http.ts'
import { FileError } from '../../node/file-error.ts'
import { joinPath, withoutTrailingSlash } from '../../node/runtime/files/path.ts'
import type { OpenFile } from '../../node/runtime/processes/open-file.ts'
import { contentTypeOf, httpDate } from '../network/http-text.ts'
import { bodyBytes } from '../../kernel/http1.ts'
import { readOptions } from '../lib/options.ts'
import { ExecError, type ProcessContext, type Program } from '../../node/runtime/processes/program.ts'
import { memoryFile } from '../shell/execution/memory-file.ts'
import { fail } from '../lib/distribution.ts'
import { bindAll, splitHostPort } from '../network/bind.ts'
import { readRules, type Rule } from './busybox-httpd-rules.ts'
import { smallHttpdOptions } from './options.ts'
import { answersRefusal } from './refused-request.ts'

const manual = 'servers.md'

/** BusyBox httpd: static files, CGI in `/cgi-bin`, and a request log with -v. Without -f it runs in the background. */
export const smallHttpd: Program = async (context) => {
  const { flags, values } = await readOptions(context, smallHttpdOptions)
  const given = values.get('p') ?? '80'
  const port = Number(given.split(':').at(-1))
  if (!Number.isInteger(port) || port < 1 || port > 65_535) return fail(context, `invalid number '${given}'`)
  const home = context.path(values.get('h') ?? '.')
  if (context.files.findNeeded(home)?.kind !== 'directory')
    return fail(context, `can't change directory to '${values.get('h')}': No such file or directory`)
  const named = values.get('c')
  const candidates = named === undefined ? ['/etc/httpd.conf', 'httpd.conf'] : [named]
  const file = candidates
    .map((path) => (path.startsWith('/') ? path : joinPath(home, path)))
    .find((path) => (named === undefined ? context.files.exists(path) : context.files.findNeeded(path)))
  if (named !== undefined && !file) return fail(context, `${named}: No such file or directory`)
  const rules = file ? readRules(context, file) : []
  for (const { feature, covers } of rules)
    context.notSimulated(feature, covers ? 'the requests that it covers get status 501' : 'it is ignored', {
      manual,
      assumed: { failsRequests: Boolean(covers) },
    })
  const [host] = splitHostPort(given)
  const refusal = bindAll(context, [host], port, () => {})
  if (refusal)
    return fail(context, refusal.code === 'ENOTFOUND' ? `bad address '${given}'` : `bind: ${refusal.message}`)
  // -v logs requests, and -vv also logs responses.
  const verbosity =
    context.argv
      .filter((word) => /^-[fv]+/.test(word))
      .join('')
      .split('v').length - 1
  const serve: Program = async (server) => {
    server.cwd = home
    const failure = bindAll(server, [host], port, (address) =>
      server.serveHttp(
        port,
        (exchange) => void answer(server, exchange, home, rules, flags.has('v') ? verbosity : 0),
        address,
      ),
    )
    if (failure) return fail(server, `bind: ${failure.message}`)
    await server.untilSignal('TERM', 'INT', 'HUP')
    return 143
  }
  if (flags.has('f')) return serve(context)
  context.fork(serve, { newGroup: true })
  return 0
}

const texts: Readonly<Record<number, readonly [string, string]>> = {
  302: ['Found', ''],
  400: ['Bad Request', 'Unsupported method'],
  403: ['Forbidden', ''],
  404: ['Not Found', 'The requested URL was not found'],
  500: ['Internal Server Error', 'Internal Server Error'],
  501: ['Not Implemented', 'The requested method is not recognized'],
}

async function answer(
  context: ProcessContext,
  exchange: ServerExchange,
  home: string,
  rules: readonly Rule[],
  verbosity: number,
): Promise<void> {
  void context.work(0.05)
  const { request, source } = exchange
  const response = await respond(context, exchange, home, rules)
  const log = `${source.address}:${source.port}`
  if (verbosity > 0)
    await context.stderr.write(
      `${log}: url:${request.path.split('?')[0]}\n${verbosity > 1 ? `${log}: response:${response.status}\n` : ''}`,
    )
  exchange.respond(request.method === 'HEAD' ? { status: response.status, headers: response.headers } : response)
}

function statusPage(
  context: ProcessContext,
  status: number,
  headers: Readonly<Record<string, string>> = {},
): HttpResponse {
  const [title, text] = texts[status]!
  const page =
    text === ''
      ? ''
      : `<HTML><HEAD><TITLE>${status} ${title}</TITLE></HEAD>\n<BODY><H1>${status} ${title}</H1>\n${text}\n</BODY></HTML>\n`
  return {
    status,
    headers: { date: httpDate(context.clock.now()), connection: 'close', 'content-type': 'text/html', ...headers },
    body: new TextEncoder().encode(page),
  }
}

async function respond(
  context: ProcessContext,
  exchange: ServerExchange,
  home: string,
  rules: readonly Rule[],
): Promise<HttpResponse> {
  const { request } = exchange
  const [encodedPath = '/', query = ''] = request.path.split('?')
  const uri = `/${decodeURIComponent(encodedPath)}`.replace(/\/(?:\.?(?:\/|$))+/g, '/')
  if (uri.split('/').includes('..')) return statusPage(context, 400)
  let rule = rules.find(({ covers }) => covers?.(uri))
  // Each directory on the way may have its own access rules.
  for (let end = uri.indexOf('/', 1); end > 0; end = uri.indexOf('/', end + 1))
    rule ??= readRules(context, joinPath(home, `${uri.slice(1, end)}/httpd.conf`))[0]
  if (rule) {
    context.notSimulated(rule.feature, 'the request gets status 501', { manual, assumed: { failsRequests: true } })
    return statusPage(context, 501)
  }
  if (uri.endsWith('/httpd.conf')) return statusPage(context, 403)
  if (uri.startsWith('/cgi-bin/')) return script(context, exchange, home, uri, query)
  if (request.method !== 'GET' && request.method !== 'HEAD') return statusPage(context, 501)
  try {
    let path = joinPath(home, uri.slice(1))
    let inode = context.files.find(path)
    if (inode?.kind === 'directory') {
      if (!uri.endsWith('/')) return statusPage(context, 302, { location: `${uri}/` })
      path = joinPath(path, 'index.html')
      inode = context.files.find(path)
    }
    if (!inode) context.files.get(path)
    if (inode?.kind !== 'file') return statusPage(context, 404)
    const body = context.files.read(path).slice()
    return {
      status: 200,
      headers: {
        date: httpDate(context.clock.now()),
        connection: 'close',
        'content-type': contentTypeOf(path, 'application/octet-stream'),
        'accept-ranges': 'bytes',
        'last-modified': httpDate(inode.mtime),
        etag: `"${Math.floor(inode.mtime / 1000).toString(16)}-${body.length.toString(16)}"`,
        'content-length': String(body.length),
      },
      body,
    }
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    answersRefusal(context, exchange)
    return statusPage(context, error.code === 'EACCES' ? 403 : 404)
  }
}

/** Runs a CGI script in /cgi-bin. It gets the request in environment variables, and its output is the response. */
async function script(
  context: ProcessContext,
  { request, source }: ServerExchange,
  home: string,
  uri: string,
  query: string,
): Promise<HttpResponse> {
  const path = withoutTrailingSlash(joinPath(home, uri.slice(1)))
  if (context.files.find(path)?.kind !== 'file') return statusPage(context, 404)
  const body = bodyBytes(request.body)
  const env = new Map([
    ...context.env,
    ['REQUEST_METHOD', request.method],
    ['QUERY_STRING', query],
    ['SCRIPT_NAME', uri],
    ['SCRIPT_FILENAME', path],
    ['REQUEST_URI', request.path],
    ['SERVER_PROTOCOL', 'HTTP/1.1'],
    ['GATEWAY_INTERFACE', 'CGI/1.1'],
    ['REMOTE_ADDR', source.address],
    ['CONTENT_LENGTH', String(body.length)],
    ['CONTENT_TYPE', request.headers['content-type'] ?? ''],
  ])
  for (const [name, value] of Object.entries(request.headers))
    if (typeof value === 'string') env.set(`HTTP_${name.toUpperCase().replaceAll('-', '_')}`, value)
  const parts: Uint8Array[] = []
  const output: OpenFile = {
    read: () => undefined,
    write: (bytes) => void parts.push(bytes.slice()),
    retain: () => {},
    release: () => {},
  }
  try {
    await context
      .spawn([path], {
        env,
        cwd: path.slice(0, path.lastIndexOf('/')),
        files: [memoryFile(new TextDecoder().decode(body)), output, context.descriptors[2]],
      })
      .wait()
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    return statusPage(context, 404)
  }
  const text = new TextDecoder().decode(joinBytes(parts))
  const end = /\r?\n\r?\n/.exec(text)
  if (!end) return statusPage(context, 500)
  const headers: Record<string, string> = {}
  for (const line of text.slice(0, end.index).split(/\r?\n/))
    headers[line.slice(0, line.indexOf(':')).trim().toLowerCase()] = line.slice(line.indexOf(':') + 1).trim()
  const status = Number(/^\d+/.exec(headers.status ?? '')?.[0] ?? (headers.location === undefined ? 200 : 302))
  delete headers.status
  return { status, headers, body: new TextEncoder().encode(text.slice(end.index + end[0].length)) }
}

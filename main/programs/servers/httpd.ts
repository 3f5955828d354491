import { textResponse, type HttpResponse, type ServerExchange } from '../../kernel/http.ts'
import { FileError } from '../../node/file-error.ts'
import { absolutePath, joinPath } from '../../node/runtime/files/path.ts'
import { bodyBytes } from '../../kernel/http1.ts'
import { asciiTime, contentTypeOf, httpDate, logDate } from '../network/http-text.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { bindAll, portNumber, splitHostPort, type BindError } from '../network/bind.ts'

const mebibyte = 1_048_576
const serverRoot = '/usr/local/apache2'

interface Configuration {
  readonly listeners: readonly { readonly host: string; readonly port: number }[]
  readonly root: string
  readonly index: readonly string[]
}

/** Apache httpd: serves files, directory listings and error pages. Supports Listen, DocumentRoot and DirectoryIndex. */
export const httpd: Program = async (context) => {
  const version = (context.settings as { readonly version?: string } | undefined)?.version ?? '2.4.66'
  const words = context.argv.slice(1)
  if (words.includes('-v') || words.includes('-V')) {
    await context.stdout.write(`Server version: Apache/${version} (Unix)\n`)
    return 0
  }
  const configuration = readConfiguration(context)
  if (typeof configuration === 'string') {
    await context.stderr.write(`${configuration}\n`)
    return 1
  }
  if (words.includes('-t') || words.includes('configtest')) {
    await context.stderr.write('Syntax OK\n')
    return 0
  }
  const address = context.stack.address
  await context.stderr.write(
    `AH00558: httpd: Could not reliably determine the server's fully qualified domain name, using ${address}. Set the 'ServerName' directive globally to suppress this message\n`.repeat(
      2,
    ),
  )
  for (const { host, port } of configuration.listeners) {
    const failure = bindAll(context, [host], port, (bound) =>
      context.serveHttp(port, (exchange) => answer(context, exchange, configuration, version), bound),
    )
    if (failure) {
      await context.stderr.write(apacheBindFailure(failure))
      return 1
    }
  }
  context.useMemory(3 * mebibyte)
  context.startIdle({ title: ['httpd', '-DFOREGROUND'], memoryBytes: 2 * mebibyte, user: 'www-data' }, 3)
  const log = (text: string): Promise<void> => context.stderr.write(`[${errorTime(context)}] ${text}\n`)
  await log(
    `[mpm_event:notice] [pid 1:tid 1] AH00489: Apache/${version} (Unix) configured -- resuming normal operations`,
  )
  await log(`[core:notice] [pid 1:tid 1] AH00094: Command line: 'httpd -D FOREGROUND'`)
  const signal = await context.untilSignal('WINCH', 'TERM', 'INT', 'HUP')
  await log(
    signal === 'WINCH'
      ? '[mpm_event:notice] [pid 1:tid 1] AH00492: caught SIGWINCH, shutting down gracefully'
      : '[mpm_event:notice] [pid 1:tid 1] AH00491: caught SIGTERM, shutting down',
  )
  return 0
}

export function apacheBindFailure({ code, errno, message, host, port }: BindError): string {
  if (code === 'ENOTFOUND') return `${message}: AH00077: alloc_listener: failed to set up sockaddr for ${host}\n`
  return (
    `(${errno})${message}: AH00072: make_sock: could not bind to address ${host}:${port}\n` +
    'no listening sockets available, shutting down\nAH00015: Unable to open logs\n'
  )
}

function errorTime(context: ProcessContext): string {
  const text = asciiTime(context.clock.now())
  const micros = `${String(Math.floor(context.clock.now()) % 1000).padStart(3, '0')}000`
  return text.replace(/(\d\d:\d\d:\d\d)/, `$1.${micros}`)
}

function readConfiguration(context: ProcessContext): Configuration | string {
  const valuesOf = (option: string): string[] => context.argv.filter((_, at) => context.argv[at - 1] === option)
  const path = absolutePath(serverRoot, valuesOf('-f')[0] ?? 'conf/httpd.conf')
  let text: string
  try {
    text = context.files.readText(path)
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return `httpd: Could not open configuration file ${path}: ${error.message}`
  }
  const listeners: { host: string; port: number }[] = []
  let root = '/usr/local/apache2/htdocs'
  let index: readonly string[] = ['index.html']
  for (const [at, line] of [...text.split('\n'), ...valuesOf('-C'), ...valuesOf('-c')].entries()) {
    const syntaxError = `AH00526: Syntax error on line ${at + 1} of ${path}:\n`
    const words =
      line
        .trim()
        .match(/"[^"]*"|\S+/g)
        ?.map((word) => word.replace(/^"|"$/g, '')) ?? []
    const name = words[0]?.toLowerCase()
    if (name === 'listen') {
      const [host, given] = splitHostPort(words[1] ?? '')
      const port = portNumber(given)
      if (port === undefined) return `${syntaxError}Invalid address or port`
      listeners.push({ host, port })
    } else if (name === 'documentroot') {
      root = absolutePath(serverRoot, words[1] ?? root)
      if (context.files.find(root)?.kind !== 'directory')
        return `${syntaxError}DocumentRoot '${root}' is not a directory, or is not readable`
    } else if (name === 'directoryindex') index = words.slice(1)
  }
  if (listeners.length === 0) return 'no listening sockets available, shutting down\nAH00015: Unable to open logs'
  return { listeners, root, index }
}

function answer(
  context: ProcessContext,
  exchange: ServerExchange,
  configuration: Configuration,
  version: string,
): void {
  void context.work(0.08)
  const response = respond(context, exchange, configuration)
  const length = bodyBytes(response.body).length
  const bodiless = exchange.request.method === 'HEAD' || response.status === 304
  exchange.respond({
    status: response.status,
    headers: {
      date: httpDate(context.clock.now()),
      server: `Apache/${version} (Unix)`,
      ...response.headers,
      'content-length': String(length),
    },
    ...(bodiless ? {} : { body: response.body }),
  })
  void context.stdout.write(
    `${exchange.source.address} - - [${logDate(context.clock.now())}] "${exchange.request.method} ${exchange.request.path} HTTP/1.1" ${response.status} ${bodiless || length === 0 ? '-' : length}\n`,
  )
}

function respond(context: ProcessContext, { request }: ServerExchange, configuration: Configuration): HttpResponse {
  if (request.method !== 'GET' && request.method !== 'HEAD' && request.method !== 'POST')
    return errorPage(405, 'Method Not Allowed', `The requested method ${request.method} is not allowed for this URL.`)
  const { files } = context
  const uri = decodeURIComponent(request.path.split('?')[0]!).replace(/\/\.\.(?=\/|$)/g, '')
  try {
    let path = configuration.root + uri
    let inode = files.find(path)
    if (inode?.kind === 'directory') {
      if (!uri.endsWith('/')) {
        return {
          status: 301,
          headers: {
            location: `http://${request.headers.host ?? 'localhost'}${uri}/`,
            'content-type': 'text/html; charset=iso-8859-1',
          },
          body: errorPage(301, 'Moved Permanently', 'The document has moved.').body,
        }
      }
      const index = configuration.index
        .map((name) => joinPath(path, name))
        .find((each) => files.find(each)?.kind === 'file')
      if (index === undefined) return listing(context, path, uri)
      path = index
      inode = files.find(index)
    }
    if (inode?.kind !== 'file') return errorPage(404, 'Not Found', 'The requested URL was not found on this server.')
    const body = files.read(path).slice()
    const etag = `"${body.length.toString(16)}-${Math.floor(inode.mtime * 1000).toString(16)}"`
    if (request.headers['if-none-match'] === etag) return { status: 304, headers: { etag } }
    return {
      status: 200,
      headers: {
        'last-modified': httpDate(inode.mtime),
        etag,
        'accept-ranges': 'bytes',
        'content-type': contentTypeOf(path, 'text/plain'),
      },
      body,
    }
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return error.code === 'EACCES'
      ? errorPage(403, 'Forbidden', "You don't have permission to access this resource.")
      : errorPage(404, 'Not Found', 'The requested URL was not found on this server.')
  }
}

function listing(context: ProcessContext, path: string, uri: string): HttpResponse {
  const rows = context.files.list(path).map((name) => {
    const shown = context.files.find(joinPath(path, name))?.kind === 'directory' ? `${name}/` : name
    return `<li><a href="${encodeURI(shown)}"> ${shown}</a></li>\n`
  })
  const text = `<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 4.01//EN" "http://www.w3.org/TR/html4/strict.dtd">\n<html>\n <head>\n  <title>Index of ${uri}</title>\n </head>\n <body>\n<h1>Index of ${uri}</h1>\n<ul>${rows.join('')}</ul>\n</body></html>\n`
  return textResponse(200, text, 'text/html;charset=ISO-8859-1')
}

function errorPage(status: number, title: string, text: string): HttpResponse {
  const page = `<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">\n<html><head>\n<title>${status} ${title}</title>\n</head><body>\n<h1>${title}</h1>\n<p>${text}</p>\n</body></html>\n`
  return textResponse(status, page, 'text/html; charset=iso-8859-1')
}

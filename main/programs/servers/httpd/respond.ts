import { textResponse, type HttpResponse, type ServerExchange } from '../../../kernel/http.ts'
import { bodyBytes } from '../../../kernel/http1.ts'
import { FileError } from '../../../node/file-error.ts'
import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import { directoryName, joinPath } from '../../../node/runtime/files/path.ts'
import { openPath } from '../../../node/runtime/processes/open-path.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { asciiTime, contentTypeOf, httpDate, logDate } from '../../network/http-text.ts'
import { normalizedPath } from '../request-path.ts'
import { formatField, manual, type Configuration } from './config.ts'
import { settingsFor } from './sections.ts'
import { answersRefusal } from '../refused-request.ts'

export interface Server {
  readonly context: ProcessContext
  readonly version: string
  configuration: Configuration
}

function append(context: ProcessContext, path: string, line: string): void {
  try {
    void openPath(context, path, 'append').write(new TextEncoder().encode(`${line}\n`))
  } catch (error) {
    if (!(error instanceof FileError)) throw error
  }
}

export function logError({ context, configuration }: Server, source: string, text: string): void {
  const now = context.clock.now()
  const time = asciiTime(now).replace(/\d\d:\d\d:\d\d/, `$&.${String(Math.floor(now) % 1000).padStart(3, '0')}000`)
  append(context, configuration.errorLog, `[${time}] [${source}] [pid ${context.pid}:tid ${context.pid}] ${text}`)
}

export function signatureOf({ configuration: { tokens }, version }: Server): string {
  const parts = { prod: 0, productonly: 0, major: 1, minor: 2, min: 3, minimal: 3 }[tokens]
  if (parts === undefined) return `Apache/${version} (Unix)`
  return parts === 0 ? 'Apache' : `Apache/${version.split('.').slice(0, parts).join('.')}`
}

export function answer(server: Server, exchange: ServerExchange, port: number): void {
  const { context, configuration } = server
  const { method, path, headers } = exchange.request
  void context.work(0.08)
  const response = respond(server, exchange, port)
  const { length } = bodyBytes(response.body)
  const bodiless = method === 'HEAD' || response.status === 304
  exchange.respond({
    status: response.status,
    headers: {
      date: httpDate(context.clock.now()),
      server: signatureOf(server),
      ...response.headers,
      'content-length': String(length),
    },
    ...(bodiless ? {} : { body: response.body }),
  })
  const [uri = '', query] = path.split('?')
  const fields: Readonly<Record<string, string | number>> = {
    '%': '%',
    a: exchange.source.address,
    h: exchange.source.address,
    t: `[${logDate(context.clock.now())}]`,
    r: `${method} ${path} HTTP/1.1`,
    s: response.status,
    b: (!bodiless && length) || '-',
    B: bodiless ? 0 : length,
    m: method,
    U: uri,
    q: query === undefined ? '' : `?${query}`,
    H: 'HTTP/1.1',
  }
  for (const { path, format } of configuration.accessLogs) {
    const line = format.replace(formatField, (_, name: string | undefined, letter: string) =>
      String((letter === 'i' ? headers[name?.toLowerCase() ?? ''] : fields[letter]) ?? '-').replace(/["\\]/g, '\\$&'),
    )
    append(context, path, line)
  }
}

function respond(server: Server, exchange: ServerExchange, port: number): HttpResponse {
  const { request, source } = exchange
  const { context, configuration } = server
  const { files } = context
  const uri = normalizedPath(request.path.split('?')[0]!)
  if (uri === undefined)
    return errorPage(400, 'Bad Request', 'Your browser sent a request that this server could not understand.<br />\n')
  const forbid = (module: string, text: string): HttpResponse => {
    logError(server, `${module}:error`, `[client ${source.address}:${source.port}] ${text}`)
    return errorPage(403, 'Forbidden', "You don't have permission to access this resource.")
  }
  const refuse = (feature: string, place: string): HttpResponse => {
    context.notSimulated(feature, `the request gets status 501 (${place})`, {
      manual,
      assumed: { failsRequests: true },
    })
    return errorPage(501, 'Not Implemented', `${escaped(feature)} is not simulated.`)
  }
  const notFound = errorPage(404, 'Not Found', 'The requested URL was not found on this server.')
  let path = configuration.root + uri
  const target = { request, port, uri, path, exists: ifReadable(() => files.exists(path)) ?? false, isListing: false }
  const rejection = ({ granted, refusal }: ReturnType<typeof settingsFor>): HttpResponse | undefined => {
    if (refusal) return refuse(`httpd's ${refusal.feature}`, refusal.place)
    return granted === false
      ? forbid('authz_core', `AH01630: client denied by server configuration: ${path}`)
      : undefined
  }
  const lacks = (file: string): void => void (files.findNeeded(file) ?? answersRefusal(context, exchange))
  const settings = settingsFor(configuration.sections, target)
  const { indexes, overrides, index = ['index.html'] } = settings
  const rejected = rejection(settings)
  if (rejected) return rejected
  try {
    for (let folder = `${path}x`; overrides && folder.length > configuration.root.length;)
      if (files.exists(joinPath((folder = directoryName(folder)), '.htaccess')))
        return refuse('An .htaccess file', folder)
    if (!['GET', 'HEAD', 'POST'].includes(request.method))
      return errorPage(405, 'Method Not Allowed', `The requested method ${request.method} is not allowed for this URL.`)
    let inode = files.find(path)
    if (inode?.kind === 'directory') {
      if (!uri.endsWith('/')) {
        const location = `http://${request.headers.host ?? 'localhost'}${encodeURI(uri)}/`
        const page = errorPage(301, 'Moved Permanently', `The document has moved <a href="${location}">here</a>.`)
        return { ...page, headers: { ...page.headers, location } }
      }
      const found = index.map((name) => joinPath(path, name)).find((each) => files.find(each)?.kind === 'file')
      if (found === undefined && indexes)
        return (
          rejection(settingsFor(configuration.sections, { ...target, isListing: true })) ?? listing(context, path, uri)
        )
      if (found === undefined) lacks(joinPath(path, index[0] ?? 'index.html'))
      if (found === undefined)
        return forbid(
          'autoindex',
          `AH01276: Cannot serve directory ${path}: No matching DirectoryIndex (${index.join(',')}) found, and server-generated directory index forbidden by Options directive`,
        )
      inode = files.find((path = found))
      // The index file has its own rules.
      const own = rejection(
        settingsFor(configuration.sections, { ...target, path, uri: path.slice(configuration.root.length) }),
      )
      if (own) return own
    }
    if (!inode) lacks(path)
    if (inode?.kind !== 'file') return notFound
    const body = files.read(path).slice()
    const etag = `"${body.length.toString(16)}-${Math.floor(inode.mtime * 1000).toString(16)}"`
    if (request.headers['if-none-match'] === etag) return { status: 304, headers: { etag } }
    const type = configuration.types.get(path.split('.').at(-1)!.toLowerCase()) ?? contentTypeOf(path, '')
    const headers = { 'last-modified': httpDate(inode.mtime), etag, 'accept-ranges': 'bytes' }
    return { status: 200, headers: { ...headers, ...(type && { 'content-type': type }) }, body }
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    answersRefusal(context, exchange)
    return error.code === 'EACCES' ? forbid('core', `AH00132: file permissions deny server access: ${path}`) : notFound
  }
}

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')

function listing({ files }: ProcessContext, path: string, uri: string): HttpResponse {
  const rows = files
    .list(path)
    .filter((name) => !name.startsWith('.ht'))
    .map((name) => (files.find(joinPath(path, name))?.kind === 'directory' ? `${name}/` : name))
    .map((name) => `<li><a href="${encodeURI(name)}"> ${escaped(name)}</a></li>\n`)
  const parent = uri.replace(/[^/]+\/$/, '')
  if (uri !== '/') rows.unshift(`<li><a href="${encodeURI(parent)}"> Parent Directory</a></li>\n`)
  const title = `Index of ${escaped(uri.replace(/(?<=.)\/$/, ''))}`
  const text = `${doctype}<html>\n <head>\n  <title>${title}</title>\n </head>\n <body>\n<h1>${title}</h1>\n<ul>${rows.join('')}</ul>\n</body></html>\n`
  return textResponse(200, text, 'text/html;charset=ISO-8859-1')
}

const doctype = '<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 4.01//EN" "http://www.w3.org/TR/html4/strict.dtd">\n'

function errorPage(status: number, title: string, text: string): HttpResponse {
  const page = `${doctype}<html><head>\n<title>${status} ${title}</title>\n</head><body>\n<h1>${title}</h1>\n<p>${text}</p>\n</body></html>\n`
  return textResponse(status, page, 'text/html; charset=iso-8859-1')
}

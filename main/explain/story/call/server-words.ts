/** The words for what a server did with a connection that it accepted. */
import { proseList } from '../../../api/machinery/prose-list.ts'
import { statusLine } from '../../../kernel/http1.ts'
import type { CallTrace } from '../../../kernel/network/call-trace.ts'
import { endOf, type LoginOutcome, type ProxyDecision } from '../../../kernel/network/hop.ts'
import { code, literal, prose, type Prose } from '../../../text/marked-text.ts'
import { counted } from '../../../text/number.ts'
import { fieldIn, proxyPassField, type SnapshotAtCall } from './fields.ts'
import { describe } from './hop-commands.ts'
import type { HopWords } from './hop-words.ts'
import {
  hostOf,
  idOf,
  innerCalls,
  markedParty,
  markedTitle,
  objectAt,
  partyTitle,
  podOf,
  statusOf,
  titleOf,
} from './names.ts'

function atServer({ server, hops }: CallTrace): Pick<HopWords, 'actor' | 'command' | 'route'> {
  const pod = podOf(server)
  const command = pod && { logsOf: pod, port: endOf(hops)!.destination.port }
  return { actor: partyTitle(server!), command, route: `runtime/${server!.machine}` }
}

/** Returns the path that a proxy forwarded, if the proxy changed it. */
function rewrittenPath(call: CallTrace): string | undefined {
  const path = innerCalls(call)[0]?.request?.path
  return path === call.request?.path ? undefined : path
}

export function tlsWords(call: CallTrace, client: Prose): HopWords {
  const { end, serverName, secret } = call
  const target = secret ? objectAt('Secret', secret) : undefined
  const common = {
    ...atServer(call),
    type: 'tls',
    field: target && { target },
    detail: serverName ? `for ${serverName}` : 'without a server name',
  }
  const server = markedParty(call.server!)
  const holder = target ? prose`in ${markedTitle(target)}` : prose`of ${server}`
  const own = secret === '' ? 'the proxy’s default certificate' : prose`the certificate ${holder}`
  const failed = (title: string, sentence: Prose, detail = common.detail): HopWords => ({
    ...common,
    title,
    sentence,
    detail,
    failed: true,
  })
  if (end?.type === 'untrusted')
    return failed('Certificate not trusted', prose`${client} rejected ${own}: ${code(end.error)}.`)
  if (end?.type === 'not-tls')
    return failed(
      'No TLS on this port',
      prose`${client} began a TLS handshake, but ${server} speaks plain HTTP on port ${endOf(call.hops)!.destination.port}.`,
      'it speaks plain HTTP',
    )
  if (end?.type === 'tls-refused')
    return failed('Handshake refused', prose`${server} ended the TLS handshake: ${code(end.error)}.`)
  const subject = serverName ? prose`for ${code(serverName)}` : common.detail
  return { ...common, title: 'TLS handshake', sentence: prose`The TLS handshake ${subject} used ${own}.` }
}

export function proxyWords(decision: ProxyDecision, call: CallTrace, atCall: SnapshotAtCall): HopWords {
  const { proxy, outcome, source, match, service, choices, text, nearest, omitted } = decision
  const actor = source ? titleOf(source) : proxy
  const routes = decision.gateway ? 'httproutes' : 'ingress'
  const common = {
    type: 'proxy',
    actor,
    route: `network/routes${source ? `/${source.kind}/${source.namespace}/${source.name}` : ''}`,
    command: source ? describe(idOf(source)) : `kubectl get ${routes} -A`,
    field: source && fieldIn(idOf(source), source.field, atCall),
  }
  const who = source ? markedTitle(source) : literal(proxy)
  const backend = service ? objectAt('Service', service) : undefined
  if (outcome === 'forwarded') {
    const path = rewrittenPath(call)
    return {
      ...common,
      title: `Rule ${match}`,
      detail: `to ${backend && titleOf(backend)}, ${path ? `as ${path}` : counted(choices ?? 0, 'endpoint')}`,
      comparisonKey: `${match} ${service} ${path} ${innerCalls(call)[0]?.dialed?.port}`,
      sentence: prose`${who} matched the request with its rule ${code(match)}. The proxy ${path ? prose`rewrote the path to ${code(path)} and ` : ''}forwarded the request to an endpoint of ${backend && markedTitle(backend)}.`,
    }
  }
  const { end, request } = call
  const failed = call.hasFailed
  if (outcome === 'no-route') {
    const asked = prose`host ${code(hostOf(call))} and path ${code(request?.path)}`
    let missed = nearest
      ? prose` The closest rule is in ${markedTitle(nearest.source)}, but ${literal(nearest.why)}.`
      : ''
    if (omitted && (nearest?.part ?? 'host') === 'host')
      missed = prose` The proxy ignores ${markedTitle(omitted.source)}.`
    return {
      ...common,
      actor: proxy,
      failed,
      title: 'No rule matches',
      detail: `${hostOf(call)}${request?.path}`,
      sentence: prose`No rule of ${literal(proxy)} matches ${asked}.${missed}`,
    }
  }
  const location = end?.type === 'status' && end.location
  const why = outcome === 'bad-backend' && backend ? `it found no backend ${service}:${decision.servicePort}` : text
  const does = location ? `redirects to ${location}` : why
  const matched = source ? prose`${who} matched the request. ` : ''
  const action = location
    ? prose`redirected the client to ${code(location)}`
    : prose`answered by itself: ${literal(why)}`
  return {
    ...common,
    failed,
    title: match ? `Rule ${match}` : 'The proxy answers',
    detail: does,
    comparisonKey: outcome,
    sentence: prose`${matched}The proxy ${action}.`,
  }
}

export function proxyPassWords(call: CallTrace, atCall: SnapshotAtCall): HopWords {
  const { location, target, place } = call.decision('proxy-pass')!
  const common = atServer(call)
  const path = rewrittenPath(call)
  return {
    ...common,
    type: 'proxy-pass',
    title: `location ${location}`,
    detail: `proxy_pass ${target}`,
    comparisonKey: `${location} ${target}`,
    sentence: prose`nginx in ${markedParty(call.server!)} forwarded the request to ${code(target)}${path ? prose`, with the path ${code(path)}` : ''}.`,
    field: proxyPassField(call, atCall),
    facts: [['Configuration', place]],
  }
}

const logins: Readonly<Record<LoginOutcome, readonly [title: string, does: (name: string) => Prose]>> = {
  accepted: ['Login accepted', (name) => prose`accepted the login${name && prose` of ${code(name)}`}`],
  'no-password': ['No password', () => 'requires a password, but the client sent none'],
  'wrong-password': ['Wrong password', (name) => prose`rejected the password${name && prose` of ${code(name)}`}`],
  'unknown-user': ['Unknown user', (name) => prose`has no user ${code(name)}`],
  'unknown-database': ['Unknown database', (name) => prose`has no database ${code(name)}`],
  'not-http': ['Not HTTP', () => 'is a web server, so it could not understand what the client sent'],
}

/** Describes what the application itself did with the call. */
export function answerWords(call: CallTrace): HopWords {
  const { request, end, hops, isReused, protocol } = call
  const { destination, source, placeholder } = endOf(hops)!
  const facts = [
    ['Source', source],
    ['Listener', `${destination.port}/${protocol}`],
    ['Connection', isReused ? 'reused' : 'new'],
  ] as const
  const common = { ...atServer(call), type: 'answer', detail: `sees ${source}`, failed: call.hasFailed, facts }
  const wordsFor = (title: string, does: Prose): HopWords => ({
    ...common,
    title,
    sentence: prose`${markedParty(call.server!)} ${does}.`,
  })
  const [status, login] = [statusOf(call), call.decision('login')]
  const [loginTitle, loginText] = logins[login?.outcome ?? 'accepted']
  const listens = `Listens on ${destination.port}`
  if (status === undefined) {
    if (call.writes && !call.hasFailed) {
      const accepted = login ? loginText(login.name ?? '') : 'accepted the connection'
      const words = wordsFor(
        'Writes data',
        prose`${accepted}, and changed its data with ${proseList(call.writes.map(code))}`,
      )
      return { ...words, detail: call.writes.join(', '), comparisonKey: login ? loginTitle : listens }
    }
    if (login) return wordsFor(loginTitle, loginText(login.name ?? ''))
    if (end?.type === 'cut')
      return wordsFor('Incomplete response', `answered with ${end.status}, but the client did not get the whole body`)
    if (end?.type === 'lost')
      return wordsFor('Connection closed', 'accepted the connection, but the connection closed without an answer')
    if (request)
      return wordsFor(
        'No answer',
        `accepted the connection, but ${end ? 'did not answer in time' : 'has not answered yet'}`,
      )
    return wordsFor(
      listens,
      prose`${placeholder ? 'is a placeholder, and ' : ''}accepted the connection on port ${destination.port} from ${code(source)}`,
    )
  }
  const location = end?.type === 'status' && end.location ? prose` and a redirect to ${code(end.location)}` : ''
  const error = status >= 400 && innerCalls(call).length === 0 && call.decision('server-error')?.text.replace(/\.$/, '')
  const asked = request ? prose`${code(`${request.method} ${request.path}`)} ` : ''
  const answered = prose`answered ${asked}with status ${status}${location}${error ? prose`: ${code(error)}` : ''}`
  return wordsFor(
    statusLine(status),
    placeholder ? prose`is a placeholder, which ${answered} without running the application` : answered,
  )
}

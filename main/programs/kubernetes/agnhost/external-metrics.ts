import { selfSignedServer } from '../../../api/machinery/x509/self-signed-server.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import { textResponse, type HttpResponse } from '../../../kernel/http.ts'
import { readGoFlags } from '../../lib/go-flags.ts'
import { goError, goListen, goRoutes, goText, untilKilled, type GoRequest } from '../../network/go-http.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

const group = 'external.metrics.k8s.io'
const version = 'v1beta1'
const groupVersion = `${group}/${version}`

interface Metric {
  readonly name: string
  readonly labels: ReadonlyMap<string, string>
  readonly value: number
  readonly fails: boolean
}

/** `agnhost external-metrics`: an aggregated API server whose metrics tests can create, set and fail over HTTP. */
export async function externalMetrics(context: ProcessContext, words: readonly string[]): Promise<number> {
  const flags = await readGoFlags(context, words, {
    port: 6443,
    'service-name': 'external-metrics-server',
    'service-namespace': 'default',
  })
  if (!flags) return 1
  const metrics = new Map<string, Metric>()
  const put = (metric: Metric): void => void metrics.set(keyOf(metric), metric)
  put({ name: 'queue_messages_ready', labels: new Map(), value: 100, fails: false })
  put({ name: 'http_requests_total', labels: new Map(), value: 500, fails: false })

  const change = (
    verb: string,
    request: GoRequest,
    changed: (metric: Metric) => { readonly metric: Metric; readonly answer: object } | string,
  ): HttpResponse => {
    const name = request.path.slice(`/${verb}/`.length).split('/')[0]!
    if (name === '') return goError('metric name required', 400)
    const labels = labelsOf(request.value('labels'))
    const known = metrics.get(keyOf({ name, labels }))
    const next = changed(known ?? { name, labels, value: 0, fails: false })
    if (typeof next === 'string') return goError(next, 400)
    if (!known && verb !== 'create') return goError(`metric ${keyOf({ name, labels })} not found`, 404)
    put(next.metric)
    return json({ ...next.answer, metric: name }, verb === 'create' ? 201 : 200)
  }
  const number = (text: string): number | undefined => (/^[+-]?\d+/.test(text) ? Number.parseInt(text, 10) : undefined)

  const handler = goRoutes({
    [`/apis/${group}`]: (request) => list(request, [...metrics.values()], context.clock.now()),
    [`/apis/${group}/`]: (request) => list(request, [...metrics.values()], context.clock.now()),
    '/healthz': () => goText('ok'),
    '/readyz': () => goText('ok'),
    '/fail/': (request) =>
      change('fail', request, (metric) => {
        const fail = request.value('fail')
        return fail === 'true' || fail === 'false'
          ? {
              metric: { ...metric, fails: fail === 'true' },
              answer: { status: 'success', labels: Object.fromEntries(metric.labels), failing: fail },
            }
          : 'fail param should be true or false'
      }),
    '/set/': (request) =>
      change('set', request, (metric) => {
        if (request.value('value') === '') return 'value param required'
        const value = number(request.value('value'))
        return value === undefined
          ? 'value param must be an integer'
          : { metric: { ...metric, value }, answer: { status: 'success', value } }
      }),
    '/create/': (request) =>
      change('create', request, (metric) => {
        if (request.value('value') === '') return 'value param required'
        const value = number(request.value('value'))
        const fails = request.value('fail') === 'true'
        return value === undefined
          ? 'value param must be an integer'
          : {
              metric: { ...metric, value, fails },
              answer: { status: 'created', labels: Object.fromEntries(metric.labels), value, failing: fails },
            }
      }),
  })
  const tls = selfSignedServer({
    subject: [{ type: 'CN', value: `localhost@${Math.floor(context.clock.now() / 1000)}` }],
    names: { dnsNames: ['localhost'], ipAddresses: ['127.0.0.1'] },
    random: context.stack.network.kernel.random.stream(`certificate of ${context.hostname}`),
    now: () => context.clock.now(),
  })
  return (await goListen(context, flags.values.port, handler, undefined, tls)) ? untilKilled(context) : 1
}

/** Serves API discovery, or the values of a metric that match the requested labels. */
function list(request: GoRequest, metrics: readonly Metric[], now: number): HttpResponse {
  const path = request.path.slice(`/apis/${group}`.length).replace(/^\//, '')
  if (path === '')
    return json({
      kind: 'APIGroup',
      apiVersion: 'v1',
      name: group,
      versions: [{ groupVersion, version }],
      preferredVersion: { groupVersion, version },
    })
  if (path.replace(/\/$/, '') === version)
    return json({
      kind: 'APIResourceList',
      apiVersion: 'v1',
      groupVersion,
      resources: [{ name: '*', namespaced: true, kind: 'ExternalMetricValueList', verbs: ['get'] }],
    })
  const [, scope, , name] = path.split('/')
  if (scope !== 'namespaces' || name === undefined) return goError('404 page not found', 404)
  const labels = labelsOf(request.value('labelSelector'))
  const chosen = metrics.filter(
    (metric) => metric.name === name && [...labels].every(([key, value]) => metric.labels.get(key) === value),
  )
  if (chosen.length === 0)
    return goError(
      `no metric name called ${name}${labels.size > 0 ? ` with labels map[${[...labels].map((pair) => pair.join(':')).join(' ')}]` : ''}`,
      404,
    )
  if (chosen.some(({ fails }) => fails)) return goError(`metric ${name} is configured to fail`, 500)
  const items = chosen.map((metric) => ({
    metricName: name,
    metricLabels: Object.fromEntries(metric.labels),
    timestamp: formatTime(now),
    value: String(metric.value),
  }))
  return json({ kind: 'ExternalMetricValueList', apiVersion: groupVersion, metadata: {}, items })
}

function labelsOf(text: string): Map<string, string> {
  return new Map(
    text.split(',').flatMap((pair) => (pair.includes('=') ? [pair.split('=', 2) as [string, string]] : [])),
  )
}

function keyOf({ name, labels }: Pick<Metric, 'name' | 'labels'>): string {
  return [name, ...[...labels].map((pair) => pair.join('=')).sort()].join(',')
}

function json(value: object, status = 200): HttpResponse {
  return textResponse(status, `${JSON.stringify(value)}\n`, 'application/json')
}

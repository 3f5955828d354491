import type { Pod, Service, ServicePort } from '../../../api/generated/types.ts'
import { awaitingClick, awaitingClickAdvice, readHostPort, withheldPort } from '../../clients/listening.ts'
import { renderTemplate } from '../../crictl/template.ts'
import { adminApi, type Api } from '../api.ts'
import type { Call, Command } from '../command.ts'
import { boxTable, exiting, formatOf } from './output.ts'

const header = ['NAMESPACE', 'NAME', 'TARGET PORT', 'URL']
const waitSeconds = 30
/** kube-proxy syncs its rules once a second. */
const proxySyncMs = 1_100

interface ServiceUrls {
  readonly Namespace: string
  readonly Name: string
  readonly URLs: readonly string[]
  readonly PortNames: readonly string[]
}

const collection = (namespace: string, plural: string): string =>
  `/api/v1/${namespace ? `namespaces/${encodeURIComponent(namespace)}/` : ''}${plural}`

const itemsOf = async <T>(api: Api, path: string): Promise<T[]> => (await api.get<{ items: T[] }>(path))?.items ?? []

/** The URLs of a Service's node ports, or with `clusterIp`, those of that address. */
function urlsOf({ flags, lab }: Call, { metadata, spec }: Service, clusterIp?: string): ServiceUrls {
  const template = flags.text('format') || 'http://{{.IP}}:{{.Port}}'
  const IP = clusterIp?.includes(':') ? `[${clusterIp}]` : (clusterIp ?? lab.nodes()[0]!.address)
  const ports = (spec?.ports ?? [])
    .map(({ name, port, nodePort }) => ({
      IP,
      Name: name ? `${name}/${port}` : `${port}`,
      Port: clusterIp ? port : nodePort,
    }))
    .filter(({ Port }) => Port)
  const urls = ports.map((port) => renderTemplate(template, port))
  return {
    Namespace: metadata.namespace!,
    Name: metadata.name,
    URLs: flags.has('https') && flags.bool('https') ? urls.map((url) => url.replace(/^http:/, 'https:')) : urls,
    PortNames: ports.map(({ Name }) => Name),
  }
}

const rowOf = ({ Namespace, Name, PortNames, URLs }: ServiceUrls): string[] => [
  Namespace,
  Name,
  PortNames.join('\n'),
  URLs.join('\n'),
]

/** Gives new pods time to get ready, so that the URL works at once. Returns false if none is running by then. */
async function awaitPods({ context, flags }: Call, api: Api, { metadata, spec }: Service): Promise<boolean> {
  const selector = Object.entries(spec?.selector ?? {})
    .map(([key, value]) => `${key}=${value}`)
    .join(',')
  if (!selector) return true
  const path = `${collection(metadata.namespace!, 'pods')}?labelSelector=${encodeURIComponent(selector)}`
  const deadline = context.clock.now() + 1_000 * (flags.changed('wait') ? flags.int('wait') : waitSeconds)
  for (;;) {
    const pods = await itemsOf<Pod>(api, path)
    const isReady = pods.some(({ status }) =>
      status?.conditions?.some((it) => it.type === 'Ready' && it.status === 'True'),
    )
    if (!isReady && context.clock.now() >= deadline) return pods.some(({ status }) => status?.phase === 'Running')
    await context.sleep(proxySyncMs)
    if (isReady) return true
  }
}

/** Says how the user's browser reaches a node port, which moves if its number is taken on the host. */
async function browserAdvice({ context, lab }: Call, { nodePort = 0, protocol = 'TCP' }: ServicePort): Promise<string> {
  const { findNodePort } = lab
  const find = async (): Promise<number> =>
    findNodePort ? readHostPort(context, findNodePort(protocol.toLowerCase(), nodePort)) : 0
  let port = await find()
  // The port opens once kube-proxy has a rule for it.
  if (port === 0 && findNodePort) port = await context.sleep(proxySyncMs).then(find)
  if (port === withheldPort) return 'It opens no browser.'
  if (port === awaitingClick) return `It opens no browser. ${awaitingClickAdvice}`
  if (port === 0) return 'It opens no browser, and the port is not open on this computer.'
  const moved = port === nodePort ? '' : ` Port ${nodePort} is already in use on this computer.`
  return `It opens no browser: in yours, use 127.0.0.1:${port}.${moved}`
}

async function show(call: Call): Promise<void> {
  const { args, flags, lab, print, sayOnce } = call
  if ((args.length === 0) !== flags.bool('all')) throw exiting('MK_USAGE', 'You must specify service name(s) or --all')
  const namespace = flags.text('namespace') || 'default'
  const api = adminApi(call)
  const all = await itemsOf<Service>(api, collection(namespace, 'services'))
  const services = all.filter(({ metadata }) => args.length === 0 || args.includes(metadata.name))
  if (services.length === 0) {
    const missing = args.length > 0 ? `Service '${args[0]}' was not found in` : 'No services were found in the'
    throw exiting(
      'SVC_NOT_FOUND',
      `${missing} '${namespace}' namespace.\nChoose another with -n, or see 'minikube service list'`,
    )
  }
  for (const service of services) {
    const { name } = service.metadata
    const { clusterIP, ports = [] } = service.spec ?? {}
    const nodePort = ports.find((port) => port.nodePort)
    const urls = urlsOf(call, service, nodePort || clusterIP === 'None' ? undefined : clusterIP)
    const isRunning = urls.URLs.length === 0 || (await awaitPods(call, api, service))
    if (nodePort)
      sayOnce(
        `minikube service gives ${name}'s node port on ${lab.nodes()[0]!.name}, for this terminal. ` +
          (await browserAdvice(call, nodePort)),
      )
    else if (urls.URLs.length > 0)
      sayOnce(
        `${name} has no node port, so minikube service gives its cluster IP. For a browser, use kubectl port-forward.`,
      )
    if (urls.URLs.length === 0) await call.context.stderr.write(`* service ${namespace}/${name} has no node port\n`)
    else await print(flags.bool('url') ? `${urls.URLs.join('\n')}\n` : boxTable(header, [rowOf(urls)]))
    if (!isRunning && nodePort)
      throw exiting('SVC_UNREACHABLE', `service not available: no running pod for service ${name} found`)
  }
}

async function list(call: Call): Promise<void> {
  const format = formatOf(call, 'output', ['table', 'json'])
  const services = await itemsOf<Service>(adminApi(call), collection(call.flags.text('namespace'), 'services'))
  const all = services
    .map((service) => urlsOf(call, service))
    .map((urls) => (urls.URLs.length > 0 ? urls : { ...urls, PortNames: ['No node port'] }))
  call.sayOnce(`minikube service list gives the node ports on ${call.lab.nodes()[0]!.name}, for this terminal.`)
  await call.print(format === 'json' ? JSON.stringify(all) : boxTable(header, all.map(rowOf)))
}

export const service: Command = {
  summary: "Print a Service's URLs",
  usage: 'SERVICE...',
  flags: { simulated: 'all format= https namespace,n= url wait=int', noEffect: 'interval=int' },
  subcommands: {
    list: {
      summary: 'List the URLs of all Services',
      flags: { simulated: 'format= namespace,n= output,o=' },
      run: list,
    },
  },
  run: show,
}

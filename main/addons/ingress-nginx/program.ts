import { ingressNginxManual } from '../../api/kinds/ingress-nginx-support.ts'
import { FlagError } from '../../api/machinery/flags/parse.ts'
import { formatLogLine } from '../../api/machinery/logs/format.ts'
import { ownCertificate } from '../../api/machinery/x509/self-signed-server.ts'
import { textResponse, type HttpHandler } from '../../kernel/http.ts'
import { hosted, inClusterClient } from '../../node/network/in-cluster.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import type { AddonNode } from '../shared/addon.ts'
import { HttpProxy } from '../shared/routing/http-proxy.ts'
import { ingressAdmission } from './admission.ts'
import { IngressController } from './controller.ts'
import { nginxDialect } from './dialect.ts'
import { readControllerFlags, type Flags } from './flags.ts'
import type { Report } from './inputs.ts'

const name = 'nginx-ingress-controller'

/** The controller's container: the proxy, the health check and the admission webhook. */
export function controllerProgram(node: AddonNode): Program {
  return async (context) => {
    let flags: Flags
    try {
      flags = readControllerFlags(context)
    } catch (error) {
      if (!(error instanceof FlagError)) throw error
      await context.stderr.write(`${error.message}\n`)
      return 2
    }
    node.setIdleUsage(context, [2, 90])
    start(node, context, flags)
    await context.untilSignal('TERM', 'INT')
    return 0
  }
}

function start(node: AddonNode, context: ProcessContext, flags: Flags): void {
  const { clock, random, hostname, env } = context
  const klog = (level: 'warning' | 'error', text: string): void =>
    void context.stderr.write(`${formatLogLine('klog', { time: clock.now(), level, text }, 1)}\n`)
  const report: Report = {
    warning: (text) => klog('warning', text),
    error: (text) => klog('error', text),
    note: ({ feature, instead }) => context.notSimulated(feature, instead, { manual: ingressNginxManual }),
  }
  for (const note of flags.notes) report.note(note)
  node.warnNotSimulated(
    context.scope,
    name,
    flags.notes.map((note) => note.name),
  )
  const host = hosted(context, name)
  const controller = new IngressController(host, inClusterClient(context, `${name}/v1.14.0`), {
    flags,
    namespace: env.get('POD_NAMESPACE') ?? 'default',
    pod: env.get('POD_NAME') ?? hostname,
    report,
    setTable: (table) => proxy.setTable(table),
  })
  const upstreams = controller.endpoints.resolve
  const dialect = nginxDialect({
    clock,
    random,
    upstreams,
    healthPath: flags.healthPath,
    settings: () => controller.settings,
    fakeCertificate: ownCertificate({
      subject: [
        { type: 'O', value: 'Acme Co' },
        { type: 'CN', value: 'Kubernetes Ingress Controller Fake Certificate' },
      ],
      names: { dnsNames: ['ingress.local'] },
      random: node.machine.kernel.random.stream(`fake certificate of ${hostname}`),
      now: () => clock.now(),
    }),
    write: (log, line) => void (log === 'access' ? context.stdout : context.stderr).write(line),
  })
  const proxy: HttpProxy = new HttpProxy(node.machine, context, dialect, upstreams)
  if (flags.webhook) {
    const certificate = context.files.readText(flags.webhookCertificate)
    const key = context.files.readText(flags.webhookKey)
    const admission = ingressAdmission((ingress) => controller.admissionProblem(ingress))
    context.serveHttp(Number(flags.webhook.split(':').at(-1)), admission, undefined, {
      certificateFor: () => ({ certificate, key }),
    })
  }
  const health: HttpHandler = (exchange) =>
    exchange.respond(
      exchange.request.path === flags.healthPath
        ? textResponse(controller.ready ? 200 : 500, controller.ready ? 'ok' : 'not synced')
        : textResponse(404, '404 page not found\n'),
    )
  context.serveHttp(flags.healthPort, health, flags.healthHost.replace('0.0.0.0', '') || '*')
  host.journal.info('Starting NGINX Ingress controller')
}

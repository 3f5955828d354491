/** The programs of cert-manager's images. Each uses the API as its pod's ServiceAccount. */
import type { FlagDeclaration } from '../../api/machinery/flags/flag.ts'
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import { runController, type ControllerDefinition } from '../../api/client/controller.ts'
import { eventRecorder } from '../../api/client/event-recorder.ts'
import { InformerSet } from '../../api/client/informer.ts'
import { leaderElection } from '../../api/client/leader-election.ts'
import { effectiveRateLimit } from '../../api/client/rate-limit.ts'
import { textResponse } from '../../kernel/http.ts'
import type { Process } from '../../kernel/machine.ts'
import { inClusterClient, tokenPath } from '../../node/network/in-cluster.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import type { AddonNode } from '../shared/addon.ts'
import { injectors } from './cainjector.ts'
import { certificatesController } from './certificates.ts'
import { cainjectorFlags, controllerFlags, readFlags, webhookFlags } from './flags.ts'
import { ingressShim } from './ingress-shim.ts'
import { issuersController } from './issuers.ts'
import { clusterIssuerKind, issuerKind } from './kinds.ts'
import { requestsController } from './requests.ts'
import { startupApiCheck } from './startup-check.ts'
import { admissionHandler, DynamicAuthority } from './webhook.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { missingMetrics } from '../shared/missing-metrics.ts'

type SetUp = (flags: FlagValues, context: ProcessContext, process: Process) => ControllerDefinition[]

const controller: SetUp = (flags, context) => {
  const namespace = flags.text('cluster-resource-namespace')
  context.serveHttp(9403, (exchange) => exchange.respond(textResponse(200, 'ok\n', 'text/plain')))
  return [
    issuersController(issuerKind, namespace),
    issuersController(clusterIssuerKind, namespace),
    certificatesController(flags.bool('enable-certificate-owner-ref')),
    requestsController(namespace),
    ingressShim({
      name: flags.text('default-issuer-name'),
      kind: flags.text('default-issuer-kind'),
      group: flags.text('default-issuer-group'),
    }),
  ]
}

const cainjector: SetUp = (_, { files }) => injectors(() => files.readText(tokenPath.replace(/token$/, 'ca.crt')))

const webhook: SetUp = (flags, context, process) => {
  const secretName = flags.text('dynamic-serving-ca-secret-name')
  if (!secretName)
    throw new NotSimulatedError('serving without --dynamic-serving-ca-secret-name', 'the webhook does not start', {
      manual: 'addons.md',
    })
  const dnsNames = flags.list('dynamic-serving-dns-names')
  const authority = new DynamicAuthority()
  context.serveHttp(flags.int('secure-port'), admissionHandler(context), undefined, {
    certificateFor: () => authority.servingCertificate(process, dnsNames),
  })
  context.serveHttp(flags.int('healthz-port'), (exchange) => {
    const isHealthy = authority.isReady || exchange.request.path.startsWith('/livez')
    exchange.respond(
      isHealthy ? textResponse(200, 'ok\n', 'text/plain') : textResponse(500, 'no serving certificate\n', 'text/plain'),
    )
  })
  return [authority.controller(flags.text('dynamic-serving-ca-secret-namespace'), secretName)]
}

/** With a `lease`, only the elected replica runs the controllers. */
function manager(
  node: AddonNode,
  name: string,
  declared: readonly FlagDeclaration[],
  setUp: SetUp,
  lease?: string,
): Program {
  return node.podProgram(name, (process, context) => {
    const { flags, notSimulated } = readFlags(declared, context)
    const limit =
      setUp === controller &&
      effectiveRateLimit({ qps: Number(flags.text('kube-api-qps')), burst: flags.int('kube-api-burst') })
    const client = inClusterClient(context, name, limit ? { limit, journal: process.journal } : undefined)
    const informers = new InformerSet(process, client)
    const controllers = setUp(flags, context, process).map((definition) =>
      runController(definition, {
        process,
        client,
        informers,
        events: eventRecorder(process, client, definition.name),
      }),
    )
    context.serveHttp(9402, missingMetrics(context, 'cert-manager'))
    const start = (): void => {
      informers.start()
      void informers.whenSynced().then(() => {
        if (process.scope.closed) return
        for (const each of controllers) each.start()
        process.journal.info('Started controllers')
      })
    }
    const namespace = flags.text('leader-election-namespace')
    const elects = flags.bool('leader-elect')
    for (const flag of notSimulated)
      context.notSimulated(`${name} ${flag}`, 'it has no effect', { manual: 'addons.md' })
    node.warnNotSimulated(context.scope, name, notSimulated)
    if (!lease || !elects) {
      start()
      return {}
    }
    let isStopping = false
    const election = leaderElection(process, client, {
      name: lease,
      namespace,
      identity: `${context.hostname}-external-${name}`,
      leaseDurationMs: 60_000,
      renewDeadlineMs: 40_000,
      retryPeriodMs: 15_000,
      onStarted: start,
      onStopped: () => {
        if (isStopping) return
        process.journal.error('leader election lost')
        node.machine.process(process.name)?.crash()
      },
    })
    return {
      stop: () => {
        isStopping = true
        return election.stop()
      },
    }
  })
}

export function certManagerProgram(node: AddonNode, image: string): Program {
  const name = `cert-manager-${image}`
  if (image === 'controller') return manager(node, name, controllerFlags, controller, name)
  if (image === 'cainjector') return manager(node, name, cainjectorFlags, cainjector, `${name}-leader-election`)
  return image === 'webhook' ? manager(node, name, webhookFlags, webhook) : startupApiCheck
}

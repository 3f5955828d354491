/**
 * An extension API server for a few kinds, like those built on k8s.io/apiserver to back an APIService. It reuses
 * kube-apiserver's components. It accepts requests only from the front proxy, which has already authenticated and
 * authorized them.
 */
import { HealthChecks } from '../../../api/client/health-checks.ts'
import type { CustomResourceDefinition } from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { selfSignedServer } from '../../../api/machinery/x509/self-signed-server.ts'
import { serveHttp, textResponse } from '../../../kernel/http.ts'
import type { Process, Program } from '../../../kernel/machine.ts'
import type { ServerCertificate } from '../../../kernel/tls.ts'
import type { EtcdClient } from '../../etcd/client.ts'
import { readCommandLine } from '../configuration/command-line.ts'
import { Admission } from '../admission/admission.ts'
import { conversionOf } from '../apiextensions/conversion.ts'
import { customKind } from '../apiextensions/custom-kind.ts'
import { Authenticator } from '../authn/authenticator.ts'
import { anonymous } from '../authn/user.ts'
import type { Authorizer } from '../authz/attributes.ts'
import { sendBookmarks } from '../storage/bookmarks.ts'
import { Discovery } from '../discovery/discovery.ts'
import { serveDiscovery } from '../discovery/serve.ts'
import { respondWith } from '../handlers/response.ts'
import type { ApiHandler } from '../handlers/request.ts'
import { respondText, serveHealth } from '../health/health.ts'
import { healthChecks } from '../health/checks.ts'
import { versionInfo } from '../health/version.ts'
import { OpenApi } from '../openapi/openapi.ts'
import { isHealthCheck, pipeline } from '../pipeline/pipeline.ts'
import { Leases } from '../registry/leases.ts'
import { Resources } from '../registry/resources.ts'
import { RequestLog } from '../pipeline/request-log.ts'
import { router } from '../pipeline/router.ts'
import { createLifecycle } from '../pipeline/lifecycle.ts'
import { Feed } from '../storage/feed.ts'
import { Storage } from '../storage/storage.ts'
import { StoredObjects } from '../storage/stored-objects.ts'

export interface ExtensionServerOptions {
  readonly etcd: EtcdClient
  /** The kinds to serve, expressed as CRDs. */
  readonly definitions: readonly CustomResourceDefinition[]
  /** Converts an object to another version. By default only `apiVersion` changes. */
  readonly convert?: (object: KubeObject, apiVersion: string) => KubeObject
  readonly port: number
  /** The serving certificate. Self-signed by default. */
  readonly serving?: ServerCertificate
}

export function extensionServer({
  etcd,
  definitions,
  convert,
  port,
  serving,
}: ExtensionServerOptions): (process: Process) => Program {
  return (process) => {
    const feed = new Feed(process, etcd)
    const storage = new Storage(process, etcd, feed)
    const resources = new Resources({
      process,
      storage,
      stored: new StoredObjects(false),
      admission: new Admission(),
      leases: new Leases(process, etcd),
      hooksFor: () => undefined,
    })
    for (const definition of definitions) {
      const plain = conversionOf(definition, { caller: () => undefined, uuid: () => process.random.uuid() })
      const conversion = convert
        ? { ...plain, fromStored: convert, toStored: (object: KubeObject) => convert(object, plain.storedApiVersion) }
        : plain
      for (const version of definition.spec.versions) resources.add(customKind(definition, version, conversion))
    }
    const log = new RequestLog(process)
    const running = createLifecycle(
      process,
      readCommandLine(['--enable-priority-and-fairness=false']),
      {},
      resources,
      log,
    )
    let isReady = false
    const proxiedUsersOnly: Authorizer = {
      authorize: ({ user, isResource }) => ({
        decision: isResource && user.name === anonymous.name ? 'no-opinion' : 'allow',
        reason: '',
      }),
    }
    const discovery = new Discovery(resources)
    const openApi = new OpenApi(resources, versionInfo.gitVersion)
    const checks = new HealthChecks(
      healthChecks({ process, resources, feed, etcd, isReady: () => isReady, isStopping: running.isStopping }),
    )
    const other: ApiHandler = (request) => {
      const health = serveHealth(checks, request)
      if (health) return health
      if (request.info.path === '/version')
        return respondWith(
          request,
          200,
          { encoding: request.exchange.byReference ? 'reference' : 'json', pretty: false },
          versionInfo,
        )
      if (serveDiscovery(request, discovery, `${process.stack.address}:${port}`)) return
      const outcome = openApi.serve(request)
      if (outcome === false) return respondText(request, 404, '404 page not found\n')
      return outcome
    }
    const handle = pipeline({
      process,
      authenticator: new Authenticator({ tokens: [], audiences: [] }),
      authorizer: proxiedUsersOnly,
      log,
      ...running,
      route: router(resources, new Map(), other),
    })
    // Its etcd may still be starting, so wait for it before serving.
    void feed.start().then(() => {
      isReady = true
      process.journal.infof(`Serving securely on [::]:${port}`)
    })
    sendBookmarks(process, resources)
    const tls = serving
      ? { protocols: ['h2', 'http/1.1'], certificateFor: () => serving }
      : selfSignedServer({
          subject: [{ type: 'CN', value: `localhost@${Math.floor(process.clock.now() / 1000)}` }],
          names: { dnsNames: ['localhost'] },
          random: process.kernel.random.stream(`certificate of ${process.id}`),
          now: () => process.clock.now(),
        })
    serveHttp(
      process.stack,
      port,
      (exchange) => {
        if (isReady || isHealthCheck(exchange.request.path)) handle(exchange)
        else exchange.respond(textResponse(503, 'the server is starting\n'))
      },
      { scope: process.scope, tls },
    )
    return { stop: () => running.drain(() => Promise.resolve()) }
  }
}

import type { Node } from '../../api/generated/types.ts'
import { kindsOf } from '../../api/kinds/registry.ts'
import type { Kind } from '../../api/kinds/kind.ts'
import type { BootstrapPolicy } from '../../api/kinds/rbac/bootstrap.ts'
import { statusOf } from '../../api/machinery/status-error.ts'
import { clientIdentity } from '../../api/machinery/x509/components.ts'
import { selfSignedServer } from '../../api/machinery/x509/self-signed-server.ts'
import { serveHttp } from '../../kernel/http.ts'
import { listenerText } from '../../kernel/network/bind.ts'
import type { ServerCertificate } from '../../kernel/tls.ts'
import type { HttpHandler } from '../../kernel/http.ts'
import type { Process, Program } from '../../kernel/machine.ts'
import type { EtcdClient } from '../etcd/client.ts'
import { AddressClaims } from './allocation/address-claims.ts'
import { AddressRanges } from './allocation/address-ranges.ts'
import { AllocationRepair } from './allocation/repair.ts'
import { ServiceAllocator } from './allocation/service-allocator.ts'
import { Aggregation } from './aggregation/aggregation.ts'
import { Admission } from './admission/admission.ts'
import { CustomResources, type CustomResourcesParts } from './apiextensions/custom-resources.ts'
import { admissionPlugins } from './admission/plugins.ts'
import { logConfiguration, logControllers, logStorageReady } from './bootstrap/startup-log.ts'
import { conversionCaller } from './outbound/conversion-caller.ts'
import { serviceLookupOf, webhookClientOf } from './outbound/webhook-client-of.ts'
import { makeAuthenticator } from './authn/authenticators.ts'
import { authorizers } from './authz/authorizers.ts'
import { keepApiServices } from './bootstrap/api-services.ts'
import { configurationOf } from './configuration/configuration.ts'
import type { Configuration } from './configuration/configuration.ts'
import type { CommandLine } from './configuration/command-line.ts'
import { failedServer } from './pipeline/failed-server.ts'
import { bootstrap } from './bootstrap/bootstrap.ts'
import { EndpointReconciler } from './bootstrap/endpoint-reconciler.ts'
import { keepFlowControl } from './bootstrap/flow-control.ts'
import { apiserverIdentity, keepIdentityLease } from './bootstrap/identity-lease.ts'
import { MasterLeases } from './bootstrap/master-leases.ts'
import { keepLegacyTokenTracking } from './bootstrap/legacy-token-tracking.ts'
import { OwnObjects } from './bootstrap/own-objects.ts'
import { sendBookmarks } from './storage/bookmarks.ts'
import { AccessMetrics } from './metrics/access.ts'
import { isHealthCheck, pipeline } from './pipeline/pipeline.ts'
import { namedHandlers } from './handlers/named.ts'
import { policyPlugins } from './policies/plugins.ts'
import { Leases } from './registry/leases.ts'
import { Resources } from './registry/resources.ts'
import { signingRequestHooks } from './registry/signing-request-hooks.ts'
import type { RequestVerifier } from './registry/signing-request-hooks.ts'
import type { ChangeListener } from './registry/store.ts'
import type { StoreHooks } from './registry/store-hooks.ts'
import { RequestLog } from './pipeline/request-log.ts'
import { router } from './pipeline/router.ts'
import { createLifecycle } from './pipeline/lifecycle.ts'
import type { LifecycleOptions } from './pipeline/lifecycle.ts'
import { KubeletAccess, type KubeletOptions } from './streams/kubelet-access.ts'
import { compactEarlierRuns, startCompactor } from './storage/compactor.ts'
import { Feed } from './storage/feed.ts'
import { Storage } from './storage/storage.ts'
import { StoredObjects } from './storage/stored-objects.ts'
import type { WatchCache } from './storage/watch-cache.ts'
import { exposeWatchCache } from './storage/watch-cache-view.ts'
import { migrateObjects, type ObjectMigration } from './migration/stored-entries.ts'
import { repairUids, type UidRepairListener } from './uid-repair/repair.ts'
import { webhookPlugins } from './webhooks/plugins.ts'
import { WebhookMetrics } from './webhooks/webhook-metrics.ts'
import type { Tokens } from './pki/tokens.ts'
import { reloadEncryption } from './configuration/encryption-file.ts'
import { Encryption } from './storage/encryption/encryption.ts'
import { runningRelease } from '../../api/machinery/kubernetes-version.ts'
import type { PresentedCertificate } from './authn/credentials.ts'
import { HostAccess, type PortPolicy } from './authn/host-access.ts'

export interface ApiServerOptions extends LifecycleOptions, KubeletOptions {
  readonly etcd: EtcdClient
  readonly tokens: Tokens
  /** Verifies the signatures of certificate requests. They are not verified without it. */
  readonly verifyRequest?: RequestVerifier
  /** This server's endpoint address in the `kubernetes` Service. */
  readonly advertisedAddress: string
  /** Verifies the tokens that the lab's own key signed. Default: `tokens`. */
  readonly labTokens?: Tokens
  readonly portPolicy?: PortPolicy
  /** The lab began as empty machines, so objects with kubeadm's names do not make it a kubeadm cluster. */
  readonly isHandBuilt?: boolean
  /** For the note on a custom resource whose operator is a placeholder. */
  readonly placeholderImageOf?: CustomResourcesParts['placeholderImageOf']
  /** The address to listen on. Default: all. */
  readonly address?: string
  /** Default 6443. */
  readonly port?: number
  /** Default 10.96.0.0/12. */
  readonly serviceCidrs?: readonly string[]
  /** Default 30000-32767. */
  readonly nodePorts?: { readonly first: number; readonly last: number }
  /** Default: the built-in kinds of the server's release. */
  readonly kinds?: readonly Kind[]
  /** The `iss` of service-account tokens. Default https://kubernetes.default.svc.cluster.local. */
  readonly issuer?: string
  /** RBAC objects in addition to the server's own, for tests that run without kubeadm. */
  readonly policies?: readonly BootstrapPolicy[]
  /** The client CA in PEM, which is published to extension API servers. */
  readonly clientAuthority?: string
  /** Whether --client-ca-file has neither the lab's CA nor kubeadm's. */
  readonly distrustsClusterCa?: boolean
  /** The common name of the proxy client certificate for extension API servers, or '' if there is none. */
  readonly proxyClientName?: string
  /** The serving certificate for simulated clients. Self-signed by default. */
  readonly serving?: ServerCertificate
  /** The cache of decoded etcd values, which the servers of one simulation may share. By default each has its own. */
  readonly stored?: StoredObjects
  readonly onChange?: ChangeListener
  /** If set, objects that share a UID get new ones before the server is ready. */
  readonly uidRepair?: UidRepairListener
  readonly migration?: ObjectMigration
  readonly compactsAtStart?: boolean
  /** Receives startup errors. Defaults to the journal. */
  readonly print?: (text: string) => void
  /** Freezes every object that the server returns. For tests and development. */
  readonly freeze?: boolean
}

/** The running server's interface to the composition root, apart from what it serves on the simulated network. */
export interface ApiServer extends Program {
  /** Serves a request from any source. The real HTTPS listener uses it. */
  readonly handler: HttpHandler
  /** Resolves when bootstrap has finished and requests are served. */
  readonly ready: Promise<void>
  /** The CRD controller. Its `conversionCaller` calls conversion webhooks. */
  readonly customResources: CustomResources | undefined
  /** A resource's watch cache, for reading without a request. Undefined until the server is ready. */
  readonly cacheOf?: (group: string, plural: string) => Pick<WatchCache, 'get' | 'scan'> | undefined
}

/**
 * kube-apiserver, serving HTTP on the process's network stack. Requests that arrive during bootstrap (namespaces, RBAC,
 * the `kubernetes` Service) wait for it to finish, whereas upstream fails them.
 */
export function kubeApiserver(options: ApiServerOptions): (process: Process) => ApiServer {
  return (process) => {
    let configuration: Configuration
    try {
      configuration = configurationOf(options.flags, options.files)
    } catch (error) {
      return failedServer(process, error as Error, options.print)
    }
    const { line } = configuration
    const issuer =
      line.text('service-account-issuer') ?? options.issuer ?? 'https://kubernetes.default.svc.cluster.local'
    const settings = {
      ...options,
      issuer,
      port: options.port ?? line.number('secure-port', 6443),
      serviceCidrs: options.serviceCidrs ?? ['10.96.0.0/12'],
      nodePorts: nodePortsOf(line) ?? options.nodePorts ?? { first: 30_000, last: 32_767 },
    }
    const { feed, storage, hooks, admission, leases, resources } = createRegistry(process, options, configuration)
    const own = new OwnObjects(process, resources)
    const customResources = resources.ofGroup('apiextensions.k8s.io', 'customresourcedefinitions')
      ? new CustomResources({ process, resources, own, placeholderImageOf: options.placeholderImageOf })
      : undefined
    const log = new RequestLog(process)
    const running = createLifecycle(process, line, options, resources, log)
    const accessMetrics = new AccessMetrics(apiserverIdentity(process.machine.name), () => process.clock.now())
    const readText = (path: string): string | undefined =>
      options.files?.exists(path) ? options.files.readText(path) : undefined
    reloadEncryption(process, configuration.encryption, readText, (rules) => resources.useEncryption(rules))
    const access = { process, resources, caller: running.caller, metrics: accessMetrics, readText }
    const authenticating = makeAuthenticator({
      ...access,
      distrustsClusterCa: options.distrustsClusterCa,
      own,
      tokens: options.tokens,
      issuer,
      settings: configuration.authentication,
    })
    const authorization = authorizers({ ...access, settings: configuration.authorization })
    const services = createServiceAllocator(process, storage, resources, own, settings)
    const repair = new AllocationRepair(process, services, resources.storeOf('', 'services').cache)
    hooks.set('/services', services)
    if (options.verifyRequest)
      hooks.set('certificates.k8s.io/certificatesigningrequests', signingRequestHooks(options.verifyRequest))
    let isReady = false
    const kubelets = new KubeletAccess(
      process,
      (name) => resources.storeOf('', 'nodes').store.cached('', name) as Node | undefined,
      options,
    )
    const aggregation = resources.ofGroup('apiregistration.k8s.io', 'apiservices')
      ? new Aggregation({
          process,
          resources,
          own,
          lookup: serviceLookupOf({ process, resources }),
          outbound: options.outbound,
          proxyClientName: options.proxyClientName,
        })
      : undefined
    const parts = {
      process,
      aggregation,
      kubelets,
      isReady: () => isReady,
      services,
      resources,
      feed,
      customResources,
      storage,
      own,
      admission,
      authenticator: authenticating,
      authorization,
      log,
      ...running,
      settings,
      hooks,
      webhookMetrics: new WebhookMetrics(),
      accessMetrics,
    }
    const webhooks = webhookClientOf(parts)
    if (customResources) customResources.conversionCaller = conversionCaller(webhooks)
    admission.use(admissionPlugins(parts, configuration.plugins))
    admission.use(policyPlugins(parts))
    admission.use(webhookPlugins(parts, webhooks))
    log.addSection('admission', () => admission.metrics.view())
    const named = namedHandlers(parts)
    const local = router(resources, named.resources, named.other)
    const handle = pipeline({
      process,
      authenticator: authenticating,
      hostAccess: new HostAccess({
        authenticator: authenticating,
        resources,
        readings: process.machine.kernel.readings,
        labTokens: options.labTokens ?? options.tokens,
        tokens: options.tokens,
        clientAuthority: options.clientAuthority ?? '',
        now: () => process.clock.now(),
        policy: options.portPolicy,
        isHandBuilt: options.isHandBuilt,
      }),
      authorizer: authorization.authorizer,
      refusalOf: authorization.refusalOf,
      log,
      ...running,
      route: aggregation?.inFrontOf(local) ?? local,
    })
    const endpoints = new EndpointReconciler(
      process,
      own,
      new MasterLeases(options.etcd, leases),
      settings.advertisedAddress,
      settings.port,
      services.firstAddress,
    )
    const waiting: (() => void)[] = []
    const handler: HttpHandler = (exchange) => {
      if (isReady || isHealthCheck(exchange.request.path)) handle(exchange)
      else {
        const cause = process.kernel.trace.current
        waiting.push(() => process.kernel.schedule(0, () => handle(exchange), cause))
      }
    }
    logConfiguration(parts, line)
    const ready = (async (): Promise<void> => {
      await feed.start()
      await customResources?.start()
      logStorageReady(parts, line)
      for (;;) {
        try {
          if (options.uidRepair) await repairUids(resources, storage, options.uidRepair)
          if (options.migration?.isPending) await migrateObjects(resources, storage, options.migration)
          await repair.begin()
          await bootstrap(parts, endpoints)
          break
        } catch (error) {
          process.journal.error('Unable to create bootstrap objects, retrying', {
            err: statusOf(error).message,
          })
          await process.clock.sleep(bootstrapRetryMs)
        }
      }
      isReady = true
      process.changed('health')
      logControllers(parts)
      process.journal.infof(`Serving securely on ${listenerText(settings.port, options.address)}`)
      for (const go of waiting.splice(0)) go()
      endpoints.start()
      repair.start()
      keepIdentityLease(process, own, resources, `${settings.advertisedAddress}:${settings.port}`)
      startCompactor(process, options.etcd)
      // After a failure, the regular rounds catch up.
      if (options.compactsAtStart) compactEarlierRuns(options.etcd).catch(() => {})
      keepFlowControl(process, own, resources)
      keepApiServices(process, own, resources)
      keepLegacyTokenTracking(process, own, resources)
      aggregation?.start()
    })()
    sendBookmarks(process, resources)
    exposeWatchCache(process, resources, feed)
    listen(process, options, settings.port, handler)
    return {
      handler,
      ready,
      customResources,
      cacheOf: (group, plural) => (isReady ? resources.ofGroup(group, plural)?.stored?.cache : undefined),
      async stop() {
        await running.drain(() => endpoints.stop())
      },
    }
  }
}

interface Registry {
  readonly feed: Feed
  readonly storage: Storage
  readonly hooks: Map<string, StoreHooks>
  readonly admission: Admission
  readonly leases: Leases
  readonly resources: Resources
}

/** The stores of the built-in kinds. Their hooks and admission plugins are added later. */
function createRegistry(process: Process, options: ApiServerOptions, configuration: Configuration): Registry {
  const feed = new Feed(process, options.etcd)
  const storage = new Storage(process, options.etcd, feed)
  const stored = options.stored ?? new StoredObjects(options.freeze ?? false)
  const hooks = new Map<string, StoreHooks>()
  const admission = new Admission(configuration.isOn)
  const leases = new Leases(process, options.etcd)
  const resources = new Resources(
    {
      process,
      storage,
      stored,
      admission,
      leases,
      allowsPrivileged: configuration.line.flag('allow-privileged', !options.flags),
      onChange: options.onChange,
      hooksFor: (kind) => hooks.get(`${kind.group}/${kind.plural}`),
    },
    new Encryption(stored, process.random.secure, configuration.encryption.rules),
  )
  const kinds = options.kinds ?? kindsOf(runningRelease(process))
  for (const kind of kinds)
    resources.add(
      kind,
      kind.storedAs
        ? kinds.find((each) => each.group === kind.storedAs!.group && each.kind === kind.storedAs!.kind)
        : kind,
    )
  return { feed, storage, hooks, admission, leases, resources }
}

function createServiceAllocator(
  process: Process,
  storage: Storage,
  resources: Resources,
  own: OwnObjects,
  settings: Required<Pick<ApiServerOptions, 'serviceCidrs' | 'nodePorts'>>,
): ServiceAllocator {
  const ipAddresses = resources.storeOf('networking.k8s.io', 'ipaddresses')
  const ranges = new AddressRanges(
    resources.storeOf('networking.k8s.io', 'servicecidrs').cache,
    ipAddresses.cache,
    process.random,
  )
  return new ServiceAllocator({
    process,
    storage,
    addresses: new AddressClaims(storage, own, ipAddresses.store),
    ranges,
    cidrs: settings.serviceCidrs,
    nodePorts: settings.nodePorts,
  })
}

/** Serves HTTPS on the simulated network. */
function listen(process: Process, options: ApiServerOptions, port: number, handler: HttpHandler): void {
  const { serving, clientAuthority = '' } = options
  const tls = serving
    ? { protocols: ['h2', 'http/1.1'], certificateFor: () => serving }
    : selfSignedServer({
        subject: [{ type: 'CN', value: 'kube-apiserver' }],
        names: { dnsNames: ['kubernetes'] },
        random: process.kernel.random.stream(`certificate of ${process.id}`),
        now: () => process.clock.now(),
      })
  serveHttp(process.stack, port, handler, {
    scope: process.scope,
    address: options.address,
    tls: {
      ...tls,
      identify: (chain) => identifyClient(process, chain, clientAuthority),
    },
  })
}

function identifyClient(
  { clock }: Process,
  chain: string | undefined,
  clientAuthority: string | undefined,
): PresentedCertificate | undefined {
  if (!clientAuthority) return undefined
  const identity = clientIdentity(chain, clientAuthority, clock.now())
  return identity && { ...identity, checkedByServer: true }
}

const bootstrapRetryMs = 500

/** Parses --service-node-port-range, such as `30000-32767`. */
function nodePortsOf(line: CommandLine): ApiServerOptions['nodePorts'] {
  const match = /^(\d+)-(\d+)$/.exec(line.text('service-node-port-range') ?? '')
  return match ? { first: Number(match[1]), last: Number(match[2]) } : undefined
}

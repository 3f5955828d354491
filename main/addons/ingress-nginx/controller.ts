import type { RouteTable } from '../../../preload/contract/topics/routing.ts'
import type { ApiClient, Informer } from '../../api/client/contract.ts'
import { eventRecorder } from '../../api/client/event-recorder.ts'
import { InformerSet } from '../../api/client/informer.ts'
import type { Ingress } from '../../api/generated/types.ts'
import { configMapKind } from '../../api/kinds/core/config/config-map.ts'
import { podKind } from '../../api/kinds/core/pod/pod.ts'
import { secretKind } from '../../api/kinds/core/config/secret.ts'
import { serviceKind } from '../../api/kinds/core/service/service.ts'
import { endpointSliceKind, serviceNameLabel } from '../../api/kinds/discovery/endpoint-slice.ts'
import { ingressClassKind } from '../../api/kinds/networking/ingress-class.ts'
import { ingressKind } from '../../api/kinds/networking/ingress.ts'
import { keyOf, type KubeObject } from '../../api/machinery/object.ts'
import { type DaemonHost, daemonDecided } from '../../node/network/daemon-host.ts'
import { ServiceEndpoints } from '../shared/routing/endpoints.ts'
import { admissionProblem } from './admission.ts'
import type { Flags } from './flags.ts'
import { classProblem, loadIngresses, type LoadedIngress } from './ingresses.ts'
import { silentReport, type Inputs, type Report } from './inputs.ts'
import { buildRouteTable } from './route-table.ts'
import { defaultSettings, readSettings, type Settings } from './settings.ts'
import { nodeAddresses, serviceAddresses, withAddresses } from './status.ts'
import { foreignIngress, ignoresIngress, servesIngress } from '../shared/ingress-decisions.ts'

/** How long changes are batched before the route table is rebuilt. */
const syncMs = 1_000
/** How often nginx's workers read the list of endpoints: BACKENDS_SYNC_INTERVAL. */
const backendsSyncMs = 1_000
const secretsWaitMs = 2_000

/** Unlike `splitKey`, it takes any text, because users write these keys. */
function nameParts(key: string): { namespace: string; name: string } {
  const [namespace = '', ...rest] = key.split('/')
  return { namespace, name: rest.join('/') }
}

export interface ControllerOptions {
  readonly flags: Flags
  /** The controller's own pod. */
  readonly namespace: string
  readonly pod: string
  readonly report: Report
  setTable(table: RouteTable): void
}

/** Watches the cluster, keeps the proxy's route table current, and writes the Ingresses' statuses. */
export class IngressController {
  readonly endpoints: ServiceEndpoints
  settings: Settings = defaultSettings
  ready = false
  readonly #host: DaemonHost
  readonly #client: ApiClient
  readonly #options: ControllerOptions
  readonly #ingresses
  readonly #classes
  readonly #services
  readonly #pods
  readonly #secrets
  readonly #configMaps
  readonly #events
  #loaded: readonly LoadedIngress[] = []
  /** The keys of the Services and Secrets that the table was built from. */
  #used = new Set<string>()
  /** What the last sync logged or recorded. The next one repeats none of it. */
  #reported = new Set<string>()
  #timer: { cancel(): void } | undefined

  constructor(host: DaemonHost, client: ApiClient, options: ControllerOptions) {
    const { flags } = options
    this.#host = host
    this.#client = client
    this.#options = options
    const informers = new InformerSet(host, client)
    const watched = flags.watchNamespace ? { namespace: flags.watchNamespace } : {}
    this.#ingresses = informers.of(ingressKind, watched)
    this.#classes = informers.of(ingressClassKind)
    this.#services = informers.of(serviceKind, watched)
    this.#pods = informers.of(podKind, { namespace: options.namespace })
    const { namespace, name } = nameParts(flags.configMap)
    this.#configMaps = name
      ? informers.of(configMapKind, { namespace, fieldSelector: `metadata.name=${name}` })
      : undefined
    this.endpoints = new ServiceEndpoints(informers, { clock: host.clock, intervalMs: backendsSyncMs }, watched)
    // A separate set, so that the controller also runs without permission to list Secrets.
    const optional = new InformerSet(host, client)
    this.#secrets = optional.of(secretKind, { ...watched, fieldSelector: 'type!=helm.sh/release.v1' })
    this.#events = eventRecorder(host, client, 'nginx-ingress-controller')
    this.#watch(this.#ingresses)
    this.#watch(this.#classes)
    this.#watch(this.#pods)
    if (this.#configMaps) this.#watch(this.#configMaps)
    this.#watch(this.#services, keyOf)
    this.#watch(this.#secrets, keyOf)
    this.#watch(
      informers.of(endpointSliceKind, watched),
      ({ metadata }) => `${metadata.namespace}/${metadata.labels?.[serviceNameLabel]}`,
    )
    optional.start()
    informers.start()
    const secretsListed = host.clock.within(secretsWaitMs, optional.whenSynced(), undefined)
    void Promise.all([informers.whenSynced(), secretsListed]).then(() => {
      this.#sync()
      this.ready = true
    })
  }

  /** The reason for which the webhook denies an Ingress. It reads the caches, which may be ahead of the table. */
  admissionProblem(ingress: Ingress): string | undefined {
    const { flags } = this.#options
    const isOwn = (each: Ingress): boolean => classProblem(each, this.#classes.list(), flags) === undefined
    if (!isOwn(ingress) || (flags.watchNamespace && ingress.metadata.namespace !== flags.watchNamespace))
      return undefined
    const inputs = this.#inputs(silentReport, new Set())
    return admissionProblem(
      ingress,
      loadIngresses(this.#ingresses.list().filter(isOwn), this.#loaded, inputs).loaded,
      inputs,
    )
  }

  /** With `usedKey`, only a change to an object that the table was built from starts a sync. */
  #watch<T extends KubeObject>(informer: Informer<T>, usedKey?: (object: T) => string): void {
    const changed = (object: T): void => {
      if (!this.ready || (usedKey && !this.#used.has(usedKey(object)))) return
      this.#timer ??= this.#host.clock.after(syncMs, () => {
        this.#timer = undefined
        this.#sync()
      })
    }
    informer.onChange({ added: changed, updated: changed, deleted: changed })
  }

  #inputs(report: Report, used: Set<string>): Inputs {
    const reader =
      <T extends KubeObject>(informer: Informer<T>) =>
      (key: string): T | undefined => {
        const { namespace, name } = nameParts(key)
        used.add(key)
        return informer.get(namespace, name)
      }
    return {
      flags: this.#options.flags,
      settings: readSettings(this.#configMaps?.list()[0]?.data ?? {}, report),
      now: this.#host.clock.now(),
      report,
      secret: reader(this.#secrets),
      service: reader(this.#services),
    }
  }

  #sync(): void {
    const { flags, report: log } = this.#options
    const { journal } = this.#host
    const [before, reported] = [this.#reported, (this.#reported = new Set())]
    const isNew = (key: string): boolean => !reported.has(key) && reported.add(key) && !before.has(key)
    const report: Report = {
      warning: (text) => void (isNew(text) && log.warning(text)),
      error: (text) => void (isNew(text) && log.error(text)),
      note: (note) => void (isNew(note.feature) && log.note(note)),
    }
    const inputs = this.#inputs(report, (this.#used = new Set()))
    const problems = new Map(
      this.#ingresses.list().map((each) => [each, classProblem(each, this.#classes.list(), flags)]),
    )
    const own = [...problems.keys()].filter((each) => problems.get(each) === undefined)
    const { loaded, omitted } = loadIngresses(own, this.#loaded, inputs)
    for (const [ingress, error] of problems) {
      if (error === undefined) continue
      omitted.push(foreignIngress(ingress))
      if (isNew(`ignored ${ingress.metadata.uid} ${error}`)) daemonDecided(this.#host, ignoresIngress(ingress))
      if (isNew(`${ingress.metadata.uid} ${error}`))
        journal.info('Ignoring ingress because of error while validating ingress class', {
          ingress: keyOf(ingress),
          error,
        })
    }
    const { table, upstreams } = buildRouteTable(loaded, omitted, inputs)
    this.#loaded = loaded
    this.settings = inputs.settings
    this.#options.setTable(table)
    for (const { service } of upstreams) {
      const found = this.endpoints.current(service)
      if (found?.endpoints.length === 0 && !found.externalName)
        report.warning(`Service "${service.namespace}/${service.name}" does not have any active Endpoint.`)
    }
    if (isNew(JSON.stringify([table.listeners, inputs.settings]))) journal.info('Backend successfully reloaded')
    for (const ingress of own) {
      const { uid, generation, annotations } = ingress.metadata
      if (flags.syncEvents && isNew(JSON.stringify([uid, generation, annotations])))
        this.#events.event(ingress, 'Normal', 'Sync', 'Scheduled for sync')
    }
    for (const {
      object,
      annotations: { denied },
      refusal,
    } of loaded) {
      if (refusal && isNew(`${object.metadata.uid} ${refusal.reason}`))
        this.#events.event(object, 'Warning', 'NotSimulated', `orrery: ${refusal.reason}: requests get 503`)
      if (refusal || denied === undefined || !isNew(`${object.metadata.uid} ${denied}`)) continue
      journal.error('error reading Ingress annotation', { err: denied, ingress: keyOf(object) })
      this.#events.event(object, 'Warning', 'AnnotationParsingFailed', `Error parsing annotations: ${denied}`)
    }
    for (const { object, refusal, annotations } of loaded)
      if (
        !refusal &&
        annotations.denied === undefined &&
        isNew(`served ${object.metadata.uid} ${object.metadata.generation}`)
      )
        daemonDecided(this.#host, servesIngress(object, 'nginx'))
    const served = new Set(loaded.map(({ object }) => object.metadata.uid))
    if (flags.updateStatus)
      this.#publish(
        own.filter(({ metadata }) => served.has(metadata.uid)),
        inputs,
      )
  }

  #publish(ingresses: readonly Ingress[], inputs: Inputs): void {
    const { flags, namespace, pod } = this.#options
    const addresses = flags.statusAddress
      ? flags.statusAddress.split(',')
      : flags.publishService
        ? serviceAddresses(inputs.service(flags.publishService))
        : nodeAddresses(this.#pods.get(namespace, pod), this.#pods.list())
    for (const changed of ingresses.flatMap((each) => withAddresses(each, addresses) ?? []))
      this.#client
        .update(ingressKind, changed, { subresource: 'status' })
        .catch((error: unknown) => this.#host.journal.warning('error updating ingress rule', { err: error }))
  }
}

import type { Informer } from '../../api/client/contract.ts'
import type { InformerSet } from '../../api/client/informer.ts'
import type { LabelSelector, Service } from '../../api/generated/types.ts'
import type { CommandLine } from '../../api/machinery/command-line.ts'
import { matchesSelector, selectorOf, type Labels } from '../../api/machinery/labels.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import type { DaemonHost, HttpContainer } from '../../node/network/daemon-host.ts'
import type { Usage } from '../shared/flags.ts'
import { missingMetrics } from '../shared/missing-metrics.ts'

const namespacePath = '/var/run/secrets/kubernetes.io/serviceaccount/namespace'
/** Since v0.16; earlier manifests probe the metrics port. */
const healthPort = 17_472
const syncDelayMs = 200

export const usage: Usage = {
  program: 'MetalLB',
  syntax: 'go',
  simulated: { int: 'port', text: 'lb-class namespace webhook-mode' },
  noEffect: 'log-level tls-min-version',
}

export function namespaceOf(context: HttpContainer, flags: CommandLine): string {
  return flags.text('namespace') ?? context.env.get('METALLB_NAMESPACE') ?? context.files.readText(namespacePath)
}

export function matchesAny(selectors: readonly LabelSelector[], labels: Labels | undefined): boolean {
  return selectors.some((selector) => matchesSelector(selectorOf(selector), labels))
}

/** The LoadBalancer Services of this installation's class. */
export function balancedServices(flags: CommandLine, services: Informer<Service>): Service[] {
  const own = flags.text('lb-class') ?? ''
  return services.list().filter(({ spec }) => spec?.type === 'LoadBalancer' && (spec.loadBalancerClass ?? '') === own)
}

export function serveHealth(context: HttpContainer, flags: CommandLine): void {
  for (const port of new Set([flags.number('port', 7472), healthPort]))
    context.serveHttp(port, missingMetrics(context, 'MetalLB'))
}

/** Runs `sync` after every change that the informers see, one at a time, and again after a failure. */
export function syncOnChange(
  host: DaemonHost,
  informers: InformerSet,
  watched: readonly Pick<Informer<KubeObject>, 'onChange'>[],
  sync: () => Promise<void> | void,
): void {
  let dirty = false
  let running = false
  const changed = async (): Promise<void> => {
    dirty = true
    if (running) return
    running = true
    await informers.whenSynced()
    for (let failures = 0; dirty;) {
      await host.clock.sleep(syncDelayMs * 2 ** Math.min(failures, 6))
      dirty = false
      try {
        await sync()
        failures = 0
      } catch (err) {
        host.journal.error('Reconcile failed', { err })
        dirty = true
        failures++
      }
    }
    running = false
  }
  const handler = (): void => void changed()
  for (const informer of watched) informer.onChange({ added: handler, updated: handler, deleted: handler })
  informers.start()
}

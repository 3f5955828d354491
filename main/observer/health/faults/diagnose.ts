import { isOnHost, isPlaced, runningProcess, type Instance, type PlacedInstance } from '../facts/instances.ts'
import { flagsOf, valueOf } from '../facts/settings.ts'
import { dnsFault, workloadFault } from './addons.ts'
import { apiServerOutage, bindingFault, clientFault, credentialFault } from './connection.ts'
import { apiTlsFault, disabledControllersFault, etcdFault, providerFault, storageFault } from './control-plane.ts'
import { code, faultOf, type Context, type Verdict } from './fault.ts'
import { linkFault } from './links.ts'
import {
  criFault,
  isStandalone,
  kubeletFault,
  podNetworkFault,
  powerFault,
  registrationFault,
  sandboxFault,
  unitFault,
} from './node.ts'
import { containerFault, probeFault } from './pod.ts'
import { kubeconfigOf } from '../facts/identity.ts'
import { frozenFault } from './stopped.ts'

/** Checks in an administrator's order: the machine, the process, what it depends on, then its own work. */
export function diagnose(context: Context, instance: Instance): Verdict {
  if (!isPlaced(instance)) return workloadFault(context, instance)
  return powerFault(instance.node) ?? frozenFault(instance) ?? diagnoseOnNode(context, instance)
}

function diagnoseOnNode(context: Context, instance: PlacedInstance): Verdict {
  const onPath = (): Verdict => (context.cluster.isByHand ? linkFault(context, instance) : undefined)
  const asClient = (): Verdict => {
    if (isStandalone(instance)) return undefined
    const outage = apiServerOutage(context, instance)
    return outage ? faultOf(outage) : (onPath() ?? clientFault(context, instance))
  }
  const runs = (dependency: () => Verdict): Verdict =>
    (isOnHost(instance) ? hostFault : containerFault)(context, instance, dependency) ?? dependency()
  const storage = (): Verdict => {
    const verdict = storageFault(context, instance)
    return faultOf(verdict) ?? onPath() ?? verdict
  }
  const probes = (): Verdict => probeFault(context, instance)
  switch (instance.component) {
    case 'runtime':
      return criFault(context, instance.node) ?? podNetworkFault(context, instance)
    case 'kubelet':
      return (
        explainBootstrap(context, instance, kubeletFault(context, instance)) ??
        asClient() ??
        registrationFault(context, instance) ??
        sandboxFault(context, instance)
      )
    case 'etcd':
      return runs(() => undefined) ?? etcdFault(context, instance) ?? probes()
    case 'api-server':
      return runs(storage) ?? apiTlsFault(context, instance) ?? probes()
    case 'scheduler':
      return runs(asClient) ?? bindingFault(context, instance) ?? probes()
    case 'controllers':
      return runs(asClient) ?? probes() ?? disabledControllersFault(instance)
    case 'cloud':
      return runs(asClient) ?? providerFault(context, instance) ?? probes()
    case 'kube-proxy':
      return instance.pod?.spec?.nodeName || isOnHost(instance) || runningProcess(instance)
        ? runs(asClient)
        : workloadFault(context, instance)
    case 'dns':
      return runs(asClient) ?? dnsFault(context, instance) ?? probes()
  }
}

/** A program that gives up on its server exits with a timeout, which the failing path explains better. */
function hostFault(context: Context, instance: PlacedInstance, dependencyFault: () => Verdict): Verdict {
  const own = unitFault(context, instance)
  const cause =
    /exits: .*(deadline|timed out|leaderelection)/i.test(faultOf(own)?.cause ?? '') && faultOf(dependencyFault())
  return cause ? { ...cause, state: 'down', extent: undefined } : own
}

/** A kubelet without usable credentials exits on the bootstrap kubeconfig, which is not the file to repair. */
function explainBootstrap(context: Context, instance: PlacedInstance, verdict: Verdict): Verdict {
  const fault = faultOf(verdict)
  if (!fault?.cause.includes('unable to load bootstrap kubeconfig')) return verdict
  const certificate = credentialFault(context, instance)
  if (certificate) return { ...fault, cause: certificate.cause, next: certificate.next }
  const path = code(valueOf(flagsOf(instance), '--kubeconfig') ?? '')
  const problem = kubeconfigOf(context.cluster, instance)
    ? 'has no usable certificate and key'
    : 'is missing or invalid'
  return {
    ...fault,
    cause: `The kubeconfig ${path} on ${instance.name} ${problem}, and the kubelet cannot bootstrap a new one.`,
  }
}

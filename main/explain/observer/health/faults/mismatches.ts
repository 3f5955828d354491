/** Settings that a component accepts, but that disagree with the rest of the cluster. */
import type { Service } from '../../../../api/generated/types.ts'
import { serviceKind } from '../../../../api/kinds/core/service/service.ts'
import type { Setting } from '../../../../api/machinery/settings/settings.ts'
import type { RunningProcess } from '../../../../kernel/machine.ts'
import { systemNamespace } from '../facts/cluster.ts'
import { onNode } from '../facts/commands.ts'
import { fileFields, isField } from '../facts/file-fields.ts'
import { findFile } from '../facts/files.ts'
import { runningProcess, type PlacedInstance } from '../facts/instances.ts'
import { corefilePlugins, flagsOf, mountedFile, settingsOf, valueOf } from '../facts/settings.ts'
import { isNodeFile, sourcesOf } from '../facts/sources.ts'
import { blameLostFlag, blameOn } from './exit-causes.ts'
import { checkFlags, code, degraded, step, type HealthContext, type Fault } from './fault.ts'
import { findPlaces, findSetting, flagPlace, nearestPath, suggestion, titleOf, type Blame } from './places.ts'
import { configMapKind } from '../../../../api/kinds/core/config/config-map.ts'
import { nearestName } from '../../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'

const etcdFolder = '/var/lib/etcd'

/** A process reads its files once, and a large lab has thousands. */
const loaded = new WeakMap<RunningProcess, readonly Setting[]>()

function loadedSettings(process: RunningProcess, read: () => readonly Setting[]): readonly Setting[] {
  const settings = loaded.get(process) ?? read()
  loaded.set(process, settings)
  return settings
}

function faultOn(instance: PlacedInstance, blame: Blame | undefined): Fault | undefined {
  if (!blame) return undefined
  const { headline, suspects, wanted } = blame
  const target = suspects[0]?.target
  const next =
    target && isNodeFile(target)
      ? step('Read the file', onNode(instance.node, 'cat', target.path))
      : checkFlags(instance, '')
  const since = runningProcess(instance)?.startedAt ?? 0
  return {
    ...degraded('wrong-setting', since, headline, next, 'partly working'),
    extent: 'partial',
    isError: true,
    suspects,
    wanted,
  }
}

function blameKubeletField(
  context: HealthContext,
  instance: PlacedInstance,
  names: [flag: string, field: string],
  why: Prose,
  wanted: string,
): Blame | undefined {
  const source = sourcesOf(context.cluster, instance).find(({ role }) => role === 'config')
  if (!source) return blameLostFlag(context, instance, '--config')
  const unset = {
    headline: prose`${titleOf(source)} has no ${code(names[1])}${why}`,
    suspects: [{ target: source.target, field: names[1] }],
    wanted,
  }
  return blameOn(findSetting(context, instance, ...names), why, wanted) ?? unset
}

/** Checks the settings that the kubelet writes into its pods' resolv.conf. */
export function podDnsFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const { cluster, instances } = context
  const process = runningProcess(instance)
  const address = cluster.objects.get<Service>(serviceKind, systemNamespace, 'kube-dns')?.spec?.clusterIP
  if (!process || !address || cluster.isByHand) return undefined
  const settings = loadedSettings(process, () => settingsOf(cluster, instance))
  const value = (flag: string, field: string): string | undefined => valueOf(settings, flag) ?? valueOf(settings, field)
  const servers = value('--cluster-dns', 'clusterDNS')?.split(',') ?? []
  const mayServe = (server: string): boolean =>
    cluster.network.stackAt(server)?.listenerOn({ address: server, port: 53 }, 'udp') !== undefined ||
    cluster.objects
      .list<Service>(serviceKind)
      .some(({ spec }) => spec?.clusterIP === server && spec.ports?.some(({ port }) => port === 53))
  if (!servers.includes(address) && !servers.some(mayServe)) {
    const why = prose`, but the cluster’s DNS Service, ${code('kube-dns')}, is at ${code(address)}. So new pods on this node cannot look up Services.`
    return faultOn(instance, blameKubeletField(context, instance, ['--cluster-dns', 'clusterDNS'], why, address))
  }
  const domain = value('--cluster-domain', 'clusterDomain')?.replace(/\.$/, '') ?? ''
  const isServed = (): boolean =>
    instances.dns.some((dns) =>
      corefilePlugins(cluster, dns).some(
        (plugin) => plugin.name === 'kubernetes' && plugin.value.split(' ').includes(domain),
      ),
    )
  if (domain !== cluster.clusterDomain && !isServed()) {
    const why = prose`, but Services are in the domain ${code(cluster.clusterDomain)}. So new pods on this node cannot look them up by a short name.`
    return faultOn(
      instance,
      blameKubeletField(context, instance, ['--cluster-domain', 'clusterDomain'], why, cluster.clusterDomain),
    )
  }
  const path = value('--resolv-conf', 'resolvConf')
  if (!path?.startsWith('/') || findFile(instance.node, path)) return undefined
  const why = prose`, but that file does not exist, so no pod can start on this node.${suggestion(nearestPath(instance.node, path))}`
  return faultOn(instance, blameOn(findSetting(context, instance, '--resolv-conf', 'resolvConf'), why))
}

/** Checks the address that the API server gives to the Service `kubernetes`. */
export function advertisedAddressFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const address = valueOf(flagsOf(instance), '--advertise-address')
  if (!address || address === '0.0.0.0' || context.cluster.network.stackAt(address)) return undefined
  const own = instance.node.spec.address
  const why = prose`, but the node’s address is ${code(own)}. So pods cannot reach the API server.`
  return faultOn(instance, blameOn(findSetting(context, instance, '--advertise-address'), why, own))
}

/** Detects an etcd whose data directory is not the one that has the cluster's data. */
export function dataFolderFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const { cluster } = context
  const path = valueOf(flagsOf(instance), '--data-dir')
  const { hostPath } = mountedFile(cluster, instance, path ?? '')
  if (cluster.isBare || !instance.manifest || hostPath === etcdFolder) return undefined
  // A restored snapshot is in another folder too, but has the cluster's objects.
  if (cluster.objects.get(configMapKind, systemNamespace, 'kubeadm-config')) return undefined
  // Without a serving API server, no object is known at all.
  if (!cluster.objects.get(serviceKind, 'default', 'kubernetes')) return undefined
  const [volume] = findPlaces(context, instance, (field) => isField(field, 'hostPath.path') && field.value === hostPath)
  const [mount] = findPlaces(
    context,
    instance,
    (field) =>
      isField(field, 'mountPath') && field.value !== path && nearestName(etcdFolder, [field.value]) !== undefined,
  )
  const place = path === etcdFolder ? (volume ?? mount) : flagPlace(context, instance, '--data-dir')
  const why = prose`, so etcd started without the cluster’s data, which is in ${code(etcdFolder)}.`
  const fault = faultOn(instance, blameOn(place, why))
  // Clients that have seen the empty cluster keep caches of it.
  return fault && { ...fault, needsMore: true }
}

/** Detects a folder of CNI plugins that does not exist. */
export function pluginFolderFault(context: HealthContext, instance: PlacedInstance): Fault | undefined {
  const process = runningProcess(instance)
  if (!process || context.cluster.isBare) return undefined
  const isFolder = (field: Setting): boolean => isField(field, 'cni.bin_dir') || isField(field, 'cni.bin_dirs')
  const [setting] = loadedSettings(process, () =>
    sourcesOf(context.cluster, instance).flatMap(({ text = '' }) => fileFields(text).filter(isFolder)),
  )
  const folders = setting?.value.match(/\/[^'",\]]*/g) ?? []
  if (!setting || !folders[0] || folders.some((path) => findFile(instance.node, path))) return undefined
  const why = prose`, but that folder does not exist, so no pod on this node gets a network.${suggestion(nearestPath(instance.node, folders[0]))}`
  return faultOn(instance, blameOn(findSetting(context, instance, setting.name), why))
}

/** Determines the enabled admission plugins from the flags. */
import { quote } from '../../../api/machinery/go-text.ts'
import type { CommandLine } from './command-line.ts'
import { because } from '../../../kernel/failure-cause.ts'

const onByDefault =
  `NamespaceLifecycle LimitRanger ServiceAccount DefaultStorageClass PersistentVolumeClaimResize DefaultTolerationSeconds MutatingAdmissionPolicy MutatingAdmissionWebhook
  ValidatingAdmissionPolicy ValidatingAdmissionWebhook ResourceQuota StorageObjectInUseProtection PodGroupProtection Priority TaintNodesByCondition RuntimeClass CertificateApproval CertificateSigning
  ClusterTrustBundleAttest CertificateSubjectRestriction DefaultIngressClass PodSecurity PodTopologyLabels PodGroupWorkloadExists NodeDeclaredFeatureValidator JobValidation PodResizeValidator`.split(
    /\s+/,
  )
const offByDefault =
  `AlwaysAdmit AlwaysDeny AlwaysPullImages DenyServiceExternalIPs EventRateLimit ExtendedResourceToleration ImagePolicyWebhook LimitPodHardAntiAffinityTopology
  NamespaceAutoProvision NamespaceExists NodeRestriction OwnerReferencesPermissionEnforcement PodNodeSelector PodTolerationRestriction`.split(
    /\s+/,
  )

/** The default plugins, plus the one that kubeadm enables. */
const asKubeadm: ReadonlySet<string> = new Set([...onByDefault, 'NodeRestriction'])
/** Upstream runs these checks in its registries, not as plugins, so they cannot be disabled. */
const always = new Set(['RBACEscalationCheck', 'PolicyReferenceCheck', 'DeviceAdminAccessCheck', 'ClaimStatusCheck'])

/**
 * Returns a predicate for whether a plugin is enabled, using kubeadm's set if there are no flags. Throws an Error with
 * upstream's message for invalid flags.
 */
export function pluginSwitch(line: CommandLine | undefined): (plugin: string) => boolean {
  const enabled = line ? enabledPlugins(line) : asKubeadm
  return (plugin) => enabled.has(plugin) || always.has(plugin)
}

/** The help text of --enable-admission-plugins. */
export function admissionHelp(): string {
  return `More admission plugins to run. On by default: ${onByDefault.join(', ')}. Off by default: ${offByDefault.join(', ')}.`
}

function enabledPlugins(line: CommandLine): ReadonlySet<string> {
  const enabled = line.list('enable-admission-plugins') ?? []
  const disabled = line.list('disable-admission-plugins') ?? []
  const problems: string[] = []
  const isKnown = (name: string): boolean => [...onByDefault, ...offByDefault].includes(name)
  for (const name of enabled)
    if (!isKnown(name)) problems.push(`enable-admission-plugins plugin ${quote(name)} is unknown`)
  for (const name of disabled)
    if (!isKnown(name)) problems.push(`disable-admission-plugins plugin ${quote(name)} is unknown`)
  const both = enabled.filter((name) => disabled.includes(name)).sort()
  if (both.length > 0)
    problems.push(`[${both.join(' ')}] in enable-admission-plugins and disable-admission-plugins overlapped`)
  if (problems.length > 0) {
    const setting = enabled.every(isKnown) ? '--disable-admission-plugins' : '--enable-admission-plugins'
    const error = new Error(problems.length === 1 ? problems[0] : `[${problems.join(', ')}]`)
    throw because(error, { reason: 'invalid-setting', setting, known: [...onByDefault, ...offByDefault] })
  }
  return new Set([...onByDefault.filter((name) => !disabled.includes(name)), ...enabled])
}

import { compareVersions, parseVersion } from '../../../api/machinery/releases.ts'

export interface UpgradeVersions {
  readonly target: string
  readonly cluster: string
  readonly kubeadm: string
}

export interface PolicyErrors {
  readonly mandatory: string[]
  /** `--force` overrides these. */
  readonly skippable: string[]
}

/** kubeadm's version policy for `upgrade apply`. No simulated release is old enough to break its rule for kubelets. */
export function versionPolicyErrors({ target, cluster, kubeadm }: UpgradeVersions): PolicyErrors {
  const minorOf = (version: string): number => parseVersion(version)?.minor ?? 0
  const [minor, ownMinor] = [minorOf(target), minorOf(kubeadm)]
  const subject = `Specified version to upgrade to "${target}"`
  const errors: PolicyErrors = { mandatory: [], skippable: [] }
  if (minor > minorOf(cluster) + 1)
    errors.mandatory.push(`${subject} is too high; kubeadm can upgrade only 1 minor version at a time`)
  if (minor > ownMinor)
    errors.mandatory.push(
      `${subject} is at least one minor release higher than the kubeadm minor release (${minor} > ${ownMinor}). Such an upgrade is not supported`,
    )
  else if (compareVersions(target, kubeadm) > 0)
    errors.skippable.push(
      `${subject} is higher than the kubeadm version "${kubeadm}". Upgrade kubeadm first using the tool you used to install kubeadm`,
    )
  if (minor < ownMinor)
    errors.skippable.push(`Kubeadm version ${kubeadm} can only be used to upgrade to Kubernetes version 1.${ownMinor}`)
  return errors
}

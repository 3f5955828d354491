/** How kubeadm resolves and checks the Kubernetes version that it is to deploy. */
import { kubeadmReleases } from '../../api/machinery/kubeadm-releases.ts'
import {
  compareVersions,
  isRelease,
  minorSkew,
  parseVersion,
  patchVersions,
  releases,
} from '../../api/machinery/releases.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import type { Run } from './run.ts'

export const registry = 'registry.k8s.io'
export const isFullVersion = (text: string): boolean => /^v?\d{1,9}\.\d{1,9}\.\d{1,9}(?:[-+][\w.+-]+)?$/.test(text)

export const versionNotSimulated = (text: string): NotSimulatedError =>
  new NotSimulatedError(
    `Kubernetes ${text}`,
    `choose from ${releases.map((release) => `v${release}.0${patchVersions(release).length > 1 ? ` to ${patchVersions(release)[0]}` : ''}`).join(', ')}`,
    { manual: 'administration.md#upgrade-a-cluster' },
  )

/** Resolves a version or a label such as `stable-1.36`, as kubeadm does with dl.k8s.io. */
export async function resolveVersion(run: Run, text: string): Promise<string> {
  if (isFullVersion(text)) return `v${text.replace(/^v/, '')}`
  if (!/^(?:(?:ci|release)\/.+|(?:latest|stable)(?:-[1-9](?:\.\d{1,2})?)?)$/.test(text))
    throw new Error(
      `version ${JSON.stringify(text)} doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`,
    )
  const release = /^stable(-1)?$/.test(text) ? releases.at(-1)! : text.replace('stable-', '')
  if (!isRelease(release)) throw versionNotSimulated(text)
  const latest = patchVersions(release)[0]!
  if (minorSkew(latest, run.version) <= 0) return latest
  await run.info(`remote version is much newer: ${latest}; falling back to: stable-${run.release}`)
  return patchVersions(run.release)[0]!
}

/** kubeadm deploys its own minor release and the one before. This is what stops an upgrade that skips one. */
export function checkDeployable(run: Run, version: string): void {
  const minimum = `1.${parseVersion(run.version)!.minor - 1}.0`
  if (compareVersions(version, minimum) < 0)
    throw new Error(
      `this version of kubeadm only supports deploying clusters with the control plane version >= ${minimum}. Current version: ${version}`,
    )
}

/** The images of a control-plane node, in the order of `kubeadm config images list`. */
export function controlPlaneImages(run: Run, version: string, from: string = registry): string[] {
  const { coreDns, pause, etcd } = kubeadmReleases[run.release]
  return [
    ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'].map(
      (name) => `${from}/${name}:${version}`,
    ),
    `${from === registry ? `${registry}/coredns` : from}/coredns:${coreDns}`,
    `${from}/pause:${pause}`,
    `${from}/etcd:${etcd}`,
  ]
}

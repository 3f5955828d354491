import { kubeadmReleases } from '../../api/machinery/kubeadm-releases.ts'
import { kubernetesVersion } from '../../api/machinery/kubernetes-version.ts'
import { nearestRelease } from '../../api/machinery/releases.ts'
import type { CatalogueData } from '../../node/runtime/images/catalogue.ts'

/** Makes nodes start with kubeadm's images for `version`, in place of those for the default version. */
export function withPreloadedVersion(data: CatalogueData, version: string): CatalogueData {
  if (version === kubernetesVersion) return data
  const [from, to] = [kubeadmReleases[nearestRelease(kubernetesVersion)], kubeadmReleases[nearestRelease(version)]]
  const tags = new Map([
    [kubernetesVersion, version],
    [from.etcd, to.etcd],
    [from.coreDns, to.coreDns],
  ])
  return {
    ...data,
    repositories: data.repositories.map((repository) =>
      repository.preloaded
        ? { ...repository, preloaded: repository.preloaded.map((tag) => tags.get(tag) ?? tag) }
        : repository,
    ),
  }
}

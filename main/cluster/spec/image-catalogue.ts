import type { CatalogueData } from '../../node/runtime/images/catalogue.ts'
import { bundledImages } from '../../node/runtime/images/bundled-catalogue.ts'

/** Images whose program is a component of the cluster: repository → name in the program table. */
const components: Readonly<Record<string, string>> = {
  'registry.k8s.io/etcd': 'etcd',
  'registry.k8s.io/kube-apiserver': 'kube-apiserver',
  'registry.k8s.io/kube-controller-manager': 'kube-controller-manager',
  'registry.k8s.io/kube-scheduler': 'kube-scheduler',
  'registry.k8s.io/cloud-controller-manager': 'cloud-controller-manager',
  'registry.k8s.io/autoscaling/cluster-autoscaler': 'cluster-autoscaler',
  'registry.k8s.io/kube-proxy': 'kube-proxy',
  'registry.k8s.io/coredns/coredns': 'coredns',
  'docker.io/coredns/coredns': 'coredns',
  'registry.k8s.io/metrics-server/metrics-server': 'metrics-server',
  'registry.k8s.io/e2e-test-images/sample-apiserver': 'sample-apiserver',
  'docker.io/kindest/local-path-provisioner': 'local-path-provisioner',
  'registry.k8s.io/sig-storage/csi-attacher': 'csi-attacher',
  'registry.k8s.io/sig-storage/csi-provisioner': 'csi-provisioner',
  'registry.k8s.io/sig-storage/csi-resizer': 'csi-resizer',
  'registry.k8s.io/sig-storage/csi-snapshotter': 'csi-snapshotter',
  'registry.k8s.io/sig-storage/snapshot-controller': 'snapshot-controller',
}

/** Additional programs in an image: repository → path → name in the program table. */
const extraPrograms: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'registry.k8s.io/e2e-test-images/agnhost': { '/coredns': 'coredns' },
  'registry.k8s.io/etcd': { '/usr/local/bin/etcdctl': 'etcdctl', '/usr/local/bin/etcdutl': 'etcdutl' },
}

/** A component reports the version of its image. */
const settings = { version: 'v${version}' }

/** The images in the simulated registries. */
export const imageCatalogue: CatalogueData = {
  ...bundledImages,
  repositories: bundledImages.repositories.map((repository) => {
    const program = components[repository.name]
    const extra = extraPrograms[repository.name]
    if (!program && !extra) return repository
    const own = program
      ? Object.fromEntries(Object.keys(repository.programs ?? {}).map((path) => [path, { program, settings }]))
      : repository.programs
    return { ...repository, programs: { ...own, ...extra } }
  }),
}

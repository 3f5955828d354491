/** Native binaries cannot run in a lab, so the components' official release URLs give the built-in programs. */
import { kubeadmReleases } from '../../api/machinery/kubeadm-releases.ts'
import { defaultRelease, initialVersion, patchVersions, releaseOf } from '../../api/machinery/releases.ts'
import { sha256Bytes } from '../../api/machinery/sha256.ts'
import { sha512Bytes } from '../../api/machinery/sha512.ts'
import { encodeBytes } from '../../kernel/byte-text.ts'
import { joinBytes } from '../../kernel/bytes.ts'
import { writeTar } from '../../kernel/tar/writer.ts'
import { cniPlugins } from '../../node/cni.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import {
  containerdVersion,
  kindVersion,
  labVersion,
  minikubeVersion,
  releaseBinary,
} from '../../node/runtime/processes/release-binary.ts'
import { GzipWriter } from '../coreutils/archives/gzip.ts'

interface Project {
  readonly name: string
  /** Captures the requested version, and the part of the file's name that `content` needs. */
  readonly url: RegExp
  /** The built-in version. Kubernetes has several. */
  readonly version?: string
  readonly content: (version: string, part: string) => Uint8Array
}

const kubernetesSite = String.raw`(?:(?:cdn\.)?dl\.k8s\.io|storage\.googleapis\.com/kubernetes-release)(?:/release)?`
const github = (repository: string): string => String.raw`github\.com/(?:${repository})/releases/download`
const releaseUrl = (site: string, file: string): RegExp =>
  new RegExp(
    String.raw`^(?:${site})/v(\d+\.\d+\.\d+(?:-[a-z]+\.?\d+)?)/${file.replaceAll('.', '\\.').replace('ARCH', '(?:amd|arm)64').replace('VERSION', '\\1')}$`,
  )

/** The URL of a single binary, which guides often fetch as `latest`. `uname` spells the system `Linux`. */
const toolUrl = (site: string, repository: string, tool: string): RegExp =>
  new RegExp(
    String.raw`^(?:${site}|github\.com/${repository}/releases(?:/download)?)/v?(latest|\d+\.\d+\.\d+)(?:/download)?/${tool}-[Ll]inux-(?:amd|arm)64$`,
  )

const nodePrograms = ['kubeadm', 'kubectl', 'kubelet', 'kube-proxy']
const bundles: Readonly<Record<string, readonly string[]>> = {
  client: ['kubectl'],
  node: nodePrograms,
  server: [...nodePrograms, 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'],
}

const projects: readonly Project[] = [
  {
    name: 'Kubernetes',
    url: releaseUrl(kubernetesSite, `bin/linux/ARCH/(${bundles.server!.join('|')})`),
    content: (version, program) => releaseBinary(program, version),
  },
  {
    name: 'Kubernetes',
    url: releaseUrl(kubernetesSite, 'kubernetes-(client|node|server)-linux-ARCH.tar.gz'),
    content: (version, bundle) => archive(`kubernetes/${bundle}/bin/`, bundles[bundle]!, version),
  },
  {
    name: 'etcd',
    url: releaseUrl(
      String.raw`${github('etcd-io/etcd|coreos/etcd')}|storage\.googleapis\.com/etcd`,
      '(etcd-vVERSION-linux-ARCH).tar.gz',
    ),
    version: `v${kubeadmReleases[defaultRelease].etcd.split('-')[0]}`,
    content: (version, folder) => archive(`${folder}/`, ['etcd', 'etcdctl', 'etcdutl'], version),
  },
  {
    name: 'containerd',
    url: releaseUrl(github('containerd/containerd'), 'containerd-(?:static-)?VERSION[-.]linux-ARCH.tar.gz'),
    version: containerdVersion,
    content: (version) =>
      archive('bin/', ['containerd', 'containerd-shim-runc-v2', 'containerd-stress', 'ctr'], version, (name) =>
        name.includes('-') ? 'not-simulated' : name,
      ),
  },
  {
    name: 'runc',
    url: releaseUrl(github('opencontainers/runc'), 'runc.ARCH'),
    version: 'v1.3.4',
    content: (version) => releaseBinary('runc', version),
  },
  {
    name: 'crictl',
    url: releaseUrl(github('kubernetes-(?:sigs|incubator)/cri-tools'), 'crictl-vVERSION-linux-ARCH.tar.gz'),
    version: 'v1.36.0',
    content: (version) => archive('', ['crictl'], version),
  },
  {
    name: 'the CNI plugins',
    url: releaseUrl(github('containernetworking/plugins'), 'cni-plugins-(?:linux-)?ARCH-vVERSION.tgz'),
    version: 'v1.8.0',
    content: (version) => archive('./', cniPlugins, version, () => 'cni'),
  },
  {
    name: 'minikube',
    url: toolUrl(String.raw`storage\.googleapis\.com/minikube/releases`, 'kubernetes/minikube', 'minikube'),
    version: minikubeVersion,
    content: (version) => releaseBinary('minikube', version),
  },
  {
    name: 'kind',
    url: toolUrl(String.raw`kind\.sigs\.k8s\.io/dl`, 'kubernetes-sigs/kind', 'kind'),
    version: kindVersion,
    content: (version) => releaseBinary('kind', version),
  },
  {
    name: 'dumb-init',
    url: releaseUrl(github('Yelp/dumb-init'), 'dumb-init_VERSION_(?:ARCH|x86_64)'),
    version: 'v1.2.5',
    content: (version) => releaseBinary('dumb-init', version),
  },
  {
    name: 'tini',
    url: releaseUrl(github('krallin/tini'), 'tini(?:-static)?(?:-ARCH)?'),
    version: 'v0.19.0',
    content: (version) => releaseBinary('tini', version),
  },
]

const stableMarker = new RegExp(String.raw`^${kubernetesSite}/stable(?:-(1|1\.\d+))?\.txt$`)
const manual = 'labs.md#build-a-cluster-by-hand'

/** The body of a release file or of its checksum. Undefined for any other URL, which is given without its scheme. */
export function releaseDownload(context: ProcessContext, url: string): Uint8Array | undefined {
  const marker = stableMarker.exec(url)
  if (marker) {
    const version = simulatedVersion(context, `v${marker[1]}`)
    context.notSimulated('the latest release of Kubernetes', `${version} stands in`, { manual })
    return encodeBytes(version)
  }
  const file = url.replace(/\.sha(?:256|512)(?:sum)?$/, '')
  for (const project of projects) {
    const [, requested, part = ''] = project.url.exec(file) ?? []
    if (requested === undefined) continue
    const version = project.version ?? simulatedVersion(context, `v${requested}`)
    const name = requested === 'latest' ? project.name : `${project.name} v${requested}`
    context.notSimulated(`the download of ${name}`, `the built-in ${version} stands in`, {
      manual,
    })
    const content = project.content(version, part)
    if (file === url) return content
    const digest = (url.includes('.sha512') ? sha512Bytes : sha256Bytes)(content)
    const hex = Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('')
    return encodeBytes(/^github\.com\/container/.test(url) ? `${hex}  ${file.split('/').at(-1)}\n` : hex)
  }
  return undefined
}

function simulatedVersion({ stack }: ProcessContext, requested: string): string {
  const release = releaseOf(requested)
  if (!release) return labVersion(stack.network)
  return patchVersions(release).includes(requested) ? requested : initialVersion(release)
}

function archive(
  folder: string,
  names: readonly string[],
  version: string,
  programOf = (name: string): string => name,
): Uint8Array {
  const attributes = { type: 'file', mode: 0o755, modifiedMs: Date.UTC(2026, 0), user: 'root', group: 'root' } as const
  const tar = writeTar(
    names.map((name) => ({ ...attributes, name: folder + name, bytes: releaseBinary(programOf(name), version) })),
  )
  const gzip = new GzipWriter()
  return joinBytes([gzip.begin(), gzip.wrap(tar), gzip.end()])
}

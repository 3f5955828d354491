/** The small files that stand for official release binaries. Their content names the program, so any copy runs. */
import { kubernetesVersion } from '../../../api/machinery/kubernetes-version.ts'
import { decodeBytes, encodeBytes } from '../../../kernel/byte-text.ts'
import type { Network } from '../../../kernel/network/network.ts'
import type { Inode } from '../files/inode.ts'

export const containerdVersion = 'v2.2.1'
/** The releases whose flags and output the built-in minikube and kind follow. */
export const minikubeVersion = 'v1.38.1'
export const kindVersion = 'v0.33.0'

const bytesMax = 128
/** Labs store these files, so this must not change. */
const header = '\x7fELF\x02\x01\x01\0orrery built-in '

export const releaseBinary = (program: string, version: string): Uint8Array =>
  encodeBytes(`${header}${program} ${version}\n`)

export const isReleaseBinary = (bytes: Uint8Array): boolean =>
  bytes.length <= bytesMax && decodeBytes(bytes).startsWith(header)

export function readReleaseBinary(
  inode: Inode | undefined,
): { readonly program: string; readonly version: string } | undefined {
  const text = inode?.kind === 'file' && inode.size <= bytesMax ? decodeBytes(inode.bytes()) : ''
  const match =
    text.startsWith(header) &&
    /^((?:kube|etcd)[a-z-]*|containerd|ctr|crictl|cri-dockerd|runc|cni|minikube|kind|dumb-init|tini|not-simulated) (v[\d.]+)\n$/.exec(
      text.slice(header.length),
    )
  return match ? { program: match[1]!, version: match[2]! } : undefined
}

const labVersions = new WeakMap<Network, string>()

/** Sets the version that stands in for the Kubernetes releases that are not simulated. */
export const setLabVersion = (network: Network, version: string): void => void labVersions.set(network, version)
export const labVersion = (network: Network): string => labVersions.get(network) ?? kubernetesVersion

import type { Container, Pod } from '../../../api/generated/types.ts'
import { maxNodeScore, type ClusterView, type Plugin } from '../framework/plugin.ts'
import type { NodeInfo } from '../framework/node-info.ts'
import { onlyIn } from './contrast.ts'

const mebibyte = 1024 * 1024
/** The image size range for scoring: smaller totals score 0, and the score is capped at the per-container maximum. */
const smallestBytes = 23 * mebibyte
const largestBytesPerContainer = 1_000 * mebibyte

/**
 * Prefers nodes that already have the pod's images, including image volumes, weighted by size. Images on few nodes
 * count less, so that pods do not pile up there.
 */
export function imageLocality(view: Pick<ClusterView, 'nodes' | 'imageSpread'>): Plugin {
  return {
    name: 'ImageLocality',
    nodeLocal: true,
    score(_, { pod }, node) {
      const sum = imagesOf(pod).reduce((bytes, image) => bytes + presentBytes(image, node, view), 0)
      const largestBytes = largestBytesPerContainer * containersOf(pod).length
      const clamped = Math.min(largestBytes, Math.max(smallestBytes, sum))
      return Math.trunc((maxNodeScore * (clamped - smallestBytes)) / (largestBytes - smallestBytes))
    },
    contrast(_, { pod }, better, worse) {
      const present = (node: NodeInfo): string[] => imagesOf(pod).filter((image) => node.images.has(image))
      const images = onlyIn(present(better), present(worse))
      // One tag can name different images on two nodes.
      if (!images)
        return {
          better: 'more bytes of the pod’s images',
          worse: 'fewer bytes of the pod’s images',
          worseBrief: 'fewer',
        }
      return { better: `${images} already pulled`, worse: `${images} still to pull`, worseBrief: 'that still to pull' }
    },
  }
}

const containersOf = ({ spec }: Pod): Container[] => [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]

function imagesOf(pod: Pod): string[] {
  const mounted = (pod.spec?.volumes ?? []).flatMap(({ image }) => image?.reference ?? [])
  return [...containersOf(pod).map(({ image = '' }) => image), ...mounted].map(normalizedImageName)
}

function presentBytes(image: string, node: NodeInfo, view: Pick<ClusterView, 'nodes' | 'imageSpread'>): number {
  const bytes = node.images.get(image)
  return bytes === undefined ? 0 : Math.trunc(bytes * (view.imageSpread(image) / view.nodes.length))
}

/** Adds `:latest` if there is no tag, to match the names in node status. */
export function normalizedImageName(name: string): string {
  return name.lastIndexOf(':') <= name.lastIndexOf('/') ? `${name}:latest` : name
}

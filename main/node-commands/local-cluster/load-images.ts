import { familiarName } from '../../node/runtime/identity.ts'
import type { ImageManifest } from '../../node/runtime/images/image.ts'
import { loadArchive } from '../docker/commands/images.ts'
import { findImage, onHost } from '../docker/engine/invocation.ts'
import { changeNodeImages, usesDockerEnv } from '../docker/engine/node-images.ts'
import type { LocalImages } from '../docker/images/local-images.ts'
import { CliError } from '../../cli/common/cli-error.ts'
import type { Call } from './command.ts'
import type { LabNode } from './environment.ts'
import { nodeNames } from './matching-lab.ts'

export interface FoundImage {
  readonly from: LocalImages
  readonly image: ImageManifest
  readonly names: readonly string[]
}

/** The images that a node's kubelet sees. */
export function imagesOn({ context, lab }: Call, node: LabNode): Promise<LocalImages> {
  if (!node.isReachable) throw new CliError(`cannot reach ${node.name}`)
  return onHost({ context, host: lab.host }, node.images())
}

/** Looks up an image as `docker` would in this shell. */
export async function dockerImage(call: Call, name: string): Promise<FoundImage | undefined> {
  const { context, lab } = call
  const own = lab.nodes().find((node) => node.name === lab.host.facts.machine.name)!
  const from = usesDockerEnv(context) ? await imagesOn(call, own) : lab.docker.images
  const found = findImage({ ...lab.docker, images: from }, name)
  return (
    found && { from, image: found.image, names: found.tag ? [found.tag] : from.store.status(found.image.id)!.repoTags }
  )
}

/** Reads an archive, or standard input for `-`, into the first node that can be reached. */
export async function archiveImages(call: Call, path: string, nodes: readonly LabNode[]): Promise<FoundImage[]> {
  const from = await imagesOn(call, nodes.find((node) => node.isReachable) ?? nodes[0]!)
  const loaded = await loadArchive({ context: call.context, host: call.lab.host }, from, path)
  return loaded.map((each) => ({ ...each, from }))
}

export async function loadOntoNodes(
  call: Call,
  found: readonly FoundImage[],
  nodes: readonly LabNode[],
): Promise<void> {
  await changeNodeImages({ context: call.context, host: call.lab.host }, nodes, (images) => {
    for (const { from, image, names } of found) if (images !== from) images.copyFrom(from, image, names)
  })
  const names = found.flatMap(({ image, names }) => (names.length > 0 ? names.map(familiarName) : [image.id]))
  const hint = names.some((name) => name.endsWith(':latest')) ? ` ${latestHint}` : ''
  call.say(`loaded ${names.join(', ')} onto ${nodeNames(nodes)}.${hint}`)
}

export const latestHint = 'A pod uses a local :latest image only with imagePullPolicy IfNotPresent or Never.'

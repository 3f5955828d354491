import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { DockerError } from '../errors/docker-error.ts'
import type { LocalImages } from '../images/local-images.ts'
import { onHost, type Invocation } from './invocation.ts'

/** Loading an image onto more nodes is refused, since each stores its own copy. */
export const imageNodesMax = 100
export const dockerEnvVariable = 'MINIKUBE_ACTIVE_DOCKERD'

export interface ImageNode {
  readonly name: string
  readonly isReachable: boolean
  /** The images that the node's kubelet sees. Runs outside virtual time. */
  images(): Promise<LocalImages>
}

type Caller = Pick<Invocation, 'context' | 'host'>

/** Whether the shell has run `eval $(minikube docker-env)`. */
export const usesDockerEnv = ({ env }: ProcessContext): boolean =>
  !!env.get(dockerEnvVariable) && !!env.get('DOCKER_HOST')

/** Changes the kubelet's images on every node that can be reached, then throws DockerError if one cannot. */
export async function changeNodeImages(
  caller: Caller,
  nodes: readonly ImageNode[],
  change: (images: LocalImages) => void,
): Promise<void> {
  if (nodes.length > imageNodesMax)
    throw new NotSimulatedError(
      `copying an image to more than ${imageNodesMax} nodes`,
      'push it to the registry add-on at localhost:5000',
      { manual: 'images.md#image-registry' },
    )
  const reachable = nodes.filter((node) => node.isReachable)
  for (const images of await onHost(caller, Promise.all(reachable.map((node) => node.images())))) change(images)
  const missed = nodes.filter((node) => !node.isReachable).map((node) => node.name)
  if (missed.length > 0)
    throw new DockerError(`cannot reach ${missed.join(', ')}; only the other nodes' images changed`)
}

/** Runs a command on this node's runtime images, and repeats on the other nodes what it did to their names. */
export async function mirrorImages(
  caller: Caller,
  own: LocalImages,
  nodes: () => readonly ImageNode[],
  run: () => Promise<number>,
): Promise<number> {
  const names = new Set<string>()
  const listener = (name: string): void => void names.add(name)
  own.nameListeners.add(listener)
  caller.context.scope.onClose(() => own.nameListeners.delete(listener))
  const code = await run()
  if (names.size === 0) return code
  await changeNodeImages(caller, nodes(), (images) => {
    if (images !== own) for (const name of names) mirrorName(own, images, name)
  })
  return code
}

function mirrorName(from: LocalImages, to: LocalImages, name: string): void {
  const image = from.store.find(name)
  if (image) return to.copyFrom(from, image, [name])
  const old = to.store.find(name)
  if (old)
    to.keepNames(
      old,
      to.store.status(old.id)!.repoTags.filter((each) => each !== name),
    )
}

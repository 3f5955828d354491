import type { ImageFacts } from '../../../../preload/contract/topics/pod-interior.ts'
import type { Container, Secret } from '../../../api/generated/types.ts'
import type { Machine } from '../../../kernel/machine.ts'
import { parseImageName, withDefaultTag } from '../../../node/kubelet/images/image-name.ts'
import type { Container as RuntimeContainer } from '../../../node/runtime/container.ts'
import type { ImageManifest } from '../../../node/runtime/images/image.ts'
import { knownRuntimeState } from '../../../node/runtime/state.ts'
import type { KubeletContext } from './pod-context.ts'

const machinesSearchedMax = 50
const placesMax = 4

interface ImageSubject {
  readonly spec: Container
  readonly created: RuntimeContainer | undefined
  readonly stored: ImageManifest | undefined
  readonly pullSecrets: readonly Secret[]
  readonly kubelet: KubeletContext | undefined
  readonly machine: Machine
  readonly machines: ReadonlyMap<string, Machine>
}

/** An image that was built and not pushed, or loaded onto another node, is in one of these. */
function otherPlaces(image: string, { stored, machine: own, machines }: ImageSubject): ImageFacts['elsewhere'] {
  const states = [...machines.values()]
    .slice(0, machinesSearchedMax)
    .map((machine) => ({ machine, state: knownRuntimeState(machine) }))
  const tools = states.flatMap(({ machine, state }) =>
    [...(state?.toolImages ?? [])].flatMap(([tool, store]) => {
      const found = store.find(image)
      return found && found.id !== stored?.id ? { machine: machine.name, tool } : []
    }),
  )
  const nodes = stored ? [] : states.filter(({ machine, state }) => machine !== own && state?.images.find(image))
  return [...tools, ...nodes.map(({ machine }) => ({ machine: machine.name }))].slice(0, placesMax)
}

export function imageFacts(subject: ImageSubject): ImageFacts {
  const { spec, created, stored, pullSecrets, kubelet } = subject
  const used = created && { id: created.image.id, pulledAt: created.config.pulledAt }
  const name = parseImageName(spec.image ?? '')
  if (typeof name === 'string') return { used, elsewhere: [] }
  const image = withDefaultTag(spec.image ?? '', name)
  const puller = kubelet?.dependencies.puller
  return {
    registry: name.repository.split('/')[0],
    storedId: stored?.id,
    used,
    next: puller?.sourceOf(image, spec.imagePullPolicy, stored?.id, pullSecrets),
    retryAt: puller?.retryAt(kubelet?.pod.metadata.uid, image),
    elsewhere: otherPlaces(image, subject),
  }
}

import type { ImageFacts } from '../../../../preload/contract/topics/pod-interior.ts'
import { clockText } from '../../../../main/text/time.ts'
import { failingStage } from '../../../../main/explain/diagnosis/judges/container.ts'
import { countdown } from '../../answers/restarts/restart-text.ts'
import { type ContainerView } from './containers.ts'

export interface ImageView {
  readonly policy: string
  readonly registry: string
  /** What the node's store has under the image's name. */
  readonly stored: string
  readonly isStored: boolean | undefined
  /** What the next start does between the registry and the node. */
  readonly pull: 'pulls' | 'no pull' | 'fails' | 'if absent'
  readonly error: string | undefined
  readonly notes: readonly string[]
  /** A store that has it, and that this kubelet does not read. */
  readonly elsewhere: string | undefined
}

const shortId = (id: string): string => id.replace('sha256:', '').slice(0, 7)

export function placeText({ machine, tool }: ImageFacts['elsewhere'][number]): string {
  return tool ? `${tool}'s own store on ${machine}` : `the store of node ${machine}`
}

export function retryText(image: ImageFacts | undefined, now: number): string {
  return image?.retryAt && image.retryAt > now
    ? `The kubelet tries again ${countdown(image.retryAt, now)}`
    : 'The kubelet keeps trying'
}

function lastStartText({ used, storedId }: ImageFacts): string[] {
  if (!used) return []
  const how = used.pulledAt ? `pulled at ${clockText(used.pulledAt)}` : "the node's copy, without a pull"
  const older = storedId && storedId !== used.id ? ` It runs ${shortId(used.id)}.` : ''
  return [`Last start: ${how}.${older}`]
}

function nextStartText(policy: string, image: ImageFacts | undefined): string {
  if (policy === 'Always') return 'Every start asks the registry, and pulls if the tag has moved.'
  if (policy === 'Never') return 'The kubelet never pulls, so the image must be in this store.'
  if (!image?.next) return 'A start pulls only if the node lacks the image.'
  if (image.next === 'node')
    return "Next start: the node's copy, even if the tag has moved. To pull, use a new tag or imagePullPolicy Always."
  return image.storedId
    ? "Next start: a pull, to check this pod's credentials."
    : 'Next start: a pull, as the node lacks it.'
}

/** The runtime repeats the reference at each level, and the cause follows the last one. Of a note, its first sentence. */
function pullError(message: string): string {
  const [error = '', note] = message.split(' (orrery: ')
  const cause =
    error
      .split('": ')
      .at(-1)
      ?.replace(/^\S+\/\S+: /, '') ?? ''
  return note ? `${cause} (${note.split(/\. |\)$/)[0]})` : cause
}

function pullOf(policy: string, image: ImageFacts | undefined, fails: boolean): ImageView['pull'] {
  if (policy === 'Never' || image?.next === 'node') return 'no pull'
  if (fails) return 'fails'
  return policy === 'Always' || image?.next ? 'pulls' : 'if absent'
}

export function imageView({ spec, status, interior }: ContainerView): ImageView {
  const image = interior?.image
  const policy = spec.imagePullPolicy ?? 'IfNotPresent'
  const { message = '' } = status?.state?.waiting ?? {}
  const fails = failingStage(status) === 'pull'
  const pull = pullOf(policy, image, fails)
  const [place] = image?.elsewhere ?? []
  const isWanted = place && (place.tool !== undefined || fails)
  const verb = image?.storedId ? 'Another build' : 'It'
  const stored = image?.storedId ? `has ${shortId(image.storedId)}` : 'lacks it'
  return {
    policy,
    registry: image?.registry ?? '',
    stored: image ? stored : 'not known',
    isStored: image && image.storedId !== undefined,
    pull,
    error: pull === 'fails' ? pullError(message) : undefined,
    notes: pull === 'fails' ? [] : [...(image ? lastStartText(image) : []), nextStartText(policy, image)],
    elsewhere: isWanted ? `${verb} is in ${placeText(place)}, which this kubelet does not read.` : undefined,
  }
}

import type { Suspect } from '../../../../preload/contract/finding.ts'
import type { ImagePullFailure } from '../../../../preload/contract/object-failure.ts'
import { nearestName } from '../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, eventEvidence, kubectl, type Finding } from '../diagnosis.ts'
import { failingStage } from '../judges/container.ts'
import { podField } from '../suspects.ts'
import { didYouMean, fixStep, namesOf, suggestionText } from './advice.ts'
import { containerField, type ContainerSubject, type Explanation } from './container-subject.ts'
import { failureEvidence, triedImageIn } from './failure-messages.ts'
import { failureOf } from './failures.ts'

/** The phrase that the runtime adds to a pull error caused by the simulation, not by a registry. */
export const notInCatalogue = "is not in Orrery's offline catalogue"

const pullCauses: Readonly<Record<ImagePullFailure['reason'], string>> = {
  'tag-not-in-catalogue': `its tag is wrong, or ${notInCatalogue}`,
  'image-not-in-catalogue': `it ${notInCatalogue}`,
  'rate-limit': "the registry's rate limit was exceeded",
  platform: 'it is not built for `linux/amd64`',
  corrupt: 'the registry sent a corrupt layer',
  'no-repository': 'the repository does not exist or needs credentials',
  'not-found': 'the registry has no image with that name and tag',
  denied: 'the registry refuses access',
  unreachable: 'the node cannot reach the registry',
  other: '',
}
/** The image's name may be right. */
const registryFaults: readonly ImagePullFailure['reason'][] = ['rate-limit', 'corrupt', 'other']
const placeholderOffer = prose`You can run a placeholder instead of this image. Choose that in the window's Problems view, or start the lab with ${code('--unknown-images placeholder')}.`
const registryAddons = { 5000: 'registry', 5001: 'private-registry' } as const

/** Shortens an image name to what users write: `nginx:1.27` for `docker.io/library/nginx:1.27`. */
function shortName(image: string): string {
  const name = image.replace(/^(?:(?:index\.)?docker\.io\/)?(?:library\/)?/, '')
  return /[:@][^/]*$/.test(name) ? name : `${name}:latest`
}

function suggestImage(image: string, { similar = [] }: ImagePullFailure): Prose {
  return didYouMean(nearestName(shortName(image), similar.map(shortName), { digitsMayDiffer: true }))
}

/** Checks whether a typing mistake is more likely than a real image that Orrery lacks. */
export function looksMistyped(image: string, failure: ImagePullFailure): boolean {
  return failure.reason === 'tag-not-in-catalogue' || suggestImage(image, failure) !== ''
}

function missingPullSecret({ object: pod, snapshot }: ContainerSubject): Explanation | undefined {
  const { namespace } = pod.metadata
  const names = (pod.spec?.imagePullSecrets ?? []).map(({ name = '' }) => name)
  const name = names.find((each) => snapshot.lacks('Secret', each, namespace))
  if (name === undefined) return undefined
  return {
    why: prose`The pod's image pull Secret ${code(name)} does not exist.${suggestionText(name, namesOf(snapshot, 'Secret', namespace))}`,
    suspects: [podField(pod, ['spec', 'imagePullSecrets', names.indexOf(name), 'name'], snapshot)],
    fix: 'Create the Secret, or correct its name',
  }
}

/**
 * Finds the image that fails. The kubelet pulls the images of a container's volumes before the container's own image.
 */
function failingImage(subject: ContainerSubject): { readonly name: string; readonly image: Suspect } {
  const { object: pod, spec, snapshot } = subject
  const volumes = pod.spec?.volumes ?? []
  const index = volumes.findIndex(
    ({ image }) => image?.reference && image.reference === failureOf(subject, 'pull')?.image,
  )
  const name = volumes[index]?.image?.reference
  if (!name || name === spec.image) return { name: spec.image ?? '', image: containerField(subject, ['image']) }
  return { name, image: podField(pod, ['spec', 'volumes', index, 'image', 'reference'], snapshot) }
}

const isSameImage = (a = '', b = ''): boolean => shortName(a) === shortName(b)

/** Checks whether the container waits to restart with another image than that of its last run. */
function ranOtherImage({ spec, status, snapshot }: ContainerSubject): boolean {
  // A real runtime may report any name that the image has.
  if (!snapshot.sources.lab() || !status.state?.waiting || !status.lastState?.terminated) return false
  return !!status.image && !spec.image?.includes('@') && !isSameImage(status.image, spec.image)
}

/** Checks whether the failure in the status is that of an image that the pod no longer has. */
function isAboutOldImage(subject: ContainerSubject): boolean {
  const { object: pod, spec, status } = subject
  const stage = failingStage(status)
  if (stage !== 'pull') return !stage && ranOtherImage(subject)
  const tried = triedImageIn(status.state?.waiting?.message) ?? failureOf(subject, 'pull')?.image
  const images = [spec.image, ...(pod.spec?.volumes ?? []).map(({ image }) => image?.reference)]
  // The message escapes unusual characters, so such a name cannot be compared.
  return tried !== undefined && !tried.includes('\\') && !images.some((image) => isSameImage(image, tried))
}

function untriedImage({ object: pod, spec, title }: ContainerSubject): Finding {
  return {
    code: 'stalled',
    reason: 'Not ready',
    warning: true,
    isUntried: true,
    cause: prose`${title} is waiting for its new image, ${code(spec.image)}. The failure in the pod's status is still that of the previous image.`,
    evidence: [],
    next: kubectl('describe', pod, "Read the pod's events to follow the pull"),
  }
}

export function imageFailure(subject: ContainerSubject): Finding | undefined {
  const { object: pod, status, snapshot } = subject
  const isOld = isAboutOldImage(subject)
  // The status may show the restart's back-off, or the previous image's, after the pull of the new image has failed.
  if (isOld && !isSameImage(failureOf(subject, 'pull')?.image, subject.spec.image)) return untriedImage(subject)
  if (!isOld && failingStage(status) !== 'pull') return undefined
  const reason = isOld ? 'ImagePullBackOff' : (status.state?.waiting?.reason ?? '')
  const { name, image } = failingImage(subject)
  const finding = (
    why: string,
    more: Prose,
    suspects: readonly Suspect[],
    fix: Prose = 'Correct the image name',
  ): Finding => ({
    code: 'image',
    reason,
    cause: prose`Image ${code(name)} cannot be pulled${why && `, because ${why}`}.${more}`,
    suspects,
    evidence: [
      ...failureEvidence(subject, 'pull'),
      ...eventEvidence(snapshot.events(pod, /^FailedToRetrieveImagePullSecret$/)[0]),
    ],
    next: fixStep(suspects[0] ?? image, fix, pod, snapshot),
  })
  if (reason === 'InvalidImageName') return finding('its name is not a valid image reference', '', [image])
  if (reason === 'ErrImageNeverPull') {
    const suspects = [containerField(subject, ['imagePullPolicy']), image]
    return finding(
      '`imagePullPolicy` is `Never`',
      ' The node does not have the image yet.',
      suspects,
      'Change `imagePullPolicy` to allow the pull',
    )
  }
  if (reason !== 'ErrImagePull' && reason !== 'ImagePullBackOff') return finding('', '', [], 'Check the image')
  const failure = failureOf(subject, 'pull') ?? { reason: 'other' }
  const near = suggestImage(name, failure)
  const needsLogin = !near && (failure.reason === 'denied' || failure.reason === 'no-repository')
  const secret = needsLogin ? missingPullSecret(subject) : undefined
  const why = pullCauses[failure.reason]
  const port = /^(?:localhost|127\.0\.0\.1):(500[01])\//.exec(name)?.[1]
  const isRegistryFault = registryFaults.includes(failure.reason)
  const mayBeReal = failure.reason === 'image-not-in-catalogue' && !near && snapshot.sources.lab() !== undefined
  const fix = mayBeReal ? 'If the image name is wrong, correct it' : undefined
  const withoutSecret = (): Finding =>
    isRegistryFault ? finding(why, near, [], 'Use another image or registry') : finding(why, near, [image], fix)
  return {
    ...(mayBeReal && { remedy: { offer: placeholderOffer } }),
    ...(secret ? finding(why, prose` ${secret.why}`, [...secret.suspects, image], secret.fix) : withoutSecret()),
    // The kubelet alternates between ErrImagePull and ImagePullBackOff, so report one stable reason.
    reason: 'ImagePullBackOff',
    image: name,
    addon: port && failure.reason === 'unreachable' ? registryAddons[port as '5000' | '5001'] : undefined,
  }
}

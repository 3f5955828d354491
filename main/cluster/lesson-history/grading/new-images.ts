/** Finds the placeholders that were not part of the start. The runner, which has the lesson's text, judges them. */
import type { NewImage, Placeholder } from '../../../api/contracts/new-image.ts'
import type { Container, Pod, PodSpec, Service } from '../../../api/generated/types.ts'
import { editDistance } from '../../../api/machinery/edit-distance.ts'
import { controllerOf, isBeingDeleted, parseGroupVersion, type KubeObject } from '../../../api/machinery/object.ts'
import { bundledCatalogue } from '../../../node/runtime/images/bundled-catalogue.ts'
import { parseReference, repositoryOf } from '../../../node/runtime/images/reference.ts'
import { valueAt } from './fields.ts'
import { someField } from './metadata-readers.ts'
import type { Objects } from './objects.ts'
import type { ObjectKey, StartState } from './start-state.ts'

const podSpecPaths = ['spec.jobTemplate.spec.template.spec', 'spec.template.spec', 'spec']
const typosMax = 2
const catalogue = bundledCatalogue()

const pathOf = (image = ''): string => parseReference(image)?.path.replace(/^library\//, '') ?? image.split(':')[0]!
const nameOf = (image: string): string => pathOf(image).split('/').at(-1)!

function keyOf({ apiVersion = '', kind = '', metadata: { namespace = '', name = '' } }: KubeObject): ObjectKey {
  const resource = kind.toLowerCase() + (kind.endsWith('s') ? 'es' : 's')
  return { group: parseGroupVersion(apiVersion).group, resource, namespace, name }
}

function containersOf(object: KubeObject): Container[] {
  const spec = podSpecPaths.map((path) => valueAt(object, path.split('.'))).find(Boolean) as PodSpec | undefined
  return [spec?.initContainers ?? [], spec?.containers ?? []].flat()
}

/** A pod, and its controllers up to its workload. */
function withOwners(pod: Pod, objects: Objects): KubeObject[] {
  const chain: KubeObject[] = [pod]
  for (const each of chain) {
    const reference = controllerOf(each)
    const owner = reference && objects.get(keyOf({ ...reference, metadata: { ...pod.metadata, name: reference.name } }))
    if (owner && !chain.includes(owner)) chain.push(owner)
  }
  return chain
}

function isSameApplication(earlier: string, image: string): boolean {
  const reference = parseReference(earlier)
  if (reference && catalogue.hasRepository(repositoryOf(reference))) return pathOf(earlier) === pathOf(image)
  return editDistance(nameOf(earlier), nameOf(image)) <= typosMax
}

function servicesOf({ metadata: { namespace, labels = {} } }: Pod, objects: Objects): Service[] {
  return objects.list<Service>('', 'services', namespace).filter(({ spec }) => {
    const selector = Object.entries(spec?.selector ?? {})
    return selector.length > 0 && selector.every(([key, value]) => labels[key] === value)
  })
}

function routesTo({ metadata: { namespace, name } }: Service, objects: Objects): KubeObject[] {
  return [
    ...objects.list('networking.k8s.io', 'ingresses', namespace),
    ...objects.list('gateway.networking.k8s.io', 'httproutes', namespace),
  ].filter((route) =>
    someField(route, ({ path, value }) => value === name && /(service|backendRefs)\.name$/.test(path)),
  )
}

/** A node forgets a finished pod's containers when it restarts. */
function finishedPlaceholders(pods: readonly Pod[]): Placeholder[] {
  return pods
    .filter(({ status }) => status?.phase === 'Succeeded')
    .flatMap((pod) =>
      containersOf(pod).flatMap(({ name: container, image = '' }) => {
        const reference = parseReference(image)
        if (!reference || !catalogue.find(reference)?.placeholder) return []
        return { namespace: pod.metadata.namespace!, pod: pod.metadata.name!, container, image, chosen: false }
      }),
    )
}

/** One for each workload and image. The likeliest repairs come last, since the runner keeps the end of a long output. */
export function newImages(placeholders: readonly Placeholder[], state: StartState, objects: Objects): NewImage[] {
  /** Undefined if it was created later. */
  function atStart(object: KubeObject): KubeObject | undefined {
    const entry = state.get(keyOf(object))
    return entry ? entry.before : object
  }
  function startImagesOf(pod: Pod): string[] {
    const workload = atStart(withOwners(pod, objects).at(-1)!)
    return (workload ? containersOf(workload) : []).map(({ image = '' }) => image)
  }
  let startPaths: string[] | undefined
  const pods = objects.list<Pod>('', 'pods')
  const all = [...finishedPlaceholders(pods), ...placeholders].flatMap((placeholder) => {
    const { namespace, image, chosen } = placeholder
    const pod = objects.get({ group: '', resource: 'pods', namespace, name: placeholder.pod }) as Pod | undefined
    if (!pod || isBeingDeleted(pod)) return []
    const chain = withOwners(pod, objects)
    const workload = chain.at(-1)!
    // An injected sidecar or a debug container is no part of the answer.
    if (!containersOf(chain[1] ?? pod).some(({ name }) => name === placeholder.container)) return []
    if (!chosen && chain.every((each) => atStart(each) === each)) return []
    const services = servicesOf(pod, objects)
    const routes = services.flatMap((service) => routesTo(service, objects))
    startPaths ??= [...new Set(pods.flatMap(startImagesOf).map(pathOf))]
    return {
      namespace,
      pod: placeholder.pod,
      image,
      chosen,
      path: pathOf(image),
      objects: [workload, ...services].map(({ kind, metadata }) => `${kind}/${metadata.name}`),
      servesStart: [workload, ...services, ...routes].some(atStart),
      isInstalled: !atStart(workload) || workload.metadata.annotations?.['meta.helm.sh/release-name'] !== undefined,
      startPaths: startPaths.filter((path) => nameOf(path) === nameOf(image)),
      isSameApplication: startImagesOf(pod).some((earlier) => isSameApplication(earlier, image)),
    }
  })
  const distinct = new Map(all.map((each) => [`${each.namespace} ${each.objects[0]} ${each.image}`, each]))
  return [...distinct.values()].sort((a, b) => Number(a.servesStart) - Number(b.servesStart))
}

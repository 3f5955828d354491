import { resourceName, type Resource } from '../../../shared/api/discovery.ts'
import { parseExample, servedResource, type Example } from './example.ts'

const files = import.meta.glob<string>('../../../../resources/kind-examples/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
})

/** By kubectl's full name of the resource, such as `deployments.apps`. */
export const examples: ReadonlyMap<string, Example> = new Map(
  Object.entries(files).map(([path, text]) => [
    path.slice(path.lastIndexOf('/') + 1, -'.yaml'.length),
    // Git may check the files out with CRLF.
    parseExample(text.replaceAll('\r\n', '\n')),
  ]),
)

/** Finds the kind's example, if the cluster serves each of its objects in the example's version. */
export function exampleFor(resource: Resource, resources: readonly Resource[]): Example | undefined {
  const example = examples.get(resourceName(resource))
  return example?.objects.every((object) => servedResource(object, resources)) ? example : undefined
}

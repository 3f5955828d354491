import { formatYaml } from '../../../../main/api/machinery/codec/yaml-format.ts'
import { apiVersionOf, type Resource } from '../../../../main/explain/objects/resources.ts'

/** A file of `resources/kind-examples`, whose README gives the layout that this module relies on. */
export interface Example {
  readonly text: string
  /** The comments on its first lines. */
  readonly summary: string
  /** The second of those comments, which names an add-on. */
  readonly needs: string
  /** The first is of the kind that it is an example of. */
  readonly objects: readonly ExampleObject[]
}

export interface ExampleObject {
  readonly apiVersion: string
  readonly kind: string
  readonly name: string
}

const objectHead = /^apiVersion: (\S+)\nkind: (\S+)\nmetadata:\n {2}name: (\S+).*\n/gm
/** Every name, label and host of one example has the same stem, such as `example-pvc`. */
const stem = /\bexample-[a-z0-9]+/g

export function parseExample(text: string): Example {
  const objects = [...text.matchAll(objectHead)].map(([, apiVersion = '', kind = '', name = '']) => ({
    apiVersion,
    kind,
    name,
  }))
  const [, purpose = '', needs = ''] = /^# (.*)(?:\n# (.*))?/.exec(text) ?? []
  return { text, summary: `${purpose} ${needs}`.trim(), needs, objects }
}

export function servedResource(
  { apiVersion, kind }: Omit<ExampleObject, 'name'>,
  resources: readonly Resource[],
): Resource | undefined {
  return resources.find((each) => each.kind === kind && apiVersionOf(each) === apiVersion)
}

/** Makes a copy that shares no object and no pod with the original, such as `example-pvc-2`. */
export function numbered(example: Example, number: number): Example {
  return parseExample(example.text.replace(stem, `$&-${number}`))
}

/** Writes the namespace into each object of a namespaced kind. */
export function textInNamespace({ text }: Example, namespace: string, resources: readonly Resource[]): string {
  return text.replace(objectHead, (head, apiVersion: string, kind: string) =>
    servedResource({ apiVersion, kind }, resources)?.namespaced ? `${head}  ${formatYaml({ namespace })}` : head,
  )
}

import { readJson } from '../../../shared/api/client.ts'
import { resourcePath, useDiscovery, type Resource } from '../../../shared/api/discovery.ts'
import { SchemaReader } from '../schema.ts'
import { exampleFor } from './catalogue.ts'
import { numbered, servedResource, textInNamespace, type Example } from './example.ts'
import { requiredFields, skeleton } from './required-fields.ts'

export interface Destination {
  /** Where the objects will go. */
  readonly namespace: string
  /** Whether the text must say so, because they would otherwise go elsewhere. */
  readonly namesNamespace?: boolean
  /** The text that the example is added to. */
  readonly beside?: string
}

/** An API server that does not answer must not keep the user from writing. */
const answerWaitMs = 1_500
const copiesMax = 50

/** Gives the kind's example, or else its required fields, under names that no other object has. */
export async function startingText(resource: Resource, destination: Destination): Promise<string> {
  const { resources } = useDiscovery()
  const late = new Promise<undefined>((resolve) => setTimeout(resolve, answerWaitMs, undefined))
  const original =
    exampleFor(resource, resources) ??
    skeleton(resource, await Promise.race([requiredFields(resource, new SchemaReader()), late]))

  const { namespace, namesNamespace, beside = '' } = destination
  const isTaken = async ({ objects }: Example): Promise<boolean> => {
    if (objects.some(({ name }) => beside.includes(name))) return true
    const found = objects.map((object) => {
      const served = servedResource(object, resources)
      return served ? exists(resourcePath(served, namespace, object.name)) : Promise.resolve(false)
    })
    return (await Promise.race([Promise.all(found), late]))?.includes(true) ?? false
  }
  let example = original
  for (let number = 2; number <= copiesMax && (await isTaken(example)); number++) example = numbered(original, number)
  return namesNamespace ? textInNamespace(example, namespace, resources) : example.text
}

/** An object that the user may not read counts as absent. The review still says if it would be changed. */
const exists = (path: string): Promise<boolean> =>
  readJson(path).then(
    () => true,
    () => false,
  )

import type { RefusedWrite } from '../../../../preload/contract/evidence.ts'
import { apiVersionOf } from '../../../api/kinds/kind.ts'
import type { ServedObjects } from '../../../api/kinds/object-cache.ts'
import { shortText } from '../../../kernel/short-text.ts'
import { programOf, type WatchedRequest } from './api-calls.ts'

/** Beyond this, the oldest is forgotten. */
const writesMax = 20
const textMax = 400
const specSubresources = ['resize', 'ephemeralcontainers']
/** The error for a patch repeats the whole patch or object before it gives the reason. */
const echoedPatch = /\bpatch: Invalid value: "(?:[^"\\]|\\.)*": /

/** The users' writes that admission or validation refused. No object shows them. */
export class RefusedWrites {
  readonly #objects: ServedObjects
  readonly #writes = new Map<string, RefusedWrite>()

  constructor(objects: ServedObjects) {
    this.#objects = objects
  }

  list(): RefusedWrite[] {
    return [...this.#writes.values()]
  }

  /** Returns whether the list changed. */
  ended({ record, span, userRoot }: WatchedRequest, time: number): boolean {
    const { attributes, refusedName, admission, error } = record
    if (!userRoot || !attributes || record.dryRun) return false
    const { verb, group, resource, namespace } = attributes
    const name = shortText(refusedName || attributes.name, textMax)
    const code = Number(span.attributes.code)
    if (!['create', 'update', 'patch', 'delete'].includes(verb) || !name) return false
    // These subresources change the spec, so a request to one is a newer attempt, whether or not it is accepted.
    if (attributes.subresource)
      return specSubresources.includes(attributes.subresource) && this.forget(group, resource, namespace, name)
    // A write that changes nothing is not stored, and yet replaces the refused one.
    if (code < 400) return this.forget(group, resource, namespace, name)
    const kind = this.#objects.kinds().find((each) => each.group === group && each.plural === resource)
    if (!kind || verb === 'delete') return false
    // A newer version that cannot even be decoded makes the earlier reason out of date.
    if (code !== 422 && !admission.some(({ rejected }) => rejected))
      return code === 400 && this.forget(group, resource, namespace, name)
    const object = { group, kind: kind.kind, namespace: kind.namespaced ? namespace : '', name }
    this.forget(group, resource, namespace, name)
    this.#writes.set([group, resource, namespace, name].join('/'), {
      object,
      apiVersion: apiVersionOf(kind),
      time,
      user: attributes.user.name,
      program: String(userRoot.attributes.command ?? programOf(record)),
      // Later lines are a diff, which may have secret values.
      error: shortText((error.split('\n', 1)[0] ?? '').replace(echoedPatch, ''), textMax),
    })
    if (this.#writes.size > writesMax) this.#writes.delete(this.#writes.keys().next().value!)
    return true
  }

  forget(group: string, resource: string, namespace: string, name: string): boolean {
    return this.#writes.delete([group, resource, namespace, name].join('/'))
  }
}

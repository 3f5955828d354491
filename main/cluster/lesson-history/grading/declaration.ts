/** The `mayChange` list of a lesson. docs/lesson-format.md describes its entries. */

export interface ObjectName {
  readonly kind: string
  /** '' for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
}

/** One verb on one resource or URL. */
export interface Right {
  /** '' for the whole cluster. */
  readonly namespace: string
  readonly verb: string
  readonly resource: string
}

interface ObjectEntry {
  readonly kind: RegExp
  readonly path: RegExp
  /** Empty if the object may also be replaced or deleted. */
  readonly fields: readonly RegExp[]
}

interface RightsEntry {
  readonly subject: RegExp
  readonly gains?: Readonly<Record<keyof Right, RegExp>>
}

const subjectPattern = /^(\*|(user|group)\/\S+|serviceaccount\/[^/\s]+\/[^/\s]+)$/

/** A list of alternatives with commas between them, in which `*` matches any text. */
function alternatives(list: string): string {
  const sources = list.split(',').map((glob) => glob.replace(/[.+?^${}()|[\]\\]/g, '\\$&').replace(/\*+/g, '.*'))
  return `(?:${sources.join('|')})`
}

const whole = (list: string, flags = ''): RegExp => new RegExp(`^${alternatives(list)}$`, flags)

/** Matches the dotted paths that contain these keys. */
export const fieldPattern = (list: string): RegExp => new RegExp(`(?:^|\\.)${alternatives(list)}(?:\\.|$)`)

export class Declaration {
  readonly #objects: ObjectEntry[] = []
  readonly #rights: RightsEntry[] = []

  /** Throws for an invalid entry. */
  constructor(entries: readonly string[]) {
    for (const entry of entries) {
      const [kind = '', target = '', ...rest] = entry.trim().split(/\s+/)
      if (kind === 'rights') {
        if (!subjectPattern.test(target) || ![0, 3].includes(rest.length))
          throw new Error(
            `"${entry}" must be "rights SUBJECT [NAMESPACE VERBS RESOURCES]", with a subject like user/ada`,
          )
        const [namespace, verb, resource] = rest.map((list) => whole(list))
        const gains = namespace && { namespace, verb: verb!, resource: resource! }
        this.#rights.push({ subject: whole(target), gains })
        continue
      }
      const [, namespace = '', names] = /^([^/]+\/)?([^/]+)$/.exec(target) ?? []
      if (!/^[a-z\d*,]+$/i.test(kind) || !names)
        throw new Error(`"${entry}" must be "KIND [NAMESPACE/]NAME [FIELD...]"`)
      const path = new RegExp(`^${namespace && `${alternatives(namespace.slice(0, -1))}/`}${alternatives(names)}$`)
      this.#objects.push({ kind: whole(kind, 'i'), path, fields: rest.map(fieldPattern) })
    }
  }

  /** The fields of an object that may change: 'all', or undefined if no entry names it. */
  fieldsOf({ kind, namespace, name }: ObjectName): readonly RegExp[] | 'all' | undefined {
    const path = namespace ? `${namespace}/${name}` : name
    const entries = this.#objects.filter((entry) => entry.kind.test(kind) && entry.path.test(path))
    if (entries.length === 0) return undefined
    return entries.some(({ fields }) => fields.length === 0) ? 'all' : entries.flatMap(({ fields }) => fields)
  }

  /** A named subject may lose rights. `subject` is `user/NAME`, `group/NAME` or `serviceaccount/NAMESPACE/NAME`. */
  names(subject: string): boolean {
    return this.#rights.some((entry) => entry.subject.test(subject))
  }

  mayGain(subject: string, { namespace, verb, resource }: Right): boolean {
    return this.#rights.some(
      ({ subject: pattern, gains }) =>
        pattern.test(subject) &&
        gains?.namespace.test(namespace) === true &&
        gains.verb.test(verb) &&
        gains.resource.test(resource),
    )
  }
}

/** References to variables that reach the program as plain text, although the container has the variable. */
import { prose } from '../../text/marked-text.ts'
import { code } from './diagnosis.ts'
import type { Mismatch } from './mismatches.ts'
import { containersOf } from './pod-settings.ts'
import { commandInputs, fieldInput, variablesOf, type ContainerInput } from './rules/container-inputs.ts'
import { containerField, type PodContainer } from './rules/container-subject.ts'
import type { Snapshot, Stored } from './snapshot.ts'

export interface Unexpanded extends Omit<Mismatch, 'isTypo'> {
  /** The variable that was meant. */
  readonly name: string
  /** As it is written, such as `$(PASS)`. */
  readonly use: string
}

/** `$$` escapes a reference. */
const references = /(?<!\$)\$(?:\(([A-Za-z_]\w*)\)|\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g
const shells = /(^|\/)(ba|a|da|z)?sh$|\.sh$/

function usesIn({
  text,
}: ContainerInput): { readonly use: string; readonly name: string; readonly isForShell: boolean }[] {
  return [...text.matchAll(references)].map(([use, own, braced, bare]) => ({
    use,
    name: own ?? braced ?? bare ?? '',
    isForShell: own === undefined,
  }))
}

function unexpandedIn(subject: PodContainer): Unexpanded[] {
  const variables = variablesOf(subject)
  const { env = [] } = subject.spec
  const isDefined = (name: string): boolean => variables.some((each) => each.name === name)
  const title = prose`container ${code(subject.spec.name)}`
  const reason = 'Variable not expanded'
  // `variablesOf` lists `env` first, although the kubelet defines the variables of `envFrom` before those.
  const isEarlier = (name: string, index: number): boolean =>
    variables.some((each, at) => each.name === name && (at < index || at >= env.length))
  const inValues = variables.flatMap(({ name: holder, value }, index) => {
    // A password may contain anything.
    if (!value || value.isSecret) return []
    return usesIn(value).flatMap(({ use, name, isForShell }): Unexpanded[] => {
      const opening = prose`Variable ${code(holder)} of ${title} contains ${code(use)} as plain text`
      const common = { reason, name, use, suspects: [value.suspect(use)] }
      if (name === holder && !isEarlier(name, index)) {
        const cause = prose`${opening}. Kubernetes cannot expand a variable that only the image sets.`
        return [{ ...common, cause, fix: prose`Write out the whole value of ${code(holder)}` }]
      }
      if (name === holder || !isDefined(name)) return []
      if (value.source) {
        const cause = prose`${opening}. Kubernetes does not expand references in a ConfigMap's values.`
        return [
          {
            ...common,
            cause,
            fix: prose`Define ${code(holder)} in the container's ${code('env')} list instead, and write ${code(`$(${name})`)} in its value`,
          },
        ]
      }
      if (isForShell) {
        const cause = prose`${opening}. Kubernetes expands only the form ${code(`$(${name})`)}.`
        return [
          {
            ...common,
            cause,
            fix: prose`Write ${code(`$(${name})`)} instead, and define ${code(name)} before ${code(holder)}`,
          },
        ]
      }
      if (isEarlier(name, index)) return []
      const later = containerField(subject, ['env', env.findIndex((each) => each.name === name), 'name'])
      const cause = prose`${opening}, because ${code(name)} comes later in ${code('env')}. Kubernetes expands only the variables that are defined earlier.`
      return [
        {
          ...common,
          cause,
          suspects: [...common.suspects, later],
          fix: prose`Move ${code(name)} above ${code(holder)} in the ${code('env')} list`,
        },
      ]
    })
  })
  const withoutShell = (words: readonly ContainerInput[]): readonly ContainerInput[] =>
    words.some(({ text }) => shells.test(text) || /^-[a-z]*c$/.test(text) || text.includes('\n')) ? [] : words
  const inProbes = (['startupProbe', 'readinessProbe', 'livenessProbe'] as const).flatMap((probe) =>
    withoutShell(
      (subject.spec[probe]?.exec?.command ?? []).map((text, index) =>
        fieldInput(subject, [probe, 'exec', 'command', index], text),
      ),
    ).flatMap((word) =>
      usesIn(word)
        .filter(({ name, isForShell }) => isForShell && isDefined(name))
        .map(({ use, name }): Unexpanded => {
          const cause = prose`The ${code(probe)} of ${title} gets ${code(use)} as plain text, because no shell runs its command.`
          return {
            reason,
            name,
            use,
            cause,
            suspects: [word.suspect(use)],
            fix: "Run the probe's command with `sh -c`",
          }
        }),
    ),
  )
  const inWords = withoutShell(commandInputs(subject)).flatMap((word) =>
    usesIn(word)
      .filter(({ name, isForShell }) => isForShell && isDefined(name))
      .map(({ use, name }): Unexpanded => {
        const cause = prose`The command of ${title} gets ${code(use)} as plain text, because no shell runs it. Kubernetes expands only the form ${code(`$(${name})`)}.`
        return {
          reason,
          name,
          use,
          cause,
          suspects: [word.suspect(use)],
          fix: prose`Write ${code(`$(${name})`)} instead of ${code(use)}`,
        }
      }),
  )
  return [...inValues, ...inWords, ...inProbes]
}

/** A program may expand such a reference by itself, so one matters only if something fails. */
export function unexpandedVariables(pod: Stored<'Pod'>, snapshot: Snapshot): Unexpanded[] {
  return containersOf(pod).flatMap(({ container: spec, path }) => unexpandedIn({ object: pod, snapshot, spec, path }))
}

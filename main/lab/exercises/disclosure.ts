/** What an exercise's files give away of the lab's Secrets. */
import type { ExerciseProposal, SecretCopy } from '../../../preload/contract/exercise.ts'
import { parseYaml, splitYamlDocuments } from '../../api/machinery/codec/yaml.ts'
import type { Unstructured } from '../../api/machinery/object.ts'
import { idOf, pathOf, portable, subjectOf } from './objects.ts'
import type { SecretValue, SecretValues } from './secret-values.ts'

interface Contents {
  /** By path, with the solution and every check. */
  readonly files: Readonly<Record<string, string>>
  /** The objects of the start, and those that the repair writes. */
  readonly start: readonly Unstructured[]
  readonly repair: readonly Unstructured[]
}

const solutionFile = 'solution.sh'
const places: Readonly<Record<string, string>> = {
  'index.json': 'the description of the cluster',
  'setup.sh': 'the setup script',
  'verify.sh': 'the checks',
  [solutionFile]: 'the solution',
}
/** The same in every exercise. */
const fixedFiles = ['assets/outcomes.sh', 'finish.md', 'task.md']

/** Names the Secrets that go in, and searches the finished files for any other value. */
export function disclosureOf({ files, start, repair }: Contents, values: SecretValues): ExerciseProposal['secrets'] {
  const secretsIn = (objects: readonly Unstructured[]): string[] =>
    objects.filter(({ kind }) => kind === 'Secret').map(pathOf)
  const namedAtStart = values.of(start)

  function placeOf(document: string, value: SecretValue): string {
    const object = parseYaml(document) as Unstructured
    const { metadata: _metadata, ...written } = object
    const current = start.find((each) => idOf(each) === idOf(object))
    const holds = (each: object): boolean => values.in(JSON.stringify(each)).includes(value)
    const isEarlier = current && !holds(portable(current)) && holds(written)
    return `${isEarlier ? 'an earlier revision of ' : ''}${subjectOf(object)}`
  }

  const copies = Object.entries(files).flatMap(([path, text]): SecretCopy[] => {
    const isInSolution = path === solutionFile
    const named = isInSolution ? [...namedAtStart, ...values.of(repair)] : namedAtStart
    const isManifest = path.endsWith('.yaml')
    return (fixedFiles.includes(path) ? [] : isManifest ? splitYamlDocuments(text) : [text]).flatMap((part) =>
      values.in(part, named).map((value) => ({
        secret: value.secret,
        place: isManifest ? placeOf(part, value) : (places[path] ?? path),
        isInSolution,
      })),
    )
  })
  return {
    start: secretsIn(start),
    solution: secretsIn(repair),
    copies: [...new Map(copies.map((copy) => [`${copy.secret} ${copy.place}`, copy])).values()],
  }
}

/** Which of a container's arguments and variables is too large for Linux to start its command. */
import { execBytesMax, execStringBytes, execStringBytesMax, pointerBytes } from '../../../api/machinery/exec-limits.ts'
import { bytesText } from '../../../text/number.ts'
import { prose } from '../../../text/marked-text.ts'
import { withoutValue } from './advice.ts'
import { commandInputs, variablesOf, type ContainerInput } from './container-inputs.ts'
import { containerField, type Explanation, type PodContainer } from './container-subject.ts'

/** Names the container's list that brings in `input`. */
function listOf({ source }: ContainerInput, { spec }: PodContainer): 'envFrom' | 'env' | 'args' | 'command' {
  const { env = [], envFrom = [], args } = spec
  if (envFrom.some(({ configMapRef, secretRef }) => (configMapRef ?? secretRef)?.name === source?.metadata.name))
    return 'envFrom'
  if (env.length > 0) return 'env'
  return args ? 'args' : 'command'
}

/**
 * Finds the input that is too large. The last suspect is in the pod. Returns undefined if the known inputs fit, as when
 * a real cluster hides a Secret's values.
 */
export function oversizedInput(subject: PodContainer): Explanation | undefined {
  const sized = [
    ...commandInputs(subject).map((input) => ({ input, bytes: execStringBytes(input.text) })),
    ...variablesOf(subject).flatMap(({ name, value }) =>
      value ? { input: value, bytes: execStringBytes(`${name}=${value.text}`) } : [],
    ),
  ]
  const [largest] = sized.toSorted((a, b) => b.bytes - a.bytes)
  if (!largest) return undefined
  const { input } = largest
  const list = withoutValue(containerField(subject, [listOf(input, subject)]))
  const fix = 'Mount the large data as a volume instead'
  if (largest.bytes > execStringBytesMax)
    return {
      why: prose`Linux allows at most ${bytesText(execStringBytesMax)} for one argument or variable, and ${input.place} is larger.`,
      suspects: [withoutValue(input.suspect()), ...(input.source ? [list] : [])],
      fix,
    }
  const total = sized.reduce((sum, { bytes }) => sum + bytes + pointerBytes, 0)
  if (total <= execBytesMax) return undefined
  return {
    why: `They need ${bytesText(total)} in total, but Linux allows at most ${bytesText(execBytesMax)}.`,
    suspects: [list],
    fix,
  }
}

/** Which of a container's arguments and variables is too large for Linux to start its command. */
import { execBytesMax, execStringBytes, execStringBytesMax, pointerBytes } from '../../../api/machinery/exec-limits.ts'
import { bytesText } from '../../../text/number.ts'
import { withoutValue } from './advice.ts'
import { commandInputs, variablesOf } from './container-inputs.ts'
import { containerField, type Lead, type PodContainer } from './container-subject.ts'

/** The last suspect is in the pod. Undefined if what is known fits, as when a real cluster hides a Secret's values. */
export function oversizedInput(subject: PodContainer): Lead | undefined {
  const sized = [
    ...commandInputs(subject).map((input) => ({ input, bytes: execStringBytes(input.text) })),
    ...variablesOf(subject).flatMap(({ name, value }) =>
      value ? { input: value, bytes: execStringBytes(`${name}=${value.text}`) } : [],
    ),
  ]
  const [largest] = sized.toSorted((a, b) => b.bytes - a.bytes)
  if (!largest) return undefined
  const { input } = largest
  const { env, envFrom = [], args } = subject.spec
  const isImported = envFrom.some(
    ({ configMapRef, secretRef }) => (configMapRef ?? secretRef)?.name === input.source?.metadata.name,
  )
  const list = withoutValue(
    containerField(subject, [isImported ? 'envFrom' : env?.length ? 'env' : args ? 'args' : 'command']),
  )
  const fix = 'Mount large data as a volume'
  if (largest.bytes > execStringBytesMax)
    return {
      why: `Linux allows ${bytesText(execStringBytesMax)} for one argument or variable, and ${input.place} needs more.`,
      suspects: [withoutValue(input.suspect()), ...(input.source ? [list] : [])],
      fix,
    }
  const total = sized.reduce((sum, { bytes }) => sum + bytes + pointerBytes, 0)
  if (total <= execBytesMax) return undefined
  return {
    why: `Its arguments and variables need ${bytesText(total)}, and Linux allows ${bytesText(execBytesMax)} for all of them.`,
    suspects: [list],
    fix,
  }
}

/** The only place that reads applications' logs. A log is evidence, so a field that it points to is only suspected. */
import { isNear } from '../../../api/machinery/nearest-name.ts'
import { cutShort } from '../../../text/cut.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code } from '../diagnosis.ts'
import { withoutValue } from './advice.ts'
import { commandInputs, mountedFiles, occurrences, pathsIn, variablesOf, type Occurrence } from './container-inputs.ts'
import { containerField, securityField, type ContainerSubject, type Explanation } from './container-subject.ts'
import { present } from '../present.ts'
import { isBelow } from '../judges/refusal/case.ts'
import { judgeRefusal } from '../judges/refusal/judge.ts'

const errorWords =
  /error|emerg|fatal|panic|fail|invalid|illegal|unknown|unrecogni|unexpected|cannot|can't|can not|could not|couldn't|unable|not found|no such|not exist|denied|read-only|\bbad\b|missing|required|must |not set|unbound|list too long|^>>> /i
const harmless = /\b(info|notice|debug|warn|warning)\b[\]:]/i
/** What these quote may be right, with the fault at the other end. A failing call explains them better. */
const callError =
  /connect|timed? ?out|refused|unreachable|resolve|bad address|authenticat|access denied|forbidden|unauthori/i
const absence = /no such file|not found|not exist|nonexistent|can't cd/i
const refusalWords = /no such file|nonexistent|permission denied|read-only file system|not permitted/i
const unsetWords =
  /not (set|defined|specified|provided)|unset|unbound|undefined|required|missing|must|specify|KeyError/i
/** A script that prints the error contains its words without causing it. */
const printing = /\b(echo|printf|print|console\.\w+|raise|throw|exit\()[^;&|]*$/
const errorsReadMax = 3
const quoteMax = 160

/** Lists the last lines that report an error, last first. */
export function errorsIn(lines: readonly string[]): string[] {
  const usage = lines.findIndex((line) => /^usage:/i.test(line))
  return (usage < 0 ? lines : lines.slice(0, usage))
    .filter((line) => errorWords.test(line) && !harmless.test(line))
    .slice(-errorsReadMax)
    .reverse()
}

/** Checks whether an error may only repeat that a download failed. */
export const isAboutDownload = (error: string): boolean =>
  /download|fetch|clone|resolve|bad address|service not known|ENOTFOUND/i.test(error)

/** Reads the message and the error of a structured log line. */
function messageInJson(line: string): string | undefined {
  const field = (names: string): string | undefined =>
    new RegExp(`"(?:${names})": ?"((?:[^"\\\\]|\\\\.)+)"`).exec(line)?.[1]
  const parts = line.startsWith('{') ? present(field('msg|message'), field('error|err')) : []
  return parts.length > 0 ? parts.join(': ') : undefined
}

/** Quotes the error without a timestamp and process ID, so that the finding stays the same from one run to the next. */
export function quoted(error: string): Prose {
  const text = messageInJson(error) ?? error.replace(/^.*\d\d:\d\d:\d\d\S* (\[\w+\] )?(\d+#\d+: )?/, '')
  return code(cutShort(text.trim(), quoteMax))
}

function isPrinted({ line }: Occurrence, word: string): boolean {
  return line
    .split(word)
    .slice(0, -1)
    .every((before) => printing.test(before))
}

/** Blames the file, and perhaps the line, that the error names, if the file comes from a ConfigMap or Secret. */
function inMountedFile(error: string, subject: ContainerSubject): Explanation | undefined {
  const named = pathsIn(error)
  const file = mountedFiles(subject).find(({ path }) => named.includes(path))
  if (!file) return undefined
  const after = error.slice(error.lastIndexOf(file.path) + file.path.length)
  const number = Number((/^['"]?: ?(\d+)/.exec(after) ?? /\bline:? (\d+)/i.exec(error))?.[1])
  const line = file.text.split('\n')[number - 1]?.trim()
  if (line === undefined && /denied|read-only/i.test(error)) return undefined
  // A script in the file may only be reporting that something else failed.
  if (line === undefined && callError.test(error)) return undefined
  const place = line === undefined ? file.place : prose`line ${number} of ${file.place}`
  return {
    why: prose`Its error message points to ${place}${file.isSecret ? '' : prose`: ${quoted(error)}`}.`,
    suspects: [line === undefined ? withoutValue(file.suspect()) : file.suspect(line)],
    fix: line === undefined ? 'Correct the file' : `Correct line ${number} of the file`,
  }
}

/** Blames the line that the error quotes, if a file from a ConfigMap or Secret has that whole line. */
function quotedLine(error: string, subject: ContainerSubject): Explanation | undefined {
  const line = /^>>> '(.+)'$/.exec(error.trim())?.[1]
  if (line === undefined) return undefined
  for (const file of mountedFiles(subject)) {
    const number = file.text.split('\n').findIndex((each) => each.trim() === line) + 1
    if (number > 0)
      return {
        why: prose`Its error message quotes line ${number} of ${file.place}.`,
        suspects: [file.suspect(line)],
        fix: `Correct line ${number} of the file`,
      }
  }
  return undefined
}

/** Blames a variable that the log asks for, and that is not set. */
function unsetVariable(lines: readonly string[], subject: ContainerSubject): Explanation | undefined {
  const errors = errorsIn(lines).filter((line) => unsetWords.test(line))
  if (errors.length === 0) return undefined
  const variables = variablesOf(subject)
  const namesIn = (some: readonly string[]): string[] =>
    (some.join('\n').match(/\b[A-Z][A-Z\d]*(?:_[A-Z\d]+)+\b|(?<=: |\$)[A-Z]{3,}(?=: (?:param|unbound))/g) ?? []).filter(
      (name) => !variables.some((each) => each.name === name),
    )
  for (const name of namesIn(lines)) {
    const near = variables.find((each) => isNear(each.name, name))
    if (near)
      return {
        why: prose`Its log says that it needs variable ${code(name)}, but the container has ${code(near.name)} instead.`,
        suspects: [near.declaration()],
        fix: prose`Rename variable ${code(near.name)} to ${code(name)}`,
      }
  }
  const [name] = namesIn(errors.toReversed())
  if (!name || subject.spec.envFrom?.length) return undefined
  const uses = occurrences(name, commandInputs(subject))
  if (uses.length > 0 && uses.every((use) => isPrinted(use, name))) return undefined
  return {
    why: prose`Its log says that it needs variable ${code(name)}, which is not set.`,
    suspects: [withoutValue(containerField(subject, ['env']))],
    fix: prose`Set variable ${code(name)}`,
  }
}

/**
 * Blames a `command` for a program that refuses root. It skips the entrypoint, in which database images switch to their
 * own user.
 */
function skippedEntrypoint(lines: readonly string[], subject: ContainerSubject): Explanation | undefined {
  const refusesRoot = lines.some((line) => /"root" execution of|cannot be run as root|run \w+ as root/.test(line))
  if (!refusesRoot || !subject.spec.command) return undefined
  return {
    why: prose`Its log says that the program refuses to run as root. The container's ${code('command')} replaces the image's entrypoint, which would switch to another user.`,
    suspects: [containerField(subject, ['command'])],
    fix: "Move the command to `args`, so that the image's entrypoint runs",
  }
}

/** Detects the line that the runtime prints when Linux refuses to start a command because of its size. */
export const isExecTooLong = (lines: readonly string[]): boolean =>
  lines.some((line) => /^exec \S+: argument list too long$/.test(line.trim()))

/** Reads a refused file access from an error. This is for a real cluster, which lacks the runtime's record. */
function reportedRefusal(error: string, subject: ContainerSubject): Explanation | undefined {
  const path = pathsIn(error).at(-1)
  if (!path) return undefined
  const [mountPath] = (subject.spec.volumeMounts ?? [])
    .map((each) => each.mountPath)
    .filter((each) => isBelow(path, each))
    .sort((a, b) => b.length - a.length)
  if (/permission denied/i.test(error)) {
    const user = securityField(subject, 'runAsUser')
    const why = prose`Its log says that it has no permission to access ${code(path)}. The container runs as user ${code(user.value)}.`
    return Number(user.value)
      ? { why, suspects: [user], fix: prose`Compare ${code('runAsUser')} with the owner of ${code(path)}` }
      : undefined
  }
  const type = absence.test(error) ? 'missing' : /read-only file system/i.test(error) && 'read-only'
  if (!type) return undefined
  const mount = mountPath === undefined ? undefined : { path: mountPath, mountPath }
  const { what, why, suspects, advice } = judgeRefusal({ reason: { type }, path, mount, program: '' }, subject)
  const [first, ...others] = suspects
  return first && { why: prose`Its log says that it ${what}. ${why}`, suspects: [first, ...others], fix: advice }
}

/** Finds a likely cause in the last lines that a container wrote before it failed. */
export function explainFromLog(
  lines: readonly string[],
  subject: ContainerSubject,
  hasRecord: boolean,
): Explanation | undefined {
  // The record says whether a refusal mattered, and its message does not.
  const others = lines.filter((line) => !refusalWords.test(line))
  const firstExplanation = (from: readonly string[], read: typeof inMountedFile): Explanation | undefined =>
    errorsIn(from)
      .map((error) => read(error, subject))
      .find(Boolean)
  return (
    skippedEntrypoint(lines, subject) ??
    unsetVariable(others, subject) ??
    (hasRecord ? undefined : firstExplanation(lines, reportedRefusal)) ??
    firstExplanation(hasRecord ? others : lines, inMountedFile) ??
    firstExplanation(lines, quotedLine)
  )
}

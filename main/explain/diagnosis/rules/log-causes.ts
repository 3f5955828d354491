/** The only place that reads applications' logs. It names a field only if the error itself points to it. */
import { isNear } from '../../../api/machinery/nearest-name.ts'
import { code } from '../diagnosis.ts'
import { nearestText, withoutValue } from './advice.ts'
import {
  commandInputs,
  inputsOf,
  mountedFiles,
  mountInputs,
  nearPath,
  occurrences,
  pathsIn,
  placeOf,
  variablesOf,
  volumeFiles,
  type Occurrence,
} from './container-inputs.ts'
import { containerField, securityField, type ContainerSubject, type Lead } from './container-subject.ts'
import { present } from '../present.ts'

const errorWords =
  /error|emerg|fatal|panic|fail|invalid|illegal|unknown|unrecogni|unexpected|cannot|can't|can not|could not|couldn't|unable|not found|no such|not exist|denied|read-only|\bbad\b|missing|required|must |not set|unbound|list too long|^>>> /i
const harmless = /\b(info|notice|debug|warn|warning)\b[\]:]/i
/** What these quote may be right, with the fault at the other end. A failing call explains them better. */
const callError =
  /connect|timed? ?out|refused|unreachable|resolve|bad address|authenticat|access denied|forbidden|unauthori/i
const absence = /no such file|not found|not exist|nonexistent|can't cd/i
const unsetWords =
  /not (set|defined|specified|provided)|unset|unbound|undefined|required|missing|must|specify|KeyError/i
/** A script that prints the error contains its words without causing it. */
const printing = /\b(echo|printf|print|console\.\w+|raise|throw|exit\()[^;&|]*$/
const errorsReadMax = 3
const placesMax = 2
const quoteMax = 160

/** The last lines that report an error, last first. */
export function errorsIn(lines: readonly string[]): string[] {
  const usage = lines.findIndex((line) => /^usage:/i.test(line))
  return (usage < 0 ? lines : lines.slice(0, usage))
    .filter((line) => errorWords.test(line) && !harmless.test(line))
    .slice(-errorsReadMax)
    .reverse()
}

/** The message and the error of a structured log line. */
function messageInJson(line: string): string | undefined {
  const field = (names: string): string | undefined =>
    new RegExp(`"(?:${names})": ?"((?:[^"\\\\]|\\\\.)+)"`).exec(line)?.[1]
  const parts = line.startsWith('{') ? present(field('msg|message'), field('error|err')) : []
  return parts.length > 0 ? parts.join(': ') : undefined
}

/** The error without a timestamp and process ID, so that the finding stays the same from one run to the next. */
export function quoted(error: string): string {
  const text = messageInJson(error) ?? error.replace(/^.*\d\d:\d\d:\d\d\S* (\[\w+\] )?(\d+#\d+: )?/, '')
  return code(text.length > quoteMax ? `${text.slice(0, quoteMax)}…` : text.trim())
}

function isPrinted({ line }: Occurrence, word: string): boolean {
  return line
    .split(word)
    .slice(0, -1)
    .every((before) => printing.test(before))
}

/** The error names a file, and perhaps a line, that comes from a ConfigMap or Secret. */
function inMountedFile(error: string, subject: ContainerSubject): Lead | undefined {
  const named = pathsIn(error)
  const file = mountedFiles(subject).find(({ path }) => named.includes(path))
  if (!file) return undefined
  const after = error.slice(error.lastIndexOf(file.path) + file.path.length)
  const number = Number((/^['"]?: ?(\d+)/.exec(after) ?? /\bline:? (\d+)/i.exec(error))?.[1])
  const line = file.text.split('\n')[number - 1]?.trim()
  if (line === undefined && /denied|read-only/i.test(error)) return undefined
  // A script in the file may only be reporting that something else failed.
  if (line === undefined && callError.test(error)) return undefined
  const place = line === undefined ? file.place : `line ${number} of ${file.place}`
  return {
    why: `Its error points to ${place}${file.isSecret ? '' : `: ${quoted(error)}`}.`,
    suspects: [line === undefined ? withoutValue(file.suspect()) : file.suspect(line)],
    fix: line === undefined ? 'Correct the file' : `Correct line ${number}`,
  }
}

/** The error names a path that does not exist, while a mount or a mounted file has nearly that path. */
function besideMount(error: string, subject: ContainerSubject): Lead | undefined {
  if (!absence.test(error)) return undefined
  const files = mountedFiles(subject)
  const mounts = mountInputs(subject)
  for (const path of pathsIn(error)) {
    const asked = occurrences(path, inputsOf(subject)).filter((each) => !isPrinted(each, path))
    const ends = asked.slice(0, 1).map(({ input, line }) => input.suspect(line))
    const prefix = (mount: string): string => path.split('/').slice(0, mount.split('/').length).join('/')
    const isMounted = mounts.some(({ text }) => prefix(text) === text)
    const mount = isMounted ? undefined : mounts.find(({ text }) => isNear(prefix(text), text))
    const opening = `It cannot find ${code(path)}`
    if (mount)
      return {
        why: `${opening}, and its volume is mounted at ${code(mount.text)}.`,
        suspects: [mount.suspect(), ...ends],
        fix: 'Make the two paths agree',
      }
    const siblings = files.filter((file) => file.path.replace(/[^/]+$/, '') === path.replace(/[^/]+$/, ''))
    const file = siblings.find((each) => isNear(each.path, path)) ?? siblings[0]
    if (!file || files.some((each) => each.path === path) || !isMounted) continue
    const key = withoutValue(file.suspect())
    return {
      why: `${opening}, and the volume there has ${code(file.path)}, from ${file.place}.`,
      suspects: ends[0] ? [ends[0], key] : [key],
      fix: 'Make the two file names agree',
    }
  }
  return undefined
}

/** The error names a path that does not exist, while a volume that the container does not mount has that file or name. */
function inUnmountedVolume(error: string, subject: ContainerSubject): Lead | undefined {
  if (!absence.test(error)) return undefined
  const mounts = subject.spec.volumeMounts ?? []
  const unmounted = (subject.object.spec?.volumes ?? []).filter(
    ({ name }) => !mounts.some((each) => each.name === name),
  )
  for (const path of pathsIn(error)) {
    if (mounts.some(({ mountPath }) => `${path}/`.startsWith(mountPath.replace(/\/?$/, '/')))) continue
    const volume =
      unmounted.find((each) => volumeFiles(subject, each).some(([file]) => path.endsWith(`/${file}`))) ??
      unmounted.find(({ name }) => path.split('/').includes(name))
    if (volume)
      return {
        why: `It cannot find ${code(path)}, and does not mount the pod's volume ${code(volume.name)}.`,
        suspects: [withoutValue(containerField(subject, ['volumeMounts']))],
        fix: `Mount volume ${volume.name}`,
      }
  }
  return undefined
}

/** The error names a path that the pod's own settings keep the container from writing. */
function notWritable(error: string, subject: ContainerSubject): Lead | undefined {
  const { object: pod, spec } = subject
  const path = pathsIn(error).at(-1)
  if (!path) return undefined
  const mounts = spec.volumeMounts ?? []
  const index = mounts.findLastIndex(({ mountPath }) => `${path}/`.startsWith(mountPath.replace(/\/?$/, '/')))
  const isReadOnly = /read-only file system/i.test(error)
  const opening = `It cannot write ${code(path)}`
  if (isReadOnly && mounts[index]?.readOnly)
    return {
      why: `${opening}, which is in a read-only mount.`,
      suspects: [containerField(subject, ['volumeMounts', index, 'readOnly'])],
      fix: 'Mount a writable volume there',
    }
  if (index >= 0) return undefined
  if (isReadOnly && spec.securityContext?.readOnlyRootFilesystem)
    return {
      why: `${opening}, because readOnlyRootFilesystem is set and no volume is mounted there.`,
      suspects: [containerField(subject, ['securityContext', 'readOnlyRootFilesystem'])],
      fix: 'Mount an emptyDir volume where it writes',
    }
  const user = spec.securityContext?.runAsUser ?? pod.spec?.securityContext?.runAsUser
  if (!user || !/permission denied/i.test(error)) return undefined
  return {
    why: `It runs as user ${code(user)}, which has no permission for ${code(path)} in its image.`,
    suspects: [securityField(subject, 'runAsUser')],
    fix: 'Use a user that the image supports, or mount a volume there',
  }
}

/** The words that an error singles out, the most specific first. */
function wordsNamedIn(error: string): string[] {
  const phrases = [...error.matchAll(/(?<!\w)(?:'([^']+)'|"([^"]+)"|‘([^’]+)’)(?!\w)/g)].map(
    ([, ...groups]) => groups.find(Boolean) ?? '',
  )
  const option = /(?:option|flag)(?: provided but not defined)?(?: --|:)? '?(-{0,2}[\w-]+)'?$/.exec(error)?.[1]
  // Redis quotes a whole directive, and a shell puts the word between colons.
  const directive = error.startsWith('>>> ') ? (phrases[0]?.match(/[^\s"]+/g) ?? []).reverse() : []
  const between = /: ([^\s:]+): (?:command )?not found/.exec(error)?.[1]
  const words = [option?.length === 1 ? `-${option}` : option, between, ...directive, ...phrases, ...pathsIn(error)]
  return words.flatMap((word) => (word && word.length > 1 && !/\s/.test(word) ? word : []))
}

/** The error quotes a word that the container was given. */
function inInput(error: string, subject: ContainerSubject): Lead | undefined {
  if (callError.test(error)) return undefined
  const inputs = inputsOf(subject)
  const program = subject.spec.command?.[0]
  const named = wordsNamedIn(error).flatMap((word) => {
    const found = occurrences(word, inputs).filter((each) => !isPrinted(each, word) && each.line !== program)
    return found[0] && found.length <= placesMax ? [{ word, found, first: found[0] }] : []
  })
  const best = named.find(({ first }) => !first.input.isSecret) ?? named[0]
  if (!best) return undefined
  const { word, first } = best
  const near = word.startsWith('/') ? nearPath(word, inputs) : undefined
  const others = [...named.flatMap(({ found }) => found), ...(near ? [near] : [])]
    .filter(({ input }) => input !== first.input && !input.isSecret)
    .slice(0, placesMax)
  // Redis' line also has the directive's value, which may be a password.
  const isPrivate = named.some((each) => each.first.input.isSecret) || error.startsWith('>>> ')
  const subjectText = first.input.isSecret ? 'the value of' : `${code(word)}, from`
  return {
    why: `Its error names ${subjectText} ${placeOf(first)}${isPrivate ? '' : `: ${quoted(error)}`}.${near ? nearestText(word, [near.path], 'path') : ''}`,
    suspects: [first.input.suspect(first.line), ...others.map(({ input, line }) => input.suspect(line))],
    fix: 'Correct what the error names',
  }
}

/** The log asks for a variable that is not set. */
function unsetVariable(lines: readonly string[], subject: ContainerSubject): Lead | undefined {
  const complaints = errorsIn(lines).filter((line) => unsetWords.test(line))
  if (complaints.length === 0) return undefined
  const variables = variablesOf(subject)
  const namesIn = (some: readonly string[]): string[] =>
    (some.join('\n').match(/\b[A-Z][A-Z\d]*(?:_[A-Z\d]+)+\b|(?<=: |\$)[A-Z]{3,}(?=: (?:param|unbound))/g) ?? []).filter(
      (name) => !variables.some((each) => each.name === name),
    )
  for (const name of namesIn(lines)) {
    const near = variables.find((each) => isNear(each.name, name))
    if (near)
      return {
        why: `Its log asks for variable ${code(name)}, but it is given ${code(near.name)}.`,
        suspects: [near.declaration()],
        fix: `Rename it to ${name}`,
      }
  }
  const [name] = namesIn(complaints.toReversed())
  if (!name || subject.spec.envFrom?.length) return undefined
  const uses = occurrences(name, commandInputs(subject))
  if (uses.length > 0 && uses.every((use) => isPrinted(use, name))) return undefined
  return {
    why: `Its log asks for variable ${code(name)}, which is not set.`,
    suspects: [withoutValue(containerField(subject, ['env']))],
    fix: `Set ${name}`,
  }
}

/** The runtime's only line when Linux refuses to start the container's command for its size. */
export const isExecTooLong = (lines: readonly string[]): boolean =>
  lines.some((line) => /^exec \S+: argument list too long$/.test(line.trim()))

/** What to edit, by the last lines that a container wrote before it failed. */
export function leadInLog(lines: readonly string[], subject: ContainerSubject): Lead | undefined {
  const errors = errorsIn(lines)
  const firstLead = (read: (error: string, subject: ContainerSubject) => Lead | undefined): Lead | undefined =>
    errors.map((error) => read(error, subject)).find(Boolean)
  return (
    unsetVariable(lines, subject) ??
    firstLead(besideMount) ??
    firstLead(inUnmountedVolume) ??
    firstLead(notWritable) ??
    firstLead(inMountedFile) ??
    firstLead(inInput)
  )
}

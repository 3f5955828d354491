import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { asSentence, capitalized } from '../../../preload/contract/letter-case.ts'
import { criWords } from '../../../preload/contract/work-wording.ts'
import { secondsText } from '../../../preload/contract/shutdown-text.ts'
import type {
  CallRecord,
  CriContainer,
  CriImage,
  CriRecord,
  CriSandbox,
  CriView,
} from '../../../preload/contract/topics/node.ts'
import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { isSystemPod } from '../../shared/api/system-names.ts'
import { briefError, podText, type Story } from '../node/story.ts'

export const shortImage = (image: string): string => image.split('@')[0]!.split('/').at(-1)!

/** Short names, except where two images would then have the same one. */
export function imageLabels(names: readonly string[]): string[] {
  const shorts = [...new Set(names)].map(shortImage)
  return names.map((name) => {
    const short = shortImage(name)
    return shorts.indexOf(short) === shorts.lastIndexOf(short) ? short : name
  })
}

export const imageName = ({ repoTags, id }: CriImage): string => repoTags[0] ?? id.slice(0, 19)

const isTeardown = ({ method }: CallRecord): boolean => /^(Stop|Remove)/.test(method)

export function containerMark({ state, exitCode }: CriContainer): HealthMark {
  return state === 'running' ? 'running' : state === 'created' ? 'pending' : exitCode === 0 ? 'completed' : 'failed'
}

/** Each pod's newest sandbox: the user's first, then those that run, and then the newest. */
export function sandboxesOf({ sandboxes }: CriView): CriSandbox[] {
  return [...new Map(sandboxes.map((each) => [each.pod, each])).values()].sort(
    (a, b) =>
      Number(isSystemPod(a.pod)) - Number(isSystemPod(b.pod)) ||
      Number(b.state === 'ready') - Number(a.state === 'ready') ||
      a.ageMs - b.ageMs,
  )
}

export function containersOf({ containers }: CriView, sandbox: CriSandbox | undefined): CriContainer[] {
  return [
    ...new Map(
      containers.filter(({ sandboxId }) => sandboxId === sandbox?.id).map((each) => [each.name, each]),
    ).values(),
  ]
}

/** A pod as the runtime has it now, with the calls that are in progress. */
export function presentRecord(view: CriView, pod: string | undefined): CriRecord | undefined {
  const sandbox = view.sandboxes.findLast((each) => each.pod === pod)
  const containers = containersOf(view, sandbox)
  const images = view.images.filter(({ id }) => containers.some(({ imageId }) => imageId === id))
  const calls = view.calls.filter((call) => call.pod === pod && call.pending)
  return sandbox && { pod, calls, sandbox, containers, images }
}

/** Adds the ports, processes and usage of what still runs, which change without a call. */
export function withUsage(record: CriRecord, view: CriView | undefined): CriRecord {
  const now = view?.sandboxes.find(({ id }) => id === record.sandbox?.id)
  if (!view || !now || !record.sandbox) return record
  const containers = record.containers.map((then) => {
    const running = view.containers.find(({ id, state }) => id === then.id && state === 'running')
    return running && then.state === 'running'
      ? { ...then, processes: running.processes, memoryBytes: running.memoryBytes }
      : then
  })
  const runs = containers.some(({ state }) => state === 'running')
  return { ...record, containers, sandbox: { ...record.sandbox, ports: runs ? now.ports : [] } }
}

/** Of a pod that is gone, only the calls that took it apart. */
export function callsOf({ calls, sandbox }: CriRecord): readonly CallRecord[] {
  return !sandbox && calls.some(isTeardown) ? calls.filter(isTeardown) : calls
}

/** What was asked for, in plain words: `Start nginx`. */
function callDeed({ method, container, about }: CallRecord): string {
  const [, todo, object] = criWords(method)
  const name = method.endsWith('Image') ? shortImage(about) : (container ?? 'pod')
  return `${todo} ${object.startsWith('the network') ? 'network' : object.replace(/# \w+/, name)}`
}

export const callLabel = (call: CallRecord): string => capitalized(callDeed(call))

function stopText({ stop, container, pending, durationMs }: CallRecord): string {
  if (!stop) return `Container ${container} was not running.`
  const { signal, graceSeconds, exitCode, killed } = stop
  if (signal === 'SIGKILL') return `The runtime sent ${container} SIGKILL at once.`
  const sent = `The runtime sent ${container} ${signal}`
  if (pending) return `${sent}, and gave it ${graceSeconds} s to exit.`
  if (killed) return `${sent}. It still ran after ${secondsText(durationMs)}, so SIGKILL followed.`
  return `${sent}, and it exited with code ${exitCode} after ${secondsText(durationMs)}.`
}

export function callText(call: CallRecord, { sandbox }: CriRecord): string {
  const { method, container, about, error, pending } = call
  if (error) return asSentence(briefError(error))
  if (method === 'StopContainer') return stopText(call)
  const texts: Readonly<Record<string, string>> = {
    RunPodSandbox: sandbox?.hostNetwork
      ? 'The runtime created a sandbox that uses the node’s own network.'
      : `The runtime created the sandbox, and the network plugin (CNI) gave it ${sandbox?.ips[0] ?? 'an IP'}.`,
    PullImage: `The runtime ${pending ? 'began to fetch' : 'fetched'} any layers of ${about} that the node lacked.`,
    RemoveImage: `The runtime deleted ${about} from the node.`,
    CreateContainer: `The runtime prepared ${container}: its image’s files, its mounts and its limits.`,
    StartContainer: `The first process of ${container} started, in the sandbox’s network.`,
    Exec: `The runtime started one more process in ${container}, with the same files and network.`,
    Attach: `The runtime connected the client to the streams of the first process of ${container}.`,
    RemoveContainer: `The runtime deleted ${container} and the files that it wrote.`,
    StopPodSandbox: 'The sandbox stopped, and gave up its network.',
    RemovePodSandbox: 'The runtime deleted the sandbox. The images stayed on the node.',
  }
  return texts[method] ?? `The runtime changed the limits of ${container ?? 'the sandbox'} in place.`
}

type Words = readonly [mark: HealthMark, text: Prose, cause?: string]

function podOf({ pod }: CriRecord): Prose {
  const [namespace = '', name = ''] = pod?.split('/') ?? []
  return podText(namespace, name)
}

const networkOf = ({ sandbox }: CriRecord): Prose =>
  sandbox?.hostNetwork ? 'the node’s IP' : prose`IP ${code(sandbox?.ips[0])}`

function stopWords({ stop, pending }: CallRecord, container: Prose): Words {
  const signal = stop ? ` with ${stop.signal}` : ''
  if (pending) return ['terminating', prose`The runtime began to stop ${container}${signal}.`]
  if (stop?.killed && stop.signal !== 'SIGKILL')
    return ['completed', prose`The runtime killed ${container}, which kept running after ${stop.signal}.`]
  return ['completed', prose`The runtime stopped ${container}${signal}.`]
}

function words(record: CriRecord): Words {
  const { sandbox, containers, calls } = record
  const pod = podOf(record)
  const network = networkOf(record)
  const exited = containers.find((each) => each.name === record.exited)
  if (exited) {
    const text = prose`The runtime saw container ${code(exited.name)} of ${pod} exit with code ${exited.exitCode}.`
    return [exited.exitCode === 0 ? 'completed' : 'failed', text]
  }
  const last = calls.at(-1)
  if (!last) return ['unknown', sandboxText(record, true)]

  const did = (mark: HealthMark, deed: Prose): Words => [mark, prose`The runtime ${deed}.`]
  const container = prose`container ${code(last.container)} in ${pod}`
  const image = prose`image ${code(shortImage(last.about))}`
  const forPod = record.pod === undefined ? '' : prose` for ${pod}`
  if (last.error) {
    const deed = last.method === 'PullImage' ? prose`pull ${image}` : callDeed(last)
    return ['failed', prose`The runtime could not ${deed}${forPod}.`, callText(last, record)]
  }
  switch (last.method) {
    case 'RunPodSandbox':
      return did('pending', prose`created the sandbox of ${pod}, with ${network}`)
    case 'PullImage':
      return did('pending', prose`${last.pending ? 'began to pull' : 'pulled'} ${image}${forPod}`)
    case 'RemoveImage':
      return did('completed', prose`deleted ${image} from the node`)
    case 'CreateContainer':
      return did('pending', prose`created ${container}, with no process yet`)
    case 'StartContainer': {
      const isRestart = containers.some((each) => each.name === last.container && each.attempt > 0)
      const built = calls.some(({ method, traceId }) => method === 'RunPodSandbox' && traceId === last.traceId)
      if (built && !isRestart)
        return did(
          'running',
          prose`built ${pod}: a sandbox with ${network} and ${counted(containers.length, 'container')}`,
        )
      return did('running', prose`${isRestart ? 'restarted' : 'started'} ${container}, which had ${network}`)
    }
    case 'Exec':
      return did('running', prose`ran a command in container ${code(last.container)} of ${pod}`)
    case 'Attach':
      return did('running', prose`connected a terminal to ${container}`)
    case 'StopContainer':
      return stopWords(last, container)
    case 'RemoveContainer':
      return did('completed', prose`deleted ${container}`)
    case 'StopPodSandbox':
      return did('completed', prose`stopped the sandbox of ${pod}, and kept its containers for their logs`)
    case 'RemovePodSandbox':
      return did(
        'completed',
        sandbox ? prose`removed an old sandbox of ${pod}` : prose`removed ${pod}, and kept its images`,
      )
    default:
      return did('running', prose`resized ${pod}, whose processes kept running`)
  }
}

/** Says how a pod's sandbox stands, or how it stood if the record is recalled from the history. */
export function sandboxText(record: CriRecord, isRecalled: boolean): Prose {
  const pod = podOf(record)
  if (record.sandbox?.state !== 'ready') return prose`The sandbox of ${pod} ${isRecalled ? 'was' : 'is'} stopped.`
  const { length } = record.containers.filter(({ state }) => state === 'running')
  const running = length > 0 ? counted(length, 'running container') : 'no running container'
  return prose`${capitalized(pod)} ${isRecalled ? 'had' : 'has'} a sandbox with ${running}.`
}

/** Each step is a call. */
export function runtimeStory(record: CriRecord): Story {
  const [mark, text, cause] = words(record)
  const steps = callsOf(record).map((call) => `${call.method}: ${callText(call, record)}`)
  return { mark, text, cause, steps }
}

import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { capitalized, lowerFirst } from '../../../preload/contract/letter-case.ts'
import { criWords } from '../../../preload/contract/work-wording.ts'
import { secondsText } from '../../../preload/contract/shutdown-text.ts'
import type { CallRecord, CriContainer, CriRecord, CriSandbox, CriView } from '../../../preload/contract/topics/node.ts'
import { isSystemNamespace } from '../../../main/explain/objects/workloads.ts'
import { counted } from '../../../main/text/number.ts'
import { briefError, podText, sentence, type Story } from '../node/story.ts'

export const shortImage = (image: string): string => image.split('@')[0]!.split('/').at(-1)!
const isTeardown = ({ method }: CallRecord): boolean => /^(Stop|Remove)/.test(method)

export function containerMark({ state, exitCode }: CriContainer): HealthMark {
  return state === 'running' ? 'running' : state === 'created' ? 'pending' : exitCode === 0 ? 'completed' : 'failed'
}

/** Each pod's newest sandbox: the user's first, and then the newest. */
export function sandboxesOf({ sandboxes }: CriView): CriSandbox[] {
  return [...new Map(sandboxes.map((each) => [each.pod, each])).values()].sort(
    (a, b) => Number(isSystemNamespace(a.pod)) - Number(isSystemNamespace(b.pod)) || a.ageMs - b.ageMs,
  )
}

export function containersOf({ containers }: CriView, sandbox: CriSandbox | undefined): CriContainer[] {
  return [
    ...new Map(
      containers.filter(({ sandboxId }) => sandboxId === sandbox?.id).map((each) => [each.name, each]),
    ).values(),
  ]
}

/** A pod of which the history has no record, as the runtime has it now. */
export function presentRecord(view: CriView, pod: string | undefined): CriRecord | undefined {
  const sandbox = view.sandboxes.findLast((each) => each.pod === pod)
  const containers = containersOf(view, sandbox)
  const images = view.images.filter(({ id }) => containers.some(({ imageId }) => imageId === id))
  return sandbox && { pod, calls: [], sandbox, containers, images }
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
export function callLabel({ method, container, about }: CallRecord): string {
  const [, todo, object] = criWords(method)
  const name = method.endsWith('Image') ? shortImage(about) : (container ?? 'pod')
  return `${capitalized(todo)} ${object.startsWith('the network') ? 'network' : object.replace(/# \w+/, name)}`
}

const callerText = ({ client }: CallRecord): string => (client === 'kubelet' ? 'the kubelet' : client)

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
  if (error) return sentence(briefError(error))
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

type Words = readonly [mark: HealthMark, headline: string, reason: string]

function exitWords({ name, exitCode, reason }: CriContainer, pod: string): Words {
  return [
    exitCode === 0 ? 'completed' : 'failed',
    `Container ${name} of ${pod} exited with code ${exitCode}${reason ? ` (${reason})` : ''}.`,
    'The runtime reported that to the kubelet, which decides on a restart.',
  ]
}

function words(record: CriRecord): Words {
  const { sandbox, containers, calls } = record
  const [namespace = '', name = ''] = record.pod?.split('/') ?? []
  const pod = podText(namespace, name)
  const network = sandbox?.hostNetwork ? 'the node’s network' : `IP ${sandbox?.ips[0]}`
  const contents = `a sandbox with ${network}, around ${counted(containers.length, 'container')}`
  const exited = containers.find((each) => each.name === record.exited)
  if (exited) return exitWords(exited, pod)
  const last = calls.at(-1)
  if (!last && sandbox?.state === 'ready') return ['running', `Runs ${pod}:`, `${contents}.`]
  if (!last) return ['completed', `The sandbox of ${pod} is stopped.`, 'Its exited containers stay for their logs.']

  const text = callText(last, record)
  const asked = `because ${callerText(last)} asked`
  const inPod = record.pod === undefined ? '' : ` for ${pod}`
  if (last.error) return ['failed', `Could not ${lowerFirst(callLabel(last))}${inPod} (${last.method}).`, text]
  switch (last.method) {
    case 'RunPodSandbox':
      return ['pending', `Created the sandbox of ${pod},`, `${asked}. It got ${network}, and had no container yet.`]
    case 'PullImage':
      return [
        'pending',
        `${last.pending ? 'Began to pull' : 'Pulled'} image ${last.about}${inPod},`,
        `${asked}.${last.pending ? '' : ` That took ${secondsText(last.durationMs)}.`}`,
      ]
    case 'RemoveImage':
      return ['completed', `Removed image ${last.about},`, `${asked}.`]
    case 'CreateContainer':
      return ['pending', `Created container ${last.container} in ${pod},`, `${asked}. It had no process yet.`]
    case 'StartContainer': {
      const isRestart = containers.some((each) => each.name === last.container && each.attempt > 0)
      const built = calls.some(({ method, traceId }) => method === 'RunPodSandbox' && traceId === last.traceId)
      if (built) return ['running', `Built ${pod},`, `${asked}: ${contents}.`]
      const headline = `${isRestart ? 'Restarted' : 'Started'} container ${last.container} in ${pod},`
      return ['running', headline, `${asked}. It joined the existing sandbox, and shared ${network}.`]
    }
    case 'Exec':
      return [
        'running',
        `Ran a command in container ${last.container} of ${pod},`,
        `because of an exec request. ${text}`,
      ]
    case 'Attach':
      return ['running', `Attached to container ${last.container} of ${pod}.`, text]
    case 'StopContainer':
      return [
        last.pending ? 'terminating' : 'completed',
        `${last.pending ? 'Began to stop' : 'Stopped'} container ${last.container} of ${pod},`,
        `${asked}. ${text}`,
      ]
    case 'RemoveContainer':
      return ['completed', `Removed container ${last.container} of ${pod},`, `${asked}.`]
    case 'StopPodSandbox':
      return ['completed', `Stopped the sandbox of ${pod},`, `${asked}. Its exited containers stayed for their logs.`]
    case 'RemovePodSandbox':
      if (sandbox) return ['completed', `Removed an old sandbox of ${pod},`, `${asked}.`]
      return [
        'completed',
        `Removed ${pod},`,
        `${asked}. Its containers and sandbox were deleted, and its images stayed.`,
      ]
    default:
      return ['running', `Resized ${pod},`, `${asked}. Its processes kept running.`]
  }
}

/** Each step is a call. */
export function runtimeStory(record: CriRecord): Story {
  const [mark, headline, reason] = words(record)
  const steps = callsOf(record).map((call) => `${call.method}: ${callText(call, record)}`)
  return { mark, headline, reason, steps }
}

import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { CallRecord, CriContainer, CriSandbox, CriView } from '../../../preload/contract/topics/node.ts'
import { isSystemNamespace } from '../../shared/api/workloads.ts'
import { counted } from '../../shared/format/number.ts'
import { briefError, hiddenReason, nameIn, sentence, type Story } from '../node/story.ts'

/** What the runtime has of one pod. */
export interface RuntimePod {
  readonly key: string
  readonly sandbox: CriSandbox | undefined
  /** The newest attempt of each. */
  readonly containers: readonly CriContainer[]
  /** The calls that built it, or else those that took it apart. */
  readonly calls: readonly CallRecord[]
}

export const isSystemPod = (key: string): boolean => isSystemNamespace(key)
export const shortImage = (image: string): string => image.split('@')[0]!.split('/').at(-1)!
const isTeardown = ({ method }: CallRecord): boolean => /^(Stop|Remove)/.test(method)

export function containerMark({ state, exitCode }: CriContainer): HealthMark {
  return state === 'running' ? 'running' : state === 'created' ? 'pending' : exitCode === 0 ? 'completed' : 'failed'
}

/** Each pod's newest sandbox: the user's first, and then the newest. */
export function sandboxesOf({ sandboxes }: CriView): CriSandbox[] {
  return [...new Map(sandboxes.map((each) => [each.pod, each])).values()].sort(
    (a, b) => Number(isSystemPod(a.pod)) - Number(isSystemPod(b.pod)) || a.ageMs - b.ageMs,
  )
}

export function containersOf({ containers }: CriView, sandbox: CriSandbox | undefined): CriContainer[] {
  return [
    ...new Map(
      containers.filter(({ sandboxId }) => sandboxId === sandbox?.id).map((each) => [each.name, each]),
    ).values(),
  ]
}

/** A call of the user's last action. In a rollout, the new pod says more than the one that it replaced. */
export function latestCall({ calls }: CriView): CallRecord | undefined {
  const action = Math.max(1, ...calls.map((call) => (call.pod ? call.action : 0)))
  const own = calls.filter((call) => call.pod && call.action === action)
  return own.find((call) => !isTeardown(call)) ?? own[0]
}

export function runtimePod(view: CriView, key: string): RuntimePod {
  const sandbox = view.sandboxes.findLast(({ pod }) => pod === key)
  const all = view.calls.filter(({ pod, method }) => pod === key && method !== 'ExecSync')
  const current = all.slice(
    Math.max(
      0,
      all.findLastIndex(({ method }) => method === 'RunPodSandbox'),
    ),
  )
  const isGone = !sandbox && current.some(isTeardown)
  const relevant = current.filter((call) => (isGone ? isTeardown(call) : call.method !== 'RemoveContainer'))
  // Retries repeat the same calls, so only the last of each counts.
  const last = new Set(
    new Map(relevant.map((call) => [`${call.method} ${call.container ?? call.about}`, call])).values(),
  )
  return { key, sandbox, containers: containersOf(view, sandbox), calls: relevant.filter((call) => last.has(call)) }
}

export function callText(
  { method, container, about, error }: CallRecord,
  { sandbox }: RuntimePod,
  showsCauses: boolean,
): string {
  if (error) return showsCauses ? sentence(briefError(error)) : hiddenReason
  const texts: Readonly<Record<string, string>> = {
    RunPodSandbox: sandbox?.hostNetwork
      ? 'The runtime creates a sandbox that uses the node’s own network.'
      : `The runtime creates the sandbox, and the network plugin (CNI) gives it ${sandbox?.ips[0] ?? 'an IP'}.`,
    PullImage: `The runtime downloads the layers of ${about} that the node lacks.`,
    CreateContainer: `The runtime prepares ${container}: its image’s files, its mounts and its limits.`,
    StartContainer: `The first process of ${container} starts, in the sandbox’s network.`,
    Exec: `The runtime starts one more process in ${container}, with the same files and network.`,
    Attach: `The runtime connects the client to the streams of the first process of ${container}.`,
    StopContainer: `The runtime signals ${container} to stop, and kills it after the grace period.`,
    RemoveContainer: `The runtime deletes ${container} and the files that it wrote.`,
    StopPodSandbox: 'The sandbox stops, and gives up its network.',
    RemovePodSandbox: 'The runtime deletes the sandbox. The images stay on the node.',
  }
  return texts[method] ?? `The runtime changes the limits of ${container ?? 'the sandbox'} in place.`
}

function words(pod: RuntimePod, showsCauses: boolean): [HealthMark, string, string] {
  const { key, sandbox, containers, calls } = pod
  const name = `${isSystemPod(key) ? 'system ' : ''}pod ${nameIn(key)}`
  const last = calls.at(-1)
  if (last?.error) return ['failed', `${last.method} failed for ${name}.`, callText(last, pod, showsCauses)]
  if (last?.pending)
    return ['pending', `The kubelet called ${last.method} for ${name}.`, callText(last, pod, showsCauses)]
  if (!sandbox)
    return [
      'completed',
      `Removed ${name},`,
      'because the kubelet asked. Its containers and sandbox are gone, and its images stay.',
    ]
  if (sandbox.state !== 'ready')
    return ['completed', `Stopped the sandbox of ${name}.`, 'Its exited containers stay for their logs.']
  const crashed = containers.find((container) => containerMark(container) === 'failed')
  if (crashed)
    return [
      'failed',
      `Container ${crashed.name} of ${name} exited with code ${crashed.exitCode} (${crashed.reason}).`,
      'The sandbox keeps its IP, and the kubelet decides on a restart.',
    ]
  const network = sandbox.hostNetwork ? 'the node’s network' : `IP ${sandbox.ips[0]}`
  if (!last)
    return ['running', `Runs ${name}:`, `a sandbox with ${network}, around ${counted(containers.length, 'container')}.`]
  if (last.method === 'Exec')
    return [
      'running',
      `Ran a command in container ${last.container} of ${name},`,
      'because of an exec request. It was one more process there, with the same files and network.',
    ]
  if (last.method === 'StopContainer')
    return ['completed', `Stopped container ${last.container} of ${name}.`, 'The sandbox keeps its IP.']
  if (last.method.startsWith('Update'))
    return ['running', `Resized ${name},`, 'because the kubelet asked. Its processes kept running.']
  const started = containers.find((each) => each.name === last.container && last.method === 'StartContainer')
  if (started && (started.attempt > 0 || last.action > calls[0]!.action))
    return [
      'running',
      `${started.attempt > 0 ? 'Restarted' : 'Started'} container ${started.name} in ${name},`,
      `because the kubelet asked. It joined the existing sandbox, and shares ${network}.`,
    ]
  return [
    containers.length > 0 ? 'running' : 'pending',
    `Built ${name},`,
    `because the kubelet asked: a sandbox with ${network}, around ${counted(containers.length, 'container')}.`,
  ]
}

/** Each step is a call. */
export function runtimeStory(pod: RuntimePod | undefined, showsCauses: boolean): Story {
  if (!pod)
    return {
      mark: 'unknown',
      headline: 'This node has no sandboxes.',
      reason: 'The kubelet has not asked for one.',
      steps: [],
    }
  const [mark, headline, reason] = words(pod, showsCauses)
  const steps = pod.calls.map((call) => `${call.method}: ${callText(call, pod, showsCauses)}`)
  return { mark, headline, reason, time: pod.calls.at(-1)?.time, steps }
}

import { throttledShareMax } from '../../../../preload/contract/topics/pod-interior.ts'
import type { Pod } from '../../../../main/api/generated/types.ts'
import type { HealthMark } from '../../../../main/api/kinds/kind.ts'
import { failingStage } from '../../../../main/explain/diagnosis/judges/container.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import { nextStartText, restartPolicyOf, whyFinal } from '../../answers/restarts/restart-text.ts'
import { argvText, brief, commandOf } from '../../parts/container-text.ts'
import { type ContainerView } from './containers.ts'
import { placeText, retryText } from './image.ts'
import { probeLanes, servicesText } from './probes.ts'
import { resourceBars } from './resources.ts'

export type PartName = 'image' | 'command' | 'environment' | 'mounts' | 'resources' | 'probes' | 'runs' | 'termination'

/** Something about a container that the verdict could tell, and the part that shows it. */
export interface Concern {
  readonly container: ContainerView
  readonly part: PartName
  readonly mark: HealthMark
  readonly text: string
}

export interface Circumstances {
  readonly pod: Pod
  readonly now: number
  /** Those that select the pod, and heed its readiness. */
  readonly services: readonly string[]
  /** When outdated volumes are rewritten: "in 20s". */
  readonly refresh: string
  /** A finding says why the pod fails, so a concern only says what follows from that. */
  readonly isDiagnosed: boolean
}

type Rule = (container: ContainerView, circumstances: Circumstances) => Omit<Concern, 'container'> | undefined

/** A restart stays the main news for this long. */
const recentMs = 600_000
const nouns = { init: 'Init container', sidecar: 'Sidecar', app: 'Container', ephemeral: 'Ephemeral container' }
const titleOf = ({ role, name }: ContainerView): string => `${nouns[role]} ${name}`

const pullFailure: Rule = (container, { now }) => {
  if (failingStage(container.status) !== 'pull') return undefined
  const image = container.interior?.image
  const [place] = image?.elsewhere ?? []
  const isRetried = /^(ErrImagePull|ImagePullBackOff)$/.test(container.status?.state?.waiting?.reason ?? '')
  let next = isRetried ? ` ${retryText(image, now)}, and doubles its wait up to 5 minutes (ImagePullBackOff).` : ''
  if (place && (!isRetried || (place.tool && !image?.storedId)))
    next = ` It is only in ${placeText(place)}: push it to a registry, or load it onto the node.`
  return { part: 'image', mark: 'failed', text: `${titleOf(container)} waits for its image.${next}` }
}

const creationFailure: Rule = (container) => {
  if (failingStage(container.status) !== 'creation') return undefined
  const part = container.interior?.environmentProblem ? 'environment' : 'command'
  return { part, mark: 'failed', text: `The kubelet keeps trying to create container ${container.name}.` }
}

/** How the last finished run ended, as a sentence. */
function lastEnd(container: ContainerView, pod: Pod): Pick<Concern, 'part' | 'text'> | undefined {
  const { spec, lane, interior } = container
  const run = lane?.runs.findLast(({ end }) => end !== undefined)
  if (!run) return undefined
  const title = titleOf(container)
  if (run.ending === 'liveness' || run.ending === 'startup') return { part: 'probes', text: `${title} ${run.cause}.` }
  if (run.ending === 'out-of-memory') return { part: 'resources', text: `${title} ${run.cause}.` }
  if (interior?.startError) return { part: 'command', text: `${title} could not start its command.` }
  // Only the kubelet's history rules out that a probe had the process stopped.
  const mayBeKilled = !interior && (spec.livenessProbe ?? spec.startupProbe) !== undefined
  if (run.ending !== 'exited' || run.exit?.exitCode !== 0 || mayBeKilled)
    return { part: 'runs', text: `${title} ${run.cause}.` }
  const command = commandOf(spec, interior?.command)
  const what = command ? `its command, ${brief(argvText(command), 40)},` : 'its command'
  const policy = whyFinal(pod, spec, 0) ? '' : `, and restartPolicy ${restartPolicyOf(pod, spec)} restarts it even then`
  return { part: 'runs', text: `${title} ended because ${what} finished with code 0${policy}.` }
}

function ended(container: ContainerView, { pod, now }: Circumstances, mark: HealthMark): ReturnType<Rule> {
  const end = lastEnd(container, pod)
  return end && container.lane && { ...end, mark, text: `${end.text} ${nextStartText(pod, container.lane, now)}` }
}

const isDone = ({ spec, status }: ContainerView, pod: Pod): boolean =>
  status?.state?.terminated?.exitCode === 0 && whyFinal(pod, spec, 0) !== undefined

const crash: Rule = (container, circumstances) => {
  const { status, role } = container
  const { pod } = circumstances
  const isOver = role === 'ephemeral' || (role === 'sidecar' && pod.status?.phase === 'Succeeded')
  const awaitsInit = status?.state?.waiting?.reason === 'PodInitializing'
  if (status?.state?.running || isDone(container, pod) || isOver || awaitsInit) return undefined
  const end = ended(container, circumstances, 'failed')
  if (!end || !container.lane || !circumstances.isDiagnosed) return end
  return {
    ...end,
    text: `${titleOf(container)} is not running. ${nextStartText(pod, container.lane, circumstances.now)}`,
  }
}

const failingProbe: Rule = (container, { pod, services, isDiagnosed }) => {
  if (!container.status?.state?.running) return undefined
  const restarts = restartPolicyOf(pod, container.spec) !== 'Never'
  const lanes = probeLanes(container, restarts, services)
  const [startup, liveness, readiness] = ['startup', 'liveness', 'readiness'].map((type) =>
    lanes.find((lane) => lane.type === type),
  )
  const title = titleOf(container)
  const concern = (mark: HealthMark, text: string): ReturnType<Rule> => ({ part: 'probes', mark, text })
  const fatal = [liveness, startup].find((lane) => lane?.state === 'failing')
  const verb = restarts ? 'restarts' : 'kills'
  if (fatal) return concern('failed', `${title} has failed its ${fatal.type} probe, so the kubelet ${verb} it now.`)
  if (liveness?.isFailing) {
    const threshold = container.spec.livenessProbe?.failureThreshold ?? 3
    return concern(
      'failed',
      `${title} fails its liveness probe. After ${threshold} failures in a row, the kubelet ${verb} it.`,
    )
  }
  if (startup && !container.status.started)
    return concern(
      'pending',
      `${title} has not passed its startup probe. Until it does, the pod is not Ready and no other probe runs.`,
    )
  if (!readiness || container.status.ready) return undefined
  const lead = isDiagnosed ? 'The pod' : `${title} has not passed its readiness probe, so the pod`
  const traffic = services.length > 0 ? ` and gets no traffic from ${servicesText(services)}` : ''
  return concern('pending', `${lead} is not Ready${traffic}. It keeps running: readiness never restarts a container.`)
}

const initializing: Rule = (container) =>
  container.role === 'init' && container.status?.state?.running
    ? {
        part: 'command',
        mark: 'pending',
        text: `${titleOf(container)} is running. The containers after it start only when it has succeeded.`,
      }
    : undefined

const staleInput: Rule = (container, { pod, refresh }) => {
  const { interior, spec } = container
  const variables = interior?.variables.filter(({ stale }) => stale).map(({ name }) => name) ?? []
  const paths = (state: string): string[] =>
    interior?.staleMounts.flatMap(
      (each) => (each.state === state && spec.volumeMounts?.[each.index]?.mountPath) || [],
    ) ?? []
  const [fixed, pending, gone] = [[...variables, ...paths('frozen')], paths('pending'), paths('gone')]
  const sentences: string[] = []
  if (fixed.length > 0) {
    const kinds = listText([
      ...(variables.length > 0 ? ['variables'] : []),
      ...(fixed.length > variables.length ? ['subPath mounts'] : []),
    ])
    sentences.push(
      `In container ${container.name}, ${listText(fixed, 2)} ${fixed.length > 1 ? 'are' : 'is'} stale: ${kinds} keep what they had at its start, until it starts again.`,
    )
  }
  if (interior?.environmentProblem && interior.basis === 'running')
    sentences.push(`The next start of ${container.name} would fail: ${interior.environmentProblem}.`)
  else if (gone.length > 0) sentences.push(`The source of ${listText(gone, 1)} is missing, so the old files stay.`)
  else if (pending.length > 0)
    sentences.push(`The files in ${listText(pending, 1)} are outdated, and are updated ${refresh}.`)
  if (sentences.length === 0 || pod.status?.phase !== 'Running') return undefined
  return { part: variables.length > 0 ? 'environment' : 'mounts', mark: 'pending', text: sentences.join(' ') }
}

const recentRestart: Rule = (container, circumstances) => {
  const last = container.lane?.runs.at(-1)
  const isRecent = last && last.end === undefined && last.start > circumstances.now - recentMs
  return isRecent && container.status?.restartCount ? ended(container, circumstances, container.mark) : undefined
}

const throttled: Rule = (container) => {
  const share = container.interior?.usage?.throttledShare ?? 0
  const limit = resourceBars(container).find(({ resource }) => resource === 'cpu')?.limit
  if (!limit || share <= throttledShareMax) return undefined
  const text = `is throttled in ${Math.round(100 * share)} % of periods by its CPU limit of ${limit.text}. That slows it, and does not kill it.`
  return { part: 'resources', mark: 'pending', text: `${titleOf(container)} ${text}` }
}

const atLimit: Rule = (container) => {
  const bar = resourceBars(container).findLast(({ isAtLimit }) => isAtLimit)
  if (!bar) return undefined
  const text =
    bar.resource === 'cpu'
      ? `runs at its CPU limit of ${bar.limit?.text}. The kernel throttles it, and does not kill it.`
      : `uses ${bar.use?.text} of its memory limit of ${bar.limit?.text}. Above that, the kernel kills it.`
  return { part: 'resources', mark: container.mark, text: `${titleOf(container)} ${text}` }
}

const completed: Rule = (container, circumstances) =>
  container.role === 'app' && circumstances.pod.status?.phase === 'Succeeded'
    ? ended(container, circumstances, 'completed')
    : undefined

/** The most pressing first. */
const rules: readonly Rule[] = [
  pullFailure,
  creationFailure,
  crash,
  failingProbe,
  initializing,
  staleInput,
  throttled,
  recentRestart,
  atLimit,
  completed,
]

export function mainConcern(containers: readonly ContainerView[], circumstances: Circumstances): Concern | undefined {
  for (const rule of rules)
    for (const container of containers) {
      const found = rule(container, circumstances)
      if (found) return { ...found, container }
    }
  return undefined
}

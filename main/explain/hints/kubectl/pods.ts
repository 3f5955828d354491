/** A pod that is not in the state which the command needs. */
import type { ContainerStatus, Pod } from '../../../api/generated/types.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { blockingInit } from '../../../api/machinery/pod.ts'
import { runsPlaceholder } from '../../diagnosis/placeholders.ts'
import { code, didYouMean, listOf, only, state, syntax, type Advice } from '../base/advice.ts'
import { diagnosed } from '../base/finding-advice.ts'
import { nameInPod } from '../base/service-names.ts'
import { useOf, withFlag, without, withWords } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { workloadOf } from '../base/owners.ts'
import { firstOf } from '../base/first-of.ts'
import { takesPod, type KubectlRun } from './run.ts'
import { objectOf } from '../base/resource-objects.ts'

const shells = ['bash', 'sh', 'ash', 'zsh']
const killed = 137
/** A status has whole seconds. */
const justNowMs = 2_000
const baseName = (path: string): string => path.split('/').at(-1) ?? ''

export function podOf(run: KubectlRun): Pod | undefined {
  const { cluster, namespace, args } = run
  const [type, name] = (args[0]?.text.includes('/') ? args[0].text : `pod/${args[0]?.text}`).split('/')
  const resource = cluster.resourceNamed(type ?? '')
  if (resource?.kind === 'Pod') return objectOf<Pod>(cluster.snapshot, resource, namespace, name ?? '')
  return cluster.snapshot.list('Pod', namespace).find((pod) => workloadOf(cluster, pod)?.name === name)
}

function endedEphemeral(run: KubectlRun, name: string, statuses: readonly ContainerStatus[]): Advice {
  const problem = prose`Container ${code(name)} has ended, and an ephemeral container never restarts`
  const running = statuses.findLast((each) => each.state?.running)?.name
  return running
    ? state(prose`${problem}. Use ${code(running)}, which is running`, withFlag(run, 'container', running))
    : state(
        prose`${problem}. Add another with ${code('kubectl debug')}, and end that command with ${code('-- sleep 3600')}`,
      )
}

function notRunning(run: KubectlRun, pod: Pod): Advice | undefined {
  const { name } = pod.metadata
  const {
    containerStatuses = [],
    initContainerStatuses = [],
    ephemeralContainerStatuses = [],
    phase,
  } = pod.status ?? {}
  const chosen = useOf(run, 'container')?.value ?? pod.spec?.containers[0]?.name
  const status = [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses].find(
    (each) => each.name === chosen,
  )
  const previous = useOf(run, 'previous')
  if (previous && status && !status.lastState?.terminated)
    return state(
      prose`Container ${code(status.name)} has not restarted, so it has no previous log. Leave out ${code(previous.text)}`,
      without(run, previous),
    )
  if (status?.state?.running) return undefined
  if (status?.state?.terminated && ephemeralContainerStatuses.includes(status))
    return run.verb === 'logs' ? undefined : endedEphemeral(run, status.name, ephemeralContainerStatuses)
  const init = blockingInit(pod)
  const waitsFor = phase === 'Succeeded' || init === status ? undefined : init
  const argv = waitsFor && run.verb === 'logs' ? withFlag(run, 'container', waitsFor.name) : undefined
  const hasEnded = phase === 'Succeeded' || phase === 'Failed'
  if (hasEnded && !waitsFor && run.verb === 'logs') return undefined
  const found = diagnosed(run.findings.findingFor(run.cluster.snapshot.get('Pod', name, run.namespace)), argv)
  if (found) return found
  if (waitsFor)
    return state(
      prose`Pod ${code(name)} is still waiting for its init container ${code(waitsFor.name)}. Check that container's log`,
      argv,
    )
  if (hasEnded)
    return state(
      prose`Pod ${code(name)} has finished, so nothing runs in it. A pod runs only as long as its command does`,
    )
  const container = prose`Container ${code(chosen ?? '')}`
  return state(
    status?.state?.terminated
      ? prose`${container} has ended`
      : prose`${container} is not running yet. Wait for it to start`,
  )
}

/** Explains why the container's runtime refused the command of `kubectl exec`, or the tar of `kubectl cp`. */
function refusedExec({ verb, argv, end, refusedSessions, findings }: KubectlRun): Advice | undefined {
  const typed = argv.slice(end + 1).join('\0')
  const session = refusedSessions.findLast(({ command }) =>
    verb === 'cp' ? command[0] === 'tar' : verb === 'exec' && command.join('\0') === typed,
  )
  return session && diagnosed(findings.findingForRefusal(session))
}

/** Explains the last failed call of a command in a container. Without a finding, it falls back on `wrongAddress`. */
function failedCall(run: KubectlRun, wrongAddress: Advice | undefined): Advice | undefined {
  const calls = run
    .failedCalls()
    .filter(({ caller }) => caller.type === 'pod' && caller.pod.namespace === run.namespace)
  return diagnosed(firstOf(calls, run.findings.findingForCall), wrongAddress?.argv) ?? wrongAddress
}

function missingProgram(run: KubectlRun): Advice | undefined {
  const { argv, end } = run
  const command = argv[end + 1] ?? ''
  const missing = run.refusedSessions.find((each) => each.programs && each.command[0] === command)
  if (!missing?.programs) return undefined
  if (/[\s|;]/.test(command))
    return syntax(
      prose`${code(command)} was taken as the name of one program. To run a command line, put ${code('sh -c')} before it`,
      argv.toSpliced(end + 1, 0, 'sh', '-c'),
    )
  if (command.startsWith('-'))
    return syntax(
      prose`${code(command)} was taken as the container's command. Put it before ${code('--')}`,
      argv.with(end, command).with(end + 1, '--'),
    )
  const programs = missing.programs()
  const problem = prose`The container's image does not have ${code(command)}`
  const name = baseName(command)
  const others = otherContainers(run)
  if (shells.includes(name)) {
    const shell = shells.find((each) => programs.includes(each))
    return shell
      ? state(prose`${problem}. Use ${code(shell)} instead`, argv.with(end + 1, shell))
      : state(prose`${problem} or any other shell. Use ${code('kubectl debug')} to add a container that has one`)
  }
  const near = programs.includes(name) ? name : only(nearestNames(name, programs))
  if (near && name.length > 2) return state(prose`${problem}. ${didYouMean(near)}`, argv.with(end + 1, near))
  if (others.length > 0)
    return state(
      prose`The pod's first container does not have ${code(command)}. Use ${code('-c')} to choose container ${listOf(others, 'or')}`,
    )
  const other = { curl: 'wget', wget: 'curl', dig: 'nslookup' }[name]
  return state(
    other && programs.includes(other)
      ? prose`${problem}. Use ${code(other)} instead`
      : prose`${problem}. A container can run only the programs that are in its image`,
  )
}

/** Explains a command of `kubectl exec` that ended together with its container, which may have restarted since. */
function endedUnderExec(run: KubectlRun, pod: Pod): Advice | undefined {
  const chosen = useOf(run, 'container')?.value ?? pod.spec?.containers[0]?.name
  const status = pod.status?.containerStatuses?.find(({ name }) => name === chosen)
  const ended = status?.state?.terminated ?? status?.lastState?.terminated
  if (run.verb !== 'exec' || run.exitCode !== killed || !ended) return undefined
  return run.now - Date.parse(ended.finishedAt ?? '') < justNowMs
    ? state(prose`Container ${code(chosen ?? '')} exited with code ${ended.exitCode}, which also ended your command`)
    : undefined
}

/** Says that a log is a placeholder's, because a pipe can filter out the line in which it says so itself. */
export function placeholderLog(run: KubectlRun): Advice | undefined {
  const { snapshot } = run.cluster
  const name = run.verb === 'logs' ? podOf(run)?.metadata.name : undefined
  const pod = name === undefined ? undefined : snapshot.get('Pod', name, run.namespace)
  const chosen = useOf(run, 'container')?.value ?? run.args[1]?.text
  const container = pod?.spec?.containers.find((each) => chosen === undefined || each.name === chosen)
  if (!pod || !container || !runsPlaceholder(pod, snapshot, [container])) return undefined
  return state(
    prose`Image ${code(container.image ?? '')} runs as a placeholder, so its log does not have the real program's output`,
  )
}

/** Explains a failed `logs`, `exec`, `attach` or `port-forward`. */
export function podAdvice(run: KubectlRun): Advice | undefined {
  const pod = takesPod(run) ? podOf(run) : undefined
  const unstarted =
    refusedExec(run) ?? missingProgram(run) ?? (pod && (endedUnderExec(run, pod) ?? notRunning(run, pod)))
  if (unstarted || !['exec', 'run'].includes(run.verb)) return unstarted
  return failedCall(run, nameInPod(run, run.end + 1, run.namespace))
}

/** Lists the containers after the first, unless the command chose one. */
function otherContainers(run: KubectlRun): string[] {
  const isChosen = useOf(run, 'container') ?? useOf(run, 'all-containers') ?? run.args[1]
  return isChosen
    ? []
    : (podOf(run)
        ?.spec?.containers.slice(1)
        .map(({ name }) => name) ?? [])
}

/** Explains an empty log in a pod with more containers, or a shell that ends at once. */
export function silentContainer(run: KubectlRun): Advice | undefined {
  const others = run.verb === 'logs' ? otherContainers(run) : []
  const other = only(others)
  if (others.length > 0)
    return state(
      prose`kubectl showed the log of the pod's first container, which is empty. Use ${code('-c')} to choose container ${listOf(others, 'or')}`,
      other ? withFlag(run, 'container', other) : undefined,
    )
  const isBareShell = run.argv.length === run.end + 2 && shells.includes(baseName(run.argv.at(-1) ?? ''))
  const hasInput = run.flags.some(({ text }) => /^(?:-\w*i|--stdin)/.test(text))
  return run.verb === 'exec' && isBareShell && !hasInput
    ? syntax(
        prose`The shell got no input, so it ended at once. Add ${code('-it')} to connect it to your terminal`,
        withWords(run, '-it'),
      )
    : undefined
}

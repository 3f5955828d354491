/** The words for the work of kubelets and container runtimes. */
import { machineOf } from '../../../../preload/contract/process-id.ts'
import { causeClause, secondsText } from '../../../../preload/contract/shutdown-text.ts'
import type { CallRecord } from '../../../../preload/contract/topics/node.ts'
import { code, joined, prose, type Prose } from '../../../text/marked-text.ts'
import { paragraph } from '../../../text/sentences.ts'
import type { ActOf } from './event.ts'
import { listed, listedNames, messageText, named, objectsText, oneOr, type Group, type Words } from './phrases.ts'

const nodesOf = ({ events }: Group): string[] =>
  [...new Set(events.map(({ record }) => machineOf(record.process)))].sort()

function kubelets(group: Group): Prose {
  const nodes = nodesOf(group)
  return nodes.length > 1 ? prose`On ${listedNames(nodes)}, the kubelet` : prose`The kubelet on ${code(nodes[0])}`
}

/** Says how the kubelet learns of new pods. */
function discoveryText(group: Group<ActOf<'admitted' | 'held' | 'synced'>>): Prose {
  const pods = named(group, 'Pod')
  if (group.shown.act.lane.static)
    return prose`reads the ${oneOr(group, 'manifest', 'manifests')} of ${pods} from the disk`
  if (nodesOf(group).length > 1) return prose`learns which of the ${pods} are bound to its node`
  return prose`learns that ${pods} ${oneOr(group, 'is', 'are')} bound to its node`
}

export function laneWords(group: Group<ActOf<'admitted' | 'held' | 'synced'>>): Words {
  const { type, lane } = group.shown.act
  const [kubelet, pods, them] = [kubelets(group), named(group, 'Pod'), oneOr(group, 'it', 'them')]
  if (type === 'held')
    return {
      noun: 'Pod',
      title: 'waiting',
      sentence: prose`${kubelet} is held, so it does not sync ${pods}.`,
    }
  if (type === 'synced')
    return {
      noun: 'Pod',
      title: 'synced',
      sentence: prose`The spec of ${pods} has changed. ${kubelet} compares the new spec with the running containers.`,
      clause: { does: (object) => prose`the kubelet notices the change to ${object}` },
    }
  const found = discoveryText(group)
  const mounts = group.events.every(({ act }) =>
    act.lane.stages.some(({ name, state }) => name === 'volumes' && state === 'done'),
  )
  const volumes = mounts ? prose`, mounts ${oneOr(group, 'its', 'their')} volumes` : ''
  return {
    noun: 'Pod',
    title: 'admitted',
    sentence: prose`${kubelet} ${found}. It admits ${them}${volumes} and asks the container runtime to run ${them}.`,
    forms: [prose`${kubelet} ${found}, and asks the runtime to run ${them}.`],
    clause: lane.static
      ? { does: (object) => prose`the kubelet reads the ${oneOr(group, 'manifest', 'manifests')} of ${object}` }
      : { does: (object) => prose`the kubelet admits ${object}`, isDetail: true },
  }
}

const hookClauses = {
  running: 'It runs the `preStop` hook before it sends the stop signal.',
  done: 'The `preStop` hook runs first, and then the stop signal is sent.',
  failed: 'The `preStop` hook fails, but the stop signal is still sent.',
  overran: 'The `preStop` hook uses up the grace period, so the kubelet stops waiting for it.',
  skipped: 'No time is left for the `preStop` hook.',
}

function graceText({ shutdown: { grace, containers } }: ActOf<'shut down'>, withValues = false): Prose {
  const outcomes = containers.flatMap(({ preStop }) => preStop?.outcome ?? [])
  const hook = outcomes.find((outcome) => outcome === 'failed' || outcome === 'overran') ?? outcomes[0]
  const cut = grace?.isShortened ? 'shortened to a total of ' : ''
  const period =
    grace && containers.length > 0 ? `The grace period is ${cut}${secondsText(grace.until - grace.from)}.` : ''
  const [only, ...others] = containers.flatMap(({ preStop }) => preStop ?? [])
  if (withValues && period && hook === 'done' && only?.until !== undefined && others.length === 0)
    return prose`${period} The ${code('preStop')} hook (${code(only.text)}) runs first and uses ${secondsText(only.until - only.from)} of that time. Then the stop signal is sent.`
  return paragraph(period, hook && hookClauses[hook])
}

export function shutdownWords(group: Group<ActOf<'shut down'>>): Words {
  const { act } = group.shown
  const { lane, shutdown } = act
  const isWhole = lane.action === 'stop'
  const pods = named(group, 'Pod')
  const what = isWhole ? pods : prose`container ${listedNames(shutdown.containers.map(({ name }) => name))} of ${pods}`
  const figures = group.count === 1 ? lane.termination?.figures : undefined
  const why = figures ? messageText(figures) : causeClause(shutdown, lane.termination?.reason, group.count > 1)
  const title = { noun: isWhole ? 'Pod' : 'container', title: 'shutdown' }
  if (!shutdown.grace && shutdown.cleanedAt === undefined)
    return { ...title, sentence: prose`${kubelets(group)} has to stop ${what}, because ${why}.` }
  const grace = [true, false]
    .map((withValues) => new Set(group.events.map((event) => graceText(event.act, withValues))))
    .find(({ size }) => size === 1)
  const verb = group.events.every((event) => event.act.shutdown.containers.length === 0) ? 'cleans up' : 'shuts down'
  const reason = prose`${kubelets(group)} ${verb} ${what}, because ${why}.`
  const hasHook = shutdown.containers.some(({ preStop }) => preStop)
  const [graceSentences = ''] = grace ?? []
  // The chapter has already told of the deletion.
  const withHook = shutdown.cause === 'deleted' ? graceSentences : paragraph(reason, graceSentences)
  return {
    ...title,
    sentence: paragraph(reason, graceSentences),
    forms: [...(hasHook && grace ? [withHook] : []), reason, prose`The kubelet stops ${what}.`],
    clause:
      shutdown.cause === 'deleted' && !hasHook ? { does: (object) => prose`the kubelet stops ${object}` } : undefined,
  }
}

const podName = ({ pod }: CallRecord): string => pod?.split('/')[1] ?? ''

/** Names a call's container within a pod that has just been named, or is called "it". */
const containerIn = (pod: Prose, { container }: CallRecord): Prose =>
  pod === 'it' ? prose`its container ${code(container)}` : prose`container ${code(container)} of ${pod}`

function stopWords(group: Group<ActOf<'called'>>, containers: Prose): Words {
  const { stop, durationMs, pending, container } = group.shown.act.call
  const sends = prose`The runtime sends ${stop!.signal} to ${containers}`
  if (pending)
    return {
      noun: 'container',
      title: 'signalled',
      sentence: prose`${sends}, and waits for ${oneOr(group, 'it', 'them')} to exit.`,
    }
  if (!stop!.killed || stop!.signal === 'SIGKILL')
    return {
      noun: 'container',
      title: 'stopped',
      sentence: prose`${sends}, and ${oneOr(group, `it exits with code ${stop!.exitCode}`, 'they exit')}.`,
    }
  const rest = oneOr(
    group,
    `It is still running after ${secondsText(durationMs)}, so the runtime`,
    'They are still running when their time is up, so the runtime',
  )
  const subject = oneOr(group, prose`Container ${code(container)} is`, `${group.count} containers are`)
  return {
    noun: 'container',
    title: 'killed',
    sentence: prose`${sends}. ${rest} sends SIGKILL.`,
    forms: [
      prose`${subject} still running ${secondsText(durationMs)} after ${stop!.signal}, so the runtime sends SIGKILL.`,
      'The runtime sends SIGKILL.',
    ],
  }
}

export function callWords(group: Group<ActOf<'called'>>): Words {
  const { events, count } = group
  const { call, isRestart, isOnly, ip } = group.shown.act
  const { method, error, pending, client } = call
  const containerOf = (each: CallRecord): Prose =>
    prose`container ${code(each.container)} of Pod ${code(podName(each))}`
  const containers = count > 1 ? `${count} containers` : containerOf(call)
  const all = (text: (each: CallRecord) => Prose): Prose => listed(events.map(({ act }) => text(act.call)).sort())
  if (error !== undefined) {
    const targets = all((each) =>
      code(method === 'PullImage' ? each.about : (each.container ?? (podName(each) || each.about))),
    )
    return {
      title: `${method} failed`,
      sentence: prose`${client === 'kubelet' ? 'The kubelet' : code(client)} calls the runtime’s ${code(method)} for ${targets}, and the call fails.`,
    }
  }
  switch (method) {
    case 'StopContainer':
      return stopWords(group, containers)
    case 'PullImage': {
      const sentence = prose`The runtime ${pending ? 'begins to pull' : 'pulls'} ${all(({ about }) => code(about))} from the registry.`
      const clause = pending
        ? { does: () => prose`the runtime begins to pull ${all(({ about }) => code(about))}` }
        : undefined
      return { noun: 'image', title: pending ? 'requested' : 'pulled', sentence, clause }
    }
    case 'RunPodSandbox': {
      const one = prose`Pod ${code(podName(call))}, with ${ip ? prose`the IP address ${code(ip)}` : 'the node’s own network'}`
      const sentence = prose`The runtime creates a sandbox for ${oneOr(group, one, `each of ${count} Pods. A sandbox holds its pod’s network`)}.`
      return { noun: 'sandbox', title: 'created', sentence }
    }
    case 'StartContainer': {
      const pods = new Set(events.map(({ act }) => act.call.pod))
      // Within one pod, the order is the point: init containers run first.
      const which =
        count > 1 && pods.size === 1
          ? prose`container ${joined([...new Set(events.map(({ act }) => code(act.call.container)))], ', then ')} of Pod ${code(podName(call))}`
          : containers
      const isPart = count === 1 && !isOnly
      const again = isRestart ? ' again' : ''
      return {
        noun: 'container',
        title: isRestart ? 'restarted' : 'started',
        isHeading: !isRestart,
        sentence: prose`The runtime creates and starts ${which}${again}, as the kubelet asked.`,
        forms: [prose`The runtime starts ${which}${again}.`],
        clause: isRestart
          ? undefined
          : { does: (pod) => prose`the runtime starts ${isPart ? containerIn(pod, call) : pod}` },
      }
    }
    case 'Exec':
      return {
        noun: 'process',
        title: 'started',
        sentence: prose`The runtime starts one more process in ${containerOf(call)}.`,
        forms: [],
      }
    case 'UpdateContainerResources':
      return {
        noun: 'container',
        title: 'resized',
        sentence: prose`The runtime changes the limits of ${containers} in place, without a restart.`,
      }
    default: {
      const targets = all((each) => {
        if (each.container) return containerOf(each)
        return each.pod ? prose`the sandbox of Pod ${code(podName(each))}` : prose`image ${code(each.about)}`
      })
      return {
        title: `${method} called`,
        sentence: prose`The runtime ${method.startsWith('Stop') ? 'stops' : 'removes'} ${targets}. The kubelet did not ask for that.`,
      }
    }
  }
}

export function editedWords({ events, shown }: Group<ActOf<'edited'>>): Words {
  const { verb, container } = shown.act.edit
  const paths = listedNames(events.map(({ subject }) => subject))
  const sentence = prose`The command ${verb} ${paths} in container ${code(container)} of ${objectsText(shown.about)}.`
  return {
    title: verb === 'writes' ? 'File written' : 'File removed',
    sentence,
    forms: [prose`The command ${verb} ${paths}.`],
  }
}

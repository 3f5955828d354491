/** A story's heading: its result, or what the cluster waits for. */
import { componentDeclarations } from '../../../../preload/contract/components.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { machineOf, processOf } from '../../../../preload/contract/process-id.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindOfKey, nameOfKey } from '../../../api/machinery/component-record.ts'
import { changesOf } from '../../objects/change-words.ts'
import { counted } from '../../../text/number.ts'
import { lengthText } from '../../../text/time.ts'
import { gone } from '../../observer/history/standing.ts'
import { isEviction, isHelmRecord, isOf, isUsers, type StoryEvent } from '../acts/event.ts'
import { commandName, objectsText, titleOf } from '../acts/phrases.ts'
import { wordsOfOne } from '../acts/table.ts'
import { isWorkload, type Ending } from '../outcome/ending.ts'
import type { Entry } from '../outcome/entries.ts'
import type { Finding } from '../outcome/findings.ts'
import { newImage } from '../outcome/turnover.ts'

/** A longer heading loses its second part. */
const headingMax = 70
const subjectMax = 50
const switches: Readonly<Record<string, string>> = { paused: 'paused', suspend: 'suspended' }

export const nameOf = (object: ObjectKey): string => capitalized(objectsText([object]))
const joined = (first: string | undefined, word: string, second: string | undefined): string | undefined =>
  first && second && `${first}, ${word} ${second}`.length <= headingMax ? `${first}, ${word} ${second}` : undefined
const runs = (entry: Entry): boolean => isWorkload(entry) || kindOfKey(entry.object) === 'Pod'

/** How an object stands that has settled. */
function settledText({ object, standing }: Entry, ending: Ending): string {
  const name = nameOf(object)
  if (standing === gone) return `${name} is gone`
  if (standing.mark === 'completed' && /^(Pod|Job)$/.test(kindOfKey(object))) return `${name} has completed`
  const own = ending.turnover.get(object)
  if (!own) return `${name} ${/^(Pod|Deployment)$/.test(kindOfKey(object)) ? 'is running' : 'no longer waits'}`
  if (own.started.size > 0 && own.stopped.size > 0 && kindOfKey(object) !== 'Pod') {
    if (ending.standing.some(({ about }) => about[0] === object)) return `${name} is partly updated`
    const image = own.started.size >= (own.desired ?? 0) ? newImage(own) : undefined
    return image ? `${nameOfKey(object)} now runs ${image}` : `${name} has replaced ${counted(own.started.size, 'pod')}`
  }
  if (
    ending.events.some(
      ({ act, about }) => act.type === 'decided' && act.decision.type === 'reuses' && about[0] === object,
    ) &&
    own.created.size === 0
  )
    return `${name} is back on its earlier pods`
  const scaled = ending.events.filter(isOf('scaled')).findLast(({ write }) => write!.object === object)?.act
  if (scaled) return `${name} now has ${scaled.to > 0 ? counted(scaled.to, 'pod') : 'no pods'}`
  if (own.stopped.size > own.created.size && !ending.events.some(isOf('resumed')))
    return `${name} has stopped ${counted(own.stopped.size - own.created.size, 'pod')}`
  if (ending.events.some(({ act, about }) => act.type === 'called' && act.isRestart && own.created.has(about[0]!)))
    return `${name} is running, after a restart`
  return own.desired === 0 || kindOfKey(object) === 'CronJob' ? `${name} is created` : `${name} is running`
}

function releaseText({ events }: Ending): string | undefined {
  const last = events.findLast((event) => event.write && isHelmRecord(event))?.write
  const { after, before } = last?.change ?? {}
  const { name, version, status } = (after ?? before)?.metadata.labels ?? {}
  if (!name) return undefined
  if (!after || status === 'uninstalled') return `Release ${name} is uninstalled`
  // A test only adds its result to the last revision.
  return status !== 'deployed' || !events.some((event) => event.act.type === 'created' && isHelmRecord(event))
    ? undefined
    : `Release ${name} ${version === '1' ? 'is installed' : `is at revision ${version}`}`
}

function reversalText({ write }: StoryEvent, { edits, events }: Ending): string {
  const { object } = edits.at(-1)!
  const name = nameOf(object)
  if (write!.effect.type === 'created') return `${name} is ${write!.object === object ? 'back' : 'replaced'}`
  const own = events.filter((event) => event.write?.object === object)
  if (write!.effect.type === 'scaled') return `${name} is scaled again, to ${own.findLast(isOf('scaled'))!.act.to}`
  if (edits.at(-1)!.effect.type !== 'created') return `${name} is changed back`
  const end = own.find(isOf('reached'))?.act.state
  return end ? `${name} was ${end}, and is deleted` : `${name} is deleted again`
}

/** What became of the objects that the user wrote. */
function editsText(ending: Ending): string | undefined {
  const { edits, results, turnover, familyOf, standing } = ending
  const last = edits.at(-1)
  if (!last) return undefined
  if (ending.reversal) return reversalText(ending.reversal, ending)
  const objects = [...new Set(edits.map(({ object }) => object))]
  const names = [objectsText(objects), objectsText(objects, 1)].find(
    ({ length }) => length <= subjectMax || objects.length === 1,
  )
  const [subject, is] = [capitalized(names ?? `${objects.length} objects`), objects.length > 1 ? 'are' : 'is']
  const all = (types: RegExp): boolean => edits.every(({ effect }) => types.test(effect.type))
  const cordon = edits.find(({ effect }) => effect.type === 'cordoned')
  const evicted = ending.events.find(({ record, write }) => write && isEviction(record))?.write
  if (ending.command?.title.endsWith(' drain') && (evicted ?? cordon))
    return `Node ${evicted?.node ?? cordon!.name} is drained`
  if (all(/^(deleted|terminating)$/)) {
    const isReplaced = objects.every(
      (object) => object !== familyOf(object) && turnover.get(familyOf(object))?.created.size,
    )
    if (isReplaced && last.kind === 'Pod') return `${subject} ${is} replaced`
    const back = ending.targets.filter((entry) => objects.includes(entry.object) && entry.standing !== gone)
    if (back.length === 0) return `${subject} ${is} gone`
    return back.length === objects.length
      ? `${subject} ${is} back`
      : `${subject} were deleted, and ${back.length} came back`
  }
  const [change, ...others] = changesOf(last.change?.before, last.change?.after, last.sentFields)
  const field = change && others.length === 0 && change.path.length === 2 ? String(change.path[1]) : ''
  const isSwitch = objects.length === 1 && Object.hasOwn(switches, field)
  if (isSwitch && change!.after) return `${subject} is ${switches[field]}`
  const active = results.filter((entry) => runs(entry) && objects.includes(entry.object) && turnover.has(entry.object))
  const [only] = active
  const hasTurned = ({ object }: Entry): boolean =>
    turnover.get(object)!.created.size + turnover.get(object)!.stopped.size > 0
  if (only && active.length === 1 && (hasTurned(only) || all(/^(created|scaled)$/))) return settledText(only, ending)
  if (active.length > 1 && all(/^created$/) && active.every((entry) => entry.standing.mark === 'running'))
    return `${capitalized(objectsText(active.map(({ object }) => object)))} are running`
  const isBound = ending.events.some(
    ({ act, write }) => act.type === 'reached' && act.state === 'Bound' && write!.object === last.object,
  )
  if (all(/^created$/)) return `${subject} ${is} ${isBound && objects.length === 1 ? 'bound' : 'created'}`
  if (objects.length > 1)
    return `${subject} are ${all(/^scaled$/) ? 'scaled' : all(/^updated$/) ? 'changed' : 'applied'}`
  if (/(cordoned|tainted)$/.test(last.effect.type)) return `${subject} is ${last.effect.type}`
  if (isSwitch) return `${subject} is resumed`
  if (ending.events.some(({ act, write }) => act.type === 'released' && write!.object === last.object))
    return `${subject} has no owner now`
  const [affected, ...more] = results.filter(
    (entry) => isWorkload(entry) && turnover.has(entry.object) && hasTurned(entry),
  )
  if (affected && more.length === 0) return settledText(affected, ending)
  const isHeld = standing.length > 0 && results.some((entry) => entry.object === last.object && isWorkload(entry))
  return `${subject} is changed${isHeld ? ', but its pods are not' : ''}`
}

/** The workload or the object that waited for this story, if it has got on. */
export function freedOf({ events, results, targets, familyOf, edits }: Ending): Entry | undefined {
  const freed = new Set(events.filter(isOf('resumed')).map(({ about }) => familyOf(about[0]!)))
  const own = [...results, ...targets].filter(
    ({ object }) => freed.has(object) && !edits.some((edit) => edit.object === object),
  )
  return own.find(runs) ?? own[0]
}

function nodeText(object: ObjectKey, { events }: Ending): string | undefined {
  const last = events.findLast(
    ({ act, write }) => write?.object === object && (act.type === 'node' || act.type === 'deleted'),
  )
  if (last?.act.type !== 'node') return last && `${nameOf(object)} is gone`
  return `${nameOfKey(object)} is ${wordsOfOne(last).title}`
}

/** A service that starts on the machine shows that it is up again. */
function hasRebooted({ fault, events }: Ending): boolean {
  if (fault?.act.state !== 'rebooting') return false
  const machine = machineOf(fault.record.process)
  return events.some(
    ({ act, record, time }) =>
      act.type === 'noted' && !act.failed && time > fault.time && machineOf(record.process) === machine,
  )
}

/** Undefined if the story has no result of its own. */
function resultText(ending: Ending): string | undefined {
  const { election, events, repair, results, edits, targets, familyOf, turnover, fault } = ending
  if (election && fault?.act.target !== 'machine') {
    const [machine, tookMs] = [machineOf(election.record.process), election.time - events[0]!.time]
    const isSame = election.about.includes(`Node//${machine}`)
    return `${machine} ${isSame ? 'took the lead again' : 'took over'} after ${lengthText(tookMs)}`
  }
  if (fault && ending.restart) {
    const { process } = fault.record
    return `${processOf(process)} on ${machineOf(process)} runs again after ${lengthText(ending.restart.time - fault.time)}`
  }
  const own = releaseText(ending) ?? editsText(ending)
  const isOwnFirst = results.some(
    (entry) => runs(entry) && edits.some(({ object }) => familyOf(object) === entry.object),
  )
  const changed = events.findLast(isOf('node'))?.about[0]
  if (own && (isOwnFirst || releaseText(ending))) return joined(own, 'and', changed && nodeText(changed, ending)) ?? own
  const node = targets.find(({ object }) => kindOfKey(object) === 'Node')
  const [nodeState, freed] = [node && nodeText(node.object, ending), freedOf(ending)]
  if (nodeState) return nodeState
  if (freed) return settledText(freed, ending)
  if (fault && hasRebooted(ending)) return `${machineOf(fault.record.process)} has rebooted`
  if (fault?.act.result) return fault.act.result
  if (repair && !ending.isBeside(repair.object)) return `${nameOf(familyOf(repair.object))} is repaired`
  if (own) return own
  const renewed = new Set(
    events.flatMap(({ act, about }) => (act.type === 'shut down' && act.shutdown.cause === 'manifest' ? about : [])),
  )
  const running = results
    .filter(({ object, standing }) => renewed.has(object) && standing !== gone)
    .map(({ object }) => object)
  if (running.length > 0)
    return `${objectsText(running, 1)} ${running.length > 1 ? 'run from their new manifests' : 'runs from its new manifest'}`
  const restart = events.findLast(
    ({ act, about }) => act.type === 'called' && act.isRestart && !ending.isBeside(about[0]!),
  )
  if (restart?.act.type === 'called') return `Container ${restart.act.call.container} was restarted`
  const workload = results.find((entry) => isWorkload(entry) && turnover.has(entry.object))
  if (workload) return settledText(workload, ending)
  const pod = results.find(runs)
  return pod && `${nameOf(pod.object)} ${pod.standing === gone ? 'was stopped' : 'is running'}`
}

function plainText({ events, command }: Ending): string {
  const exec = events.find(({ act }) => act.type === 'called' && act.call.method === 'Exec')
  if (exec) return `The command ran in ${objectsText(exec.about)}`
  const isMain = (event: StoryEvent): boolean => event.weight === 'main' && !isUsers(event)
  const last =
    events.findLast((event) => isMain(event) && event.actor === command?.start?.argv[0]) ?? events.findLast(isMain)
  if (last) return (last.act.type === 'noted' && last.act.result) || titleOf(wordsOfOne(last))
  return command?.origin === 'command' && !command.changed ? 'Nothing has changed' : 'Done'
}

/** `web has 2 of 3 pods ready`. */
function readinessText(workload: ObjectKey, { turnover }: Ending): string | undefined {
  const { ready = [], desired = 0 } = turnover.get(workload) ?? {}
  const last = ready.at(-1) ?? desired
  return last < desired ? `${nameOfKey(workload)} has ${last} of ${counted(desired, 'pod')} ready` : undefined
}

function waitingText(
  { object, standing }: Entry,
  wait: StoryEvent | undefined,
  isFailing: boolean,
  ending: Ending,
): string {
  const { familyOf, results, turnover } = ending
  if (wait?.actor === 'etcd') return 'etcd accepts no writes'
  if (kindOfKey(object) === 'Node') {
    const own =
      nodeText(object, ending) ??
      (standing.mark === 'unknown'
        ? `${nameOfKey(object)} is out, but still counts as Ready`
        : `Waiting for ${nameOf(object)}`)
    const workloads = results.filter(isWorkload).flatMap((entry) => readinessText(entry.object, ending) ?? [])
    return joined(own, 'and', workloads.length > 1 ? `${workloads.length} workloads lack pods` : workloads[0]) ?? own
  }
  if (standing.mark === 'terminating') return `${nameOf(object)} is still Terminating`
  const family = familyOf(object)
  const isRollout =
    ending.edits.some((edit) => edit.object === family && edit.effect.type === 'updated') &&
    ending.events.some(({ act, write }) => act.type === 'created' && write!.owner && familyOf(write!.object) === family)
  if (isRollout && turnover.has(family) && (family !== object || isFailing) && !family.startsWith('Job/')) {
    const own = `The rollout of ${nameOfKey(family)} is ${isFailing ? 'stuck' : 'under way'}`
    const { stopped, ready } = turnover.get(family)!
    return (
      joined(own, 'and', isFailing && stopped.size === 0 && ready.at(-1) ? 'its old pods keep running' : undefined) ??
      own
    )
  }
  if (standing.mark === 'running' && !isFailing) return `${nameOf(object)} is running`
  const pod = turnover.get(family)?.created.get(object)
  const isUnbound =
    pod && !pod.node && !ending.events.some(({ act, write }) => act.type === 'bound' && write!.object === object)
  const own = isFailing && kindOfKey(object) === 'Pod' && `${nameOf(object)} is ${isUnbound ? 'Pending' : 'not Ready'}`
  return readinessText(family, ending) ?? (own || `Waiting for ${objectsText([object])}`)
}

function problemText({ object, diagnosis: { instance, warning } }: Finding, ending: Ending): string {
  const subject = object ? objectsText([ending.familyOf(object)]) : componentDeclarations[instance!.component].process
  const hasStopped = !object && ending.results.some(({ standing }) => standing === gone)
  const own = `${subject} ${hasStopped ? 'has stopped' : `has a ${warning ? 'warning' : 'problem'}`}`
  const result = object && resultText(ending)
  if (warning) return result ? `${result}, with a warning` : capitalized(own)
  const isOwn = ending.edits.some((edit) => edit.object === object) && !freedOf(ending)
  return joined(isOwn ? undefined : result, 'but', own) ?? (object ? capitalized(own) : own)
}

/** Without `diagnoses`, it names no cause. */
export function headingOf(ending: Ending, isFailing: boolean, diagnoses: boolean): string {
  const { verdict, command, finding, familyOf, targets } = ending
  switch (verdict.type) {
    case 'refused':
      return `${verdict.command.title} ${verdict.failure?.act.type === 'rejected' && verdict.failure.act.code !== 404 && verdict.failure.act.code < 500 ? 'was refused' : 'failed'}`
    case 'blocked':
      return `${command!.title} waits${diagnoses ? ` for ${objectsText([verdict.refusal.act.rejection.obstacle!])}` : ''}`
    case 'waiting': {
      const own = waitingText(verdict.entry, verdict.wait, isFailing, ending)
      const edited = targets.filter(({ object }) => ending.edits.some((edit) => edit.object === object))
      const isDrained = command?.title.endsWith(' drain') && command.exitCode === 0
      const isOthers =
        isDrained ||
        edited.every(
          ({ object, standing }) => standing.isSettled && familyOf(object) !== familyOf(verdict.entry.object),
        )
      return (
        joined(
          isOthers && readinessText(familyOf(verdict.entry.object), ending) ? editsText(ending) : undefined,
          'but',
          own,
        ) ?? own
      )
    }
    case 'lost':
      return `${nameOf(verdict.entry.object)} failed`
    case 'broken':
      return problemText(verdict.finding, ending)
    case 'continued': {
      const { object } = verdict.entry
      const own = `${nameOf(familyOf(object))} ${kindOfKey(object) === 'Node' && ending.fault?.failed ? 'was out' : 'waited'}`
      return `${own} until ${commandName(ending.later!)}`
    }
    case 'running':
      return `${command!.title} is still running`
    case 'scheduled':
      return `${nameOf(verdict.entry.object)} is on schedule`
    case 'done':
      return finding ? problemText(finding, ending) : (resultText(ending) ?? plainText(ending))
  }
}

/** Reads the records that are one event each. */
import { machineOf, processOf } from '../../../../preload/contract/process-id.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { nameOfKey } from '../../../api/machinery/component-record.ts'
import { factsOf, type StoredRecord } from '../../observer/history/record-store.ts'
import type { Selection } from '../../observer/history/selection.ts'
import { directPrefix } from '../../observer/recording/etcd-history.ts'
import type { FaultTarget } from '../../observer/recording/machine-records.ts'
import { observed, type Observation } from '../acts/event.ts'
import { actorNamed } from './actors.ts'
import { attribute } from './attribute.ts'

const noPicture = { component: undefined }

/** The entries that the user proposed to etcd directly. An API request's entry is told with that request. */
export function readEntries(records: readonly StoredRecord<'etcd-write'>[]): Observation[] {
  return records
    .filter(({ key }) => key.startsWith(directPrefix))
    .map((record) => {
      const entry = factsOf(record)
      const from = `${record.command?.invocation?.program ?? 'etcdctl'}@outside`
      return observed(record, {
        actor: 'etcd',
        act: { type: 'proposed', entry },
        subject: String(entry.index),
        picture: {
          component: 'etcd',
          spanIds: [record.spanId],
          hops: [{ from, to: record.process, kind: 'storage', label: entry.type }],
          facts: [['etcd key', entry.key]],
        },
      })
    })
}

const cloudOperations = /^((Put|Delete)(LoadBalancer|Route)|DescribeInstances)$/

/** The calls to the cloud provider, each as it last stood. */
export function readCloudCalls(records: readonly StoredRecord<'cloud-call'>[]): Observation[] {
  return [...new Map(records.map((record) => [record.key, record])).values()].flatMap((record) => {
    const call = factsOf(record)
    if (!cloudOperations.test(call.operation)) return []
    return observed(record, {
      actor: `cloud ${call.kind} controller`,
      act: { type: 'cloud', call },
      subject: call.key.replace(/^default\//, ''),
      picture: {
        component: 'cloud',
        spanIds: [record.spanId],
        hops: [{ from: record.process, to: 'cloud-provider', label: call.operation, kind: 'write' }],
      },
    })
  })
}

export const readDecisions = (records: readonly StoredRecord<'component-decision'>[]): Observation[] =>
  records.map((record) => {
    const decision = factsOf(record)
    const { actor, object, saw } = decision
    const act = { type: 'decided', decision } as const
    return observed(record, { actor: actorNamed(actor), act, subject: nameOfKey(object), saw, picture: noPicture })
  })

export const readAbsences = (records: readonly StoredRecord<'absence'>[]): Observation[] =>
  records.map((record) => {
    const { program } = factsOf(record)
    const act = { type: 'unattended', program } as const
    return observed(record, {
      actor: actorNamed(program),
      act,
      subject: nameOfKey(record.objects[0]!),
      picture: noPicture,
    })
  })

export const readHandovers = (records: readonly StoredRecord<'handover'>[], selection: Selection): Observation[] =>
  records.map((record) => {
    const handover = factsOf(record)
    const { wait } = handover
    const object = record.objects[0]!
    const actor =
      wait.type === 'call' ? 'application' : actorNamed(wait.type === 'absence' ? wait.program : wait.decision.actor)
    const act = { type: 'resumed', handover } as const
    // A program that has started may take a while to get to the object.
    const isNext = ({ order, objects, request }: StoredRecord): boolean =>
      order > record.order && (objects.includes(object) || request?.writes[0]?.owner === object)
    const next = wait.type === 'absence' ? selection.records.find(isNext) : undefined
    const place = next && {
      order: Math.max(
        record.order,
        Math.min(next.order, next.request?.work?.id ?? Infinity, next.spanId || Infinity) - 0.01,
      ),
      time: next.time,
    }
    return observed(record, { ...place, actor, act, subject: nameOfKey(object), picture: noPicture })
  })

export const readEdits = (records: readonly StoredRecord<'container-edit'>[]): Observation[] =>
  records.map((record) => {
    const edit = factsOf(record)
    return observed(record, { actor: 'command', act: { type: 'edited', edit }, subject: edit.path, picture: noPicture })
  })

export const readLoads = (records: readonly StoredRecord<'load'>[]): Observation[] =>
  records.map((record) => {
    const act = { type: 'loaded', ...factsOf(record) } as const
    return observed(record, { actor: 'application', act, subject: nameOfKey(record.objects[0]!), picture: noPicture })
  })

const isAction = (record: StoredRecord): boolean =>
  record.kind === 'component-decision' && factsOf(record as StoredRecord<'component-decision'>).type === 'acts'

/** Work that writes no object, and has no record of its own. */
export function readSpans(records: readonly StoredRecord<'span'>[], selection: Selection): Observation[] {
  let served: ReadonlySet<ObjectKey | undefined> | undefined
  return records.flatMap((record) => {
    const span = factsOf(record)
    const { name, attributes, words } = span
    if (name === 'load routes') {
      const object = attribute(span, 'about').replace(' ', '/') as ObjectKey
      const act = { type: 'routes', isRemoved: attributes.removed === true } as const
      served ??= new Set(selection.records.filter(isAction).map(({ objects }) => objects[0]))
      // A controller that serves the object says so itself, with its reason.
      if (!act.isRemoved && served.has(object)) return []
      const subject = attribute(span, 'about')
      return observed(record, { actor: 'proxy', act, subject, about: [object], picture: noPicture })
    }
    const isMachine = name === 'machine'
    return observed(record, {
      actor: isMachine ? machineOf(record.process) : processOf(record.process),
      act: {
        type: 'noted',
        title: attribute(span, 'step'),
        text: words?.sentence ?? attribute(span, 'sentence'),
        result: words?.result ?? attribute(span, 'result'),
        effect: words?.effect ?? '',
        target: attributes.target as FaultTarget | undefined,
        state: attribute(span, 'state') || attribute(span, 'step'),
        failed: attributes.failed === true,
      },
      subject: isMachine ? record.process : record.key,
      picture: noPicture,
    })
  })
}

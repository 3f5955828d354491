import type { StoryStep } from '../../../../preload/contract/story.ts'
import type { HistoryRecord } from '../../../../preload/contract/history.ts'
import { machineOf } from '../../../../preload/contract/process-id.ts'
import { mainCall } from '../../../../renderer/dashboards/cloud/call-text.ts'
import { stepReconcile } from '../../../../renderer/dashboards/controllers/choose-reconcile.ts'
import { mainWrites } from '../../../../renderer/dashboards/controllers/reconcile-text.ts'
import { recordToShow } from '../../../../renderer/dashboards/kube-proxy/proxy-scene.ts'
import { recordsOf } from '../../support/history.ts'
import { shownRequest, shownWrite } from '../../support/story-records.ts'
import type { Judge, Reading } from './reading.ts'

type Position = Pick<Reading, 'lab' | 'subject' | 'story' | 'at' | 'check'> & { readonly step: StoryStep }

/** Of the objects that a step wrote or its record names: the one in its sentence, or else the first. */
function objectOf({ deltas, focus, sentence }: StoryStep): string | undefined {
  const written = deltas.flatMap(({ before, after }) => after ?? before ?? []).filter(({ kind }) => kind !== 'Event')
  const keys = [
    ...written.map(({ kind, metadata }) => `${kind}/${metadata.namespace ?? ''}/${metadata.name}`),
    ...focus.objects,
  ]
  const words = sentence.split(/[.,:]?(?: |$)|\//)
  return keys.slice(0, written.length || undefined).find((key) => words.includes(key.split('/')[2]!)) ?? keys[0]
}

/** The record that the step's own dashboard draws, with the objects that it shows of it. */
function drawnFor({
  lab,
  subject,
  story,
  at,
  step,
  check,
}: Position): Pick<HistoryRecord, 'objects' | 'time'> | undefined {
  const query = { subject, at, step: step.focus }
  const machine = machineOf(step.process)
  switch (step.component) {
    case 'api-server':
      return shownRequest(lab, { subject, step, at })
    case 'etcd':
      return shownWrite(lab, { subject, step, at })
    case 'scheduler':
      return recordsOf(lab, 'decision', query).focus.at(-1)
    case 'cloud':
      return mainCall(recordsOf(lab, 'cloud-call', query).focus)
    case 'dns':
      return recordsOf(lab, 'lookup', query).records.findLast(({ time }) => time === step.time)
    case 'kube-proxy': {
      const { focus, records } = recordsOf(lab, 'connection', {
        ...query,
        kinds: ['rule-change', 'connection'],
        machine,
      })
      return recordToShow([...focus, ...records], step.focus)
    }
    case 'kubelet':
    case 'runtime': {
      const { focus } = recordsOf(lab, step.component === 'kubelet' ? 'pod-lane' : 'cri-call', query)
      const record = focus.findLast(({ process }) => machineOf(process) === machine)
      if (record) check(step.sentence, record.time <= (step.focus.time ?? Infinity), 'its picture is of a later time')
      // The whole picture is of the node.
      return { objects: [...(record?.objects ?? []), `Node//${machine}`], time: step.time }
    }
    case 'controllers': {
      const record = stepReconcile(recordsOf(lab, 'reconcile', query).focus, step.focus)
      const group = record && mainWrites(record.facts, story.lead)
      if (!record || step.type === 'warning') return record
      check(step.sentence, group?.spanIds.includes(step.spanId) ?? false, 'its picture has another write')
      check(step.sentence, group?.reason !== undefined, 'the controller gave no reason')
      return { objects: group?.objects ?? [], time: record.time }
    }
    case undefined:
      return undefined
  }
}

export function judgePicture(position: Position): void {
  const { step, check } = position
  const object = objectOf(step)
  if (!step.component || !object) return
  const objects: readonly string[] = drawnFor(position)?.objects ?? []
  check(step.sentence, objects.includes(object), `the ${step.component} picture has ${objects.join(', ') || 'nothing'}`)
}

export const judge: Judge = ({ step, ...reading }) => {
  if (step) judgePicture({ ...reading, step })
}

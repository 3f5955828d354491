import {
  endedSender,
  failedStage,
  requestSentence,
  requestOutcome,
} from '../../../../renderer/dashboards/api-server/request-text.ts'
import { hasFailed } from '../../../../renderer/dashboards/api-server/shown-requests.ts'
import { byCode } from '../../../support/facts.ts'
import { commandOf, shownRequest } from '../../support/story-records.ts'
import type { ApiChange, Judge } from './reading.ts'

const effects: Record<string, readonly [RegExp, (change: ApiChange) => boolean]> = {
  created: [/etcd stored it/, ({ type }) => type === 'ADDED'],
  updated: [/etcd stored the change/, ({ type }) => type === 'MODIFIED'],
  terminating: [/marked for deletion/, ({ object }) => object.metadata.deletionTimestamp !== undefined],
  deleted: [/etcd deleted it/, ({ type }) => type === 'DELETED'],
}

export const judge: Judge = ({ lab, subject, command, step, at, changes, check, claim }) => {
  const record = shownRequest(lab, { subject, step, at })
  if (step?.component === 'api-server') check(step.sentence, record !== undefined, 'the picture has no request')
  if (!record) return
  const { facts, time, commandId } = record
  const { summary, durationMs = 0 } = facts
  const sender = endedSender(facts, commandOf(lab, commandId), at)
  const outcome = requestOutcome(facts, sender)
  const caption = requestSentence(facts, sender)
  check(caption, time <= (at ?? Infinity), 'it is later than the viewed time')

  const during = changes.filter(
    (change) =>
      change.object.metadata.name === summary.name &&
      change.time >= summary.time &&
      change.time <= summary.time + durationMs + 50,
  )
  const isStored = facts.key && !facts.relay && !failedStage(facts) && !hasFailed(facts)
  const due = isStored && byCode(facts.effect ?? 'updated', effects)[0]
  for (const [pattern, holds] of Object.values(effects))
    if (claim(outcome, pattern, pattern === due))
      check(caption, during.some(holds), `its changes were ${during.map(({ type }) => type)}`)
  // The picture then says that no event was sent.
  if (isStored && facts.watchers.length === 0)
    check(caption, !during.some(({ kind }) => kind === 'Pod' || kind === 'Deployment'), 'controllers watch that kind')

  // `timeout` reports its own exit code.
  if (!command || step || at !== undefined || !summary.isUsers || command.exitCode === 124) return
  const tellsFailure =
    /refused it|conflicted|not found|failed|an error|code [1-9]/.test(outcome) && !outcome.includes('still succeeded')
  check(caption, tellsFailure === (command.exitCode !== 0), `the exit code was ${command.exitCode}: ${command.output}`)
  const hasCode = (facts.exitCode !== undefined && !facts.error) || (command.exitCode !== 0 && !hasFailed(facts))
  const [exitCode] = claim(outcome, /(?:exited with|exit) code (\d+)/, hasCode) ?? []
  if (exitCode) check(caption, Number(exitCode) === command.exitCode, `the exit code was ${command.exitCode}`)
}

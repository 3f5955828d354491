/** Decides how a story ended, or what it waits for. */
import { kindOfKey } from '../../../api/machinery/component-record.ts'
import type { Command } from '../../observer/history/command.ts'
import { isOf, isUsers, type ActOf, type StoryEvent } from '../acts/event.ts'
import { gone } from '../../observer/history/standing.ts'
import { isFailed, isNode, type Entry } from './entries.ts'
import { failureCause, type FailureCause } from './failure-cause.ts'
import type { Finding, Snapshots } from './findings.ts'
import { lastWait } from './open-decisions.ts'
import { firstResult, type StoryRule } from './rule.ts'

export type StoryVerdict =
  /** The command failed. `failure` is the event at which it did, and `cause` is the diagnosis of that. */
  | {
      readonly type: 'refused'
      readonly command: Command
      readonly failure: StoryEvent | undefined
      readonly cause: FailureCause | undefined
    }
  /** The command keeps asking for something that another object does not allow. */
  | { readonly type: 'blocked'; readonly refusal: StoryEvent<ActOf<'rejected'>> }
  /** An object has not settled. `alike` counts the others of its kind, and `wait` is its component's own reason. */
  | { readonly type: 'waiting'; readonly entry: Entry; readonly alike: number; readonly wait: StoryEvent | undefined }
  /** An object has failed permanently. */
  | { readonly type: 'lost'; readonly entry: Entry }
  /** Everything has settled, and Problems has an error for something that the story touched. */
  | { readonly type: 'broken'; readonly finding: Finding }
  /** A later story settled the object that this one waited for. */
  | { readonly type: 'continued'; readonly entry: Entry }
  | { readonly type: 'running' }
  | { readonly type: 'scheduled'; readonly entry: Entry }
  | { readonly type: 'done' }

export type VerdictOf<Type extends StoryVerdict['type']> = Extract<StoryVerdict, { type: Type }>

export interface VerdictInput {
  readonly command: Command | undefined
  /** The command has not exited yet. */
  readonly isRunning: boolean
  readonly events: readonly StoryEvent[]
  readonly entries: readonly Entry[]
  /** The entries that have not settled, the most important first. */
  readonly unsettled: readonly Entry[]
  /** The entries that still exist and have no owner. */
  readonly remaining: readonly Entry[]
  /** The first entry that a later story took over. */
  readonly continued: Entry | undefined
  /** Errors come before warnings. */
  readonly findings: readonly Finding[]
  /** Undefined if the story may not be diagnosed. */
  readonly snapshots: Snapshots | undefined
}

/** Finds the last request that another object did not allow, unless a retry has succeeded since. */
export const openRefusal = (events: readonly StoryEvent[]): StoryEvent<ActOf<'rejected'>> | undefined =>
  events
    .filter(isOf('rejected'))
    .findLast(
      ({ act, about, order }) =>
        act.rejection.obstacle &&
        !events.some((each) => each.order > order && each.write?.object === about[0] && isUsers(each)),
    )

function refused({ command, isRunning, events, snapshots }: VerdictInput): StoryVerdict | undefined {
  if (!command?.failed || isRunning) return undefined
  const failures = events.filter(({ failed }) => failed)
  const failure =
    openRefusal(events) ??
    failures.findLast(isOf('relayed')) ??
    failures.find((event) => isUsers(event) || event.actor === command.start?.argv[0]) ??
    failures.at(-1)
  return { type: 'refused', command, failure, cause: snapshots && failureCause(command, events, failure, snapshots) }
}

function blocked({ isRunning, events }: VerdictInput): StoryVerdict | undefined {
  const refusal = isRunning ? openRefusal(events) : undefined
  return refusal && { type: 'blocked', refusal }
}

/** A lost node's story ends when the node is back. Its pods then start again in the story of the command that did that. */
function nodeReturned({ events, continued: entry }: VerdictInput): StoryVerdict | undefined {
  const isBack = entry && isNode(entry.object) && entry.standing.isSettled && entry.standing !== gone
  return isBack && events[0]?.act.type === 'noted' && events[0].failed ? { type: 'continued', entry } : undefined
}

function waiting({ unsettled: [entry, ...others], events }: VerdictInput): StoryVerdict | undefined {
  if (!entry) return undefined
  const alike = others.filter(({ object }) => kindOfKey(object) === kindOfKey(entry.object)).length
  return { type: 'waiting', entry, alike, wait: lastWait(events, entry.object) }
}

function lost({ remaining }: VerdictInput): StoryVerdict | undefined {
  const entry = remaining.find(isFailed)
  return entry && { type: 'lost', entry }
}

function broken({ findings: [finding] }: VerdictInput): StoryVerdict | undefined {
  return finding && !finding.diagnosis.warning && !finding.hasEnded ? { type: 'broken', finding } : undefined
}

function continued({ continued: entry }: VerdictInput): StoryVerdict | undefined {
  return entry && { type: 'continued', entry }
}

function running({ isRunning }: VerdictInput): StoryVerdict | undefined {
  return isRunning ? { type: 'running' } : undefined
}

function scheduled({ entries, command }: VerdictInput): StoryVerdict | undefined {
  const entry = entries.find(
    ({ object, standing, isTarget }) =>
      kindOfKey(object) === 'CronJob' && standing.mark === 'running' && (isTarget || !command?.wrote),
  )
  return entry && { type: 'scheduled', entry }
}

export const verdictRules: readonly StoryRule<VerdictInput, StoryVerdict>[] = [
  refused,
  blocked,
  nodeReturned,
  waiting,
  lost,
  broken,
  continued,
  running,
  scheduled,
]

export const verdictOf = (input: VerdictInput): StoryVerdict => firstResult(verdictRules, input) ?? { type: 'done' }

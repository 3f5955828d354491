import { Database, IdCard, KeyRound, ListChecks, ListOrdered, PenLine, Radio, ShieldCheck } from '@lucide/vue'
import type { Component } from 'vue'
import type { RequestStage, StageName } from '../../../preload/contract/dashboards.ts'

interface Stage {
  readonly icon: Component
  readonly text: string
  /** What a gate asks, and how it refuses. */
  readonly question?: string
  readonly refusal?: string
}

export const stages: Readonly<Record<StageName, Stage>> = {
  Authentication: { icon: IdCard, text: 'Identifies the user', question: 'Who are you?', refusal: '401 Unauthorized' },
  'Flow control': {
    icon: ListOrdered,
    text: 'Queues under load',
    question: 'Is there room?',
    refusal: '429 Too Many Requests',
  },
  Authorization: { icon: KeyRound, text: 'Checks permissions', question: 'May you?', refusal: '403 Forbidden' },
  'Mutating admission': { icon: PenLine, text: 'May edit the object', question: 'Anything to add?' },
  Validation: { icon: ListChecks, text: 'Checks each field', question: 'Well formed?', refusal: '422 Invalid' },
  'Validating admission': { icon: ShieldCheck, text: 'Enforces policies', question: 'Within policy?' },
  etcd: { icon: Database, text: 'Stores the object' },
  Watchers: { icon: Radio, text: 'Receive the change' },
}

/** What a gate's refusal means, before the server's own words. */
export const refusals: Readonly<Partial<Record<StageName, string>>> = {
  Authentication: 'The sender is not known.',
  'Flow control': 'The server is too busy.',
  Authorization: 'This user may not do this.',
  Validation: 'The object is not valid.',
}

/** The stages without a request. */
export const idleStages: readonly RequestStage[] = (Object.keys(stages) as StageName[]).map((name) => ({
  name,
  outcome: 'skipped',
  summary: '',
  facts: [],
  deltas: [],
}))

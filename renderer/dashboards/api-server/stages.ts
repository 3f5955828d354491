import { Database, IdCard, KeyRound, ListChecks, ListOrdered, PenLine, Radio, ShieldCheck } from '@lucide/vue'
import type { Component } from 'vue'
import type { RequestStage, StageName } from '../../../preload/contract/dashboards.ts'

interface Stage {
  readonly icon: Component
  /** Follows the stage's name in a sentence. */
  readonly action: string
  /** What a gate asks, and how it refuses. */
  readonly question?: string
  readonly refusal?: string
}

export const stages: Readonly<Record<StageName, Stage>> = {
  Authentication: {
    icon: IdCard,
    action: 'identifies the user',
    question: 'Who are you?',
    refusal: '401 Unauthorized',
  },
  'Flow control': {
    icon: ListOrdered,
    action: 'queues under load',
    question: 'Is there room?',
    refusal: '429 Too Many Requests',
  },
  Authorization: { icon: KeyRound, action: 'checks permissions', question: 'May you?', refusal: '403 Forbidden' },
  'Mutating admission': { icon: PenLine, action: 'may edit the object', question: 'Anything to add?' },
  Validation: { icon: ListChecks, action: 'checks each field', question: 'Well formed?', refusal: '422 Invalid' },
  'Validating admission': { icon: ShieldCheck, action: 'enforces policies', question: 'Within policy?' },
  etcd: { icon: Database, action: 'stores the object' },
  Watchers: { icon: Radio, action: 'receive the change' },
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

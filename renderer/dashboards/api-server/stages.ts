import { Database, IdCard, KeyRound, ListChecks, ListOrdered, PenLine, Radio, ShieldCheck } from '@lucide/vue'
import type { Component } from 'vue'
import type { StageName } from '../../../preload/contract/dashboards.ts'

export const stages: Readonly<Record<StageName, { readonly icon: Component; readonly text: string }>> = {
  Authentication: { icon: IdCard, text: 'Identifies the user' },
  'Flow control': { icon: ListOrdered, text: 'Queues under load' },
  Authorization: { icon: KeyRound, text: 'Checks permissions' },
  'Mutating admission': { icon: PenLine, text: 'May edit the object' },
  Validation: { icon: ListChecks, text: 'Checks each field' },
  'Validating admission': { icon: ShieldCheck, text: 'Enforces policies' },
  etcd: { icon: Database, text: 'Stores the object' },
  Watchers: { icon: Radio, text: 'Receive the change' },
}

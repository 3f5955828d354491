import { code, prose, type Prose } from '../../../../text/marked-text.ts'
import type { Command } from '../../../observer/history/command.ts'

/** Says what the user did, as a clause that can follow "until": "you ran `kubectl scale`". It calls the machine `known` "it". */
export function commandClause({ origin, title, invocation, pastAction }: Command, known?: string): Prose {
  if (pastAction) return prose`you ${pastAction((machine) => (machine === known ? 'it' : code(machine)))}`
  if (origin === 'cluster') return 'the cluster changed'
  return invocation ? prose`you ran ${code(title)}` : 'you made another change'
}

import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

export function notePassword(context: ProcessContext, instead = 'the account has none'): void {
  context.notSimulated("a user's password", instead, { manual: 'images.md#users' })
}

import { call } from '../../shared/bridge/bridge.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { askFirst, waysBack, type Confirmed } from '../../shared/stores/confirmation.ts'

/** Asks before another lab opens, if that discards the user's lab. Undefined if the user cancels. */
export async function askToLeaveLab(): Promise<Confirmed | undefined> {
  if (!useLab().state?.ownIsEphemeral) return { call }
  return askFirst({
    title: 'Discard the current lab?',
    action: 'Discard and open',
    text: 'Your lab is ephemeral. Opening another lab discards its cluster and its workspace.',
    wayBack: waysBack.none,
  })
}

/** Like `askToLeaveLab`, for a new lab. A browser keeps one lab, which the new one replaces. */
export function askToCreateLab(): Promise<Confirmed | undefined> {
  if (hostHas('savedLabs')) return askToLeaveLab()
  return askFirst({
    title: 'Replace the lab?',
    action: 'Replace',
    text: 'This browser keeps one lab, so the new lab erases your lab’s cluster. Workspace files stay.',
    wayBack: useLab().state?.ownIsEphemeral ? waysBack.none : waysBack.trash,
  })
}

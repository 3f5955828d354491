import { markKeysCopied } from '../../cluster-thread/key-provenance.node.ts'
import type { WayBack } from '../lifecycle/way-back.ts'
import { LabStore } from '../store/lab-store.ts'
import { freeBranchName } from './kept-branch.ts'

/** Its timeline is gone, so a branch comes back as a stored lab. */
export const bringBackBranch: WayBack = async ({ home, content, details }) => {
  const lab = freeBranchName(home, String(details['original']))
  markKeysCopied(content, home)
  await new LabStore(home).adopt(lab, content)
  return { message: `the branch is back as the lab "${lab}"`, lab }
}

import { expectedDenialEntry, type Settings } from '../../../preload/contract/settings.ts'
import type { ListOptions, ProblemList, ProblemsBridge } from '../../explain/problems/problem-list.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { unlessBlocked } from '../lifecycle/unless-blocked.ts'

/** What Problems lists in a running lab. `settings` holds the denials that the user has marked as expected. */
export async function labProblems(lab: Lab, options: ListOptions = {}, settings: Settings = {}): Promise<ProblemList> {
  const { name, server, phase } = lab.state
  if (!lab.bridge || !server) throw new Error(`lab "${name}" is not running (${phase})`)
  const prefix = expectedDenialEntry(name, '')
  // The file can be edited by hand.
  const entries = [settings.expectedDenials ?? []].flat().map(String)
  const expectedDenials = entries.filter((each) => each.startsWith(prefix)).map((each) => each.slice(prefix.length))
  const thread = lab.bridge as unknown as ProblemsBridge
  const list = await unlessBlocked(lab, () => thread.call('problems.list', { ...options, expectedDenials }))
  if (!list) throw new LabUsageError(`lab "${name}" has no namespace "${options.namespace}"`)
  return list
}

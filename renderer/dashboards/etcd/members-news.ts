import type { EtcdWrite } from '../../../preload/contract/topics/etcd.ts'
import { leaderOf, type MemberColumn } from './members.ts'

/** Whether the members matter more than `write`: nothing can be written, or they have changed since the user wrote. */
export function areMembersNews(members: readonly MemberColumn[], write: EtcdWrite | undefined): boolean {
  const leader = leaderOf(members.flatMap(({ view }) => view ?? []))
  if (members.length === 0) return false
  if (!leader || leader.alarms.length > 0) return true
  if (members.length === 1) return false
  if (write && write.term !== leader.raftTerm) return true
  const hasWrite = (name: string): boolean =>
    write?.members.some((each) => each.name === name && each.appliedAt !== undefined) ?? false
  return members.some(({ name, view }) => !view?.leader && (!write?.isUsers || hasWrite(name)))
}

/** Who has a write on disk, and what that means. */
export function storedText({ members }: EtcdWrite, at = Infinity): string {
  const [only] = members
  if (only && members.length === 1)
    return `One member, ${only.name}, has it on disk. With three, two must agree, and one may fail.`
  const having = members.filter(({ appliedAt }) => appliedAt !== undefined && appliedAt <= at).length
  const majority = Math.floor(members.length / 2) + 1
  return `${Math.max(majority, having)} of ${members.length} members have it on disk. A write counts once ${majority} have it.`
}

import type { HistoryRecord } from '../../../preload/contract/history.ts'
import { machineOf } from '../../../preload/contract/process-id.ts'
import type { EtcdWrite } from '../../../preload/contract/topics/etcd.ts'
import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import { listText } from '../picture/words.ts'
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
export function storedText({ members }: EtcdWrite, at = Infinity): Prose {
  const [only] = members
  if (only && members.length === 1)
    return prose`One member, on ${code(only.name)}, wrote it to disk. With three, two must agree, and one may fail.`
  const having = members.filter(({ appliedAt }) => appliedAt !== undefined && appliedAt <= at).length
  const majority = Math.floor(members.length / 2) + 1
  return `${Math.max(majority, having)} of ${members.length} members wrote it to disk. A write counts once ${majority} have it.`
}

/** Says how the members stand now, with names between backticks. */
export function membersSentence(members: readonly MemberColumn[]): Prose {
  const leader = leaderOf(members.flatMap(({ view }) => view ?? []))
  if (members.every(({ view }) => !view)) return 'No member of etcd is running, so nothing can be stored.'
  if (!leader) return 'etcd has no leader, so it cannot store changes.'
  if (leader.alarms.length > 0)
    return prose`etcd refuses writes, because of the alarm ${code(leader.alarms.join(', '))}.`
  if (members.length === 1) return prose`etcd has one member, on ${code(leader.name)}, and this is its log.`
  const lost = members.filter(({ view }) => !view?.leader).map(({ name }) => code(name))
  if (lost.length > 0) return prose`The member on ${code(leader.name)} leads etcd without ${listText(lost, 1)}.`
  return prose`The member on ${code(leader.name)} leads all ${members.length} members.`
}

/** Tells an election, or what the members did when one of them stopped answering. */
export function decisionSentence({ facts: { type }, process }: HistoryRecord<'component-decision'>): Prose {
  const member = code(machineOf(process))
  if (type === 'elected') return prose`The members elected ${member} as their leader.`
  if (type === 'keeps') return 'A member stopped answering, but a majority was left, so writes went on.'
  return prose`The member on ${member} reached no majority, so it accepted no writes.`
}

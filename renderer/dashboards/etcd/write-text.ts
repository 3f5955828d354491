import type { CommandSummary } from '../../../preload/contract/history.ts'
import type { EtcdOperation, EtcdWrite } from '../../../preload/contract/topics/etcd.ts'

export function effectOf({ key, outcome, version, type, changedKeys }: EtcdOperation): string {
  if (changedKeys === 0 && outcome !== 'ok') return 'refused'
  if (!key) return type
  if (changedKeys === 0) return 'no change'
  if (type === 'deleteRange' || version === 0) return 'deleted'
  return version === 1 ? 'created' : 'updated'
}

/** What an applied entry did, as the rest of a sentence. */
function effectText(operation: EtcdOperation): string {
  const { key, outcome, type, revision, changedKeys } = operation
  if (!key) return outcome === 'ok' ? `was a ${type} operation` : `changed nothing (${outcome})`
  if (changedKeys === 0 && outcome === 'compare failed')
    return `changed nothing, because the key ${key} was not as the writer expected`
  if (changedKeys === 0) return `changed nothing (${outcome === 'ok' ? `no key matched ${key}` : outcome})`
  // A transaction's first key is not always the one that its other branch wrote.
  if (outcome !== 'ok') return `ran its failure branch, as revision ${revision}`
  const keys = changedKeys > 1 ? `${changedKeys} keys from ${key} on` : `the key ${key}`
  return `${effectOf(operation)} ${keys}, as revision ${revision}`
}

/** Follows the client's name in the caption. */
export const commitText = (write: EtcdWrite): string =>
  `${write.resource ? ', through the API server,' : ''} ${effectText(write)}.`

export const writerOf = ({ isUsers, client }: EtcdWrite): string => (isUsers ? 'you' : client)

export const writeSteps = (write: EtcdWrite): string[] => [
  `The leader appends the change to its log, as entry #${write.index} of term ${write.term}.`,
  write.members.length > 1
    ? 'It sends the entry to the followers, and each that gets it writes it to disk.'
    : 'It writes the entry to disk. There are no followers to send it to.',
  'A majority has stored the entry, so the commit line moves past it.',
  `Each member that has the entry applies it. It ${effectText(write)}.`,
]

/** Why a subject has no entry, as a clause. */
export function writeAbsence(command: CommandSummary | undefined, at = Infinity): string {
  if (!command) return 'no write of its key was recorded'
  const isRunning = command.argv && (command.endedAt === undefined || command.endedAt > at)
  if (isRunning || command.changed) return 'no write of it has been committed yet'
  if (command.failed) return 'the command failed, and no entry of it was committed'
  return 'it stored nothing, and only a write adds an entry'
}

export function leaderText({ members, term }: EtcdWrite): string {
  const leader = members.find(({ isLeader }) => isLeader)
  return leader ? `${leader.name} was the leader at that entry, in term ${term}.` : `The entry is of term ${term}.`
}

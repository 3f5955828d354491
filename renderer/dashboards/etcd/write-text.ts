import type { ChangedKey, OpenedKey } from '../../../preload/contract/history.ts'
import { isObject } from '../../../main/api/machinery/json-value.ts'
import { counted } from '../../../main/text/number.ts'
import type { EtcdOperation, EtcdWrite } from '../../../preload/contract/topics/etcd.ts'
import { code, prose, type Prose } from '../../../main/text/marked-text.ts'

export function effectOf({ key, outcome, version, type, changedKeys }: EtcdOperation): string {
  if (changedKeys === 0 && outcome !== 'ok') return 'refused'
  if (!key) return type
  if (changedKeys === 0) return 'no change'
  if (type === 'deleteRange' || version === 0) return 'deleted'
  return version === 1 ? 'created' : 'updated'
}

/** Every object's key has the same start, which the picture shows. */
const keyCode = (key: string): Prose => code(key.replace(/^\/registry\//, ''))

/** Says what an applied entry did, as the rest of a sentence. */
function effectText(operation: EtcdOperation, marked: (key: string) => Prose): Prose {
  const { outcome, type, revision, changedKeys } = operation
  const key = operation.key && marked(operation.key)
  if (!key) return outcome === 'ok' ? `was a ${type} operation` : `changed nothing (${outcome})`
  if (changedKeys === 0 && outcome === 'compare failed')
    return prose`changed nothing, because the key ${key} was not as expected`
  if (changedKeys === 0) return prose`changed nothing (${outcome === 'ok' ? prose`no key matched ${key}` : outcome})`
  // A transaction's first key is not always the one that its other branch wrote.
  if (outcome !== 'ok') return `ran its failure branch, as revision ${revision}`
  const keys = changedKeys > 1 ? prose`${changedKeys} keys from ${key} on` : prose`the key ${key}`
  return prose`${effectOf(operation)} ${keys}, as revision ${revision}`
}

/** Tells one write. Here and below, names stand between backticks. */
export function writeSentence(write: EtcdWrite): Prose {
  const { isUsers, client, key, outcome, changedKeys } = write
  if (isUsers) return prose`Your write ${effectText(write, keyCode)}.`
  // With a component's name there is no room for the revision, which the picture shows.
  const isPlain = key !== '' && outcome === 'ok' && changedKeys === 1
  return prose`A write for ${code(client)} ${isPlain ? prose`${effectOf(write)} the key ${keyCode(key)}` : effectText(write, keyCode)}.`
}

/** Tells all that a subject did to one key. */
export function keySentence({ last: { facts }, writeCount, isSystem }: ChangedKey): Prose {
  if ((writeCount === 1 && !isSystem) || facts.changedKeys > 1) return writeSentence(facts)
  const key = keyCode(facts.key)
  if (facts.version === 0) return prose`etcd deleted the key ${key}, as revision ${facts.revision}.`
  if (facts.version > writeCount) return prose`etcd changed the key ${key} ${counted(writeCount, 'time')}.`
  const changes = facts.version - 1
  return prose`etcd created the key ${key}${changes > 0 ? `, and changed it ${counted(changes, 'time')}` : ''}.`
}

/** Tells the opened version of a key, while no work is shown. */
export function heldSentence({ key, value, revision, versions, form }: OpenedKey): Prose {
  const object = value.after ?? value.before
  const kind = isObject(object) ? object['kind'] : undefined
  const name = typeof kind === 'string' ? prose`${kind} ${code(key.split('/').at(-1))}` : keyCode(key)
  if (form === 'deleted') return prose`etcd remembers that revision ${revision} deleted ${name}.`
  if (form === 'compacted') return prose`etcd no longer keeps revision ${revision} of ${name}.`
  if (revision !== versions.at(-1)?.revision)
    return prose`etcd still keeps revision ${revision}, an older version of ${name}.`
  return prose`etcd holds ${name} at revision ${revision}.`
}

export const writerOf = ({ isUsers, client }: EtcdWrite): string => (isUsers ? 'you' : client)

export const writeSteps = (write: EtcdWrite): Prose[] => [
  `The leader appends the change to its log, as entry #${write.index} of term ${write.term}.`,
  write.members.length > 1
    ? 'It sends the entry to the followers, and each that gets it writes it to disk.'
    : 'It writes the entry to disk. There are no followers to send it to.',
  'A majority has stored the entry, so the commit line moves past it.',
  prose`Each member that has the entry applies it. It ${effectText(write, (key) => key)}.`,
]

export function leaderText({ members, term }: EtcdWrite): string {
  const leader = members.find(({ isLeader }) => isLeader)
  return leader ? `${leader.name} was the leader at that entry, in term ${term}.` : `The entry is of term ${term}.`
}

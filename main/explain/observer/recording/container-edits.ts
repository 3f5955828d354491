import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { objectKey } from '../../../api/machinery/component-record.ts'
import type { Trace } from '../../../kernel/trace.ts'
import type { ContainerEdited } from '../../../node/runtime/files/manual-edits.ts'
import type { Command } from '../history/command.ts'
import type { History } from '../history/history.ts'
import { factsOf, type StoredRecord } from '../history/record-store.ts'

const editsMax = 20

/**
 * A probe or a restart carries no span. So a pod joins the story of a command that changes one of its files, or that
 * makes a container exit. Returns the function that stops it.
 */
export function recordContainerEdits(trace: Trace, history: History): () => void {
  const { causes, commands } = history
  const told = new WeakMap<Command, Set<string>>()
  const follow = (pod: ObjectKey, command: Command): void =>
    causes.expect(pod, command, { isSettled: causes.unsettledIn(pod) === undefined })

  const stop = trace.on<ContainerEdited>('container-edited', (spanId, { pod, container, verb, path }) => {
    const command = commands.ofSpan(spanId)
    const known = command && (told.get(command) ?? new Set<string>())
    const key = `${pod} ${verb} ${path}`
    if (!command || !known || known.has(key) || known.size >= editsMax) return
    told.set(command, known.add(key))
    const object = objectKey('Pod', pod)
    const record = { key, process: '@', objects: [object], facts: { container, verb, path }, bytes: 100 + path.length }
    history.add({ kind: 'container-edit', ...record }, spanId, { command })
    follow(object, command)
  })
  const onRecord = (record: StoredRecord): void => {
    const { kind, command, objects } = record
    if (kind !== 'cri-call' || !command?.running || !objects[0]) return
    if (factsOf(record as StoredRecord<'cri-call'>).exited !== undefined) follow(objects[0], command)
  }
  history.listeners.add(onRecord)
  return () => {
    stop()
    history.listeners.delete(onRecord)
  }
}

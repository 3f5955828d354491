import { assumptionKinds, type AssumptionKind, type PodAssumption } from '../../api/machinery/assumption.ts'
import type { Note } from '../../kernel/not-simulated.ts'
import type { PodSandboxConfig } from '../cri.ts'
import type { Container } from './container.ts'
import { placeholderNote } from './images/placeholder-note.ts'

/** For each kind and container. */
const recordsMax = 8
const detailMax = 200

export function showNote({ processes, noteOutput }: Container, note: Note): void {
  processes?.kernel.notes.record(note, processes.place)
  noteOutput.showNote(note)
}

function commandField({ config: { command, args } }: Container, detail: string): string {
  if (args.length > 0 && command[0] !== detail) return 'args'
  return command.length > 0 ? 'command' : 'image'
}

/** Records an excuse, and says so in the container's log. A `note` of null says nothing. */
export function assume(
  container: Container,
  kind: AssumptionKind,
  detail = '',
  options: { readonly field?: string | undefined; readonly image?: string; readonly note?: Note | null } = {},
): void {
  const { field = commandField(container, detail), image = container.config.image } = options
  const { note = placeholderNote(image, `it runs as a placeholder, so ${assumptionKinds[kind].text(detail, 'it')}`) } =
    options
  const record = { kind, container: container.config.name, field, image, detail: detail.slice(0, detailMax) }
  container.assumptions ??= new Map()
  if ([...container.assumptions.values()].filter((each) => each.kind === kind).length < recordsMax)
    container.assumptions.set(`${kind} ${field} ${record.detail}`, record)
  if (note) showNote(container, note)
}

export function assumptionsOf({ assumptions }: Container, { namespace, name, uid }: PodSandboxConfig): PodAssumption[] {
  const object = { group: '', kind: 'Pod', namespace, name }
  return [...(assumptions?.values() ?? [])].map((each) => ({ ...each, object, podUid: uid }))
}

import {
  assumptionKinds,
  isOfImitation,
  type Assumption,
  type AssumptionKind,
  type PodAssumption,
} from '../../api/machinery/assumption.ts'
import type { Note } from '../../kernel/not-simulated.ts'
import type { PodSandboxConfig } from '../cri.ts'
import type { Container } from './container.ts'
import { placeholderNote } from './images/placeholder-note.ts'
import type { PidNamespace } from './processes/pid-namespace.ts'

/** The trace event for a container's new record of what its program or its tag lacks. */
export interface Assumed {
  readonly name: 'assumed'
  readonly record: Omit<Assumption, 'object'>
}

/** For each kind and container. */
const recordsMax = 8
const detailMax = 200

/** A container that has no processes yet needs `at`. */
export function showNote(
  container: Container,
  note: Note,
  at: Pick<PidNamespace, 'kernel' | 'place'> | undefined = container.processes,
): void {
  at?.kernel.notes.record(note, at.place)
  container.noteOutput.showNote(note)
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
  options: Partial<Pick<Assumption, 'field' | 'image' | 'instead' | 'lacks' | 'failsRequests'>> & {
    readonly note?: Note | null
  } = {},
): void {
  const { image = container.config.image, instead, lacks, failsRequests } = options
  // A program cannot tell which of `command` and `args` gave it an option.
  const field =
    options.field === undefined || options.field === 'args' ? commandField(container, detail) : options.field
  const { note = placeholderNote(image, `it runs as a placeholder, so ${assumptionKinds[kind].text(detail, 'it')}`) } =
    options
  const record = {
    kind,
    container: container.config.name,
    field,
    image,
    detail: detail.slice(0, detailMax),
    ...(instead && { instead: instead.slice(0, detailMax) }),
    ...(lacks && { lacks: { ...lacks, name: lacks.name.slice(0, detailMax) } }),
    ...(failsRequests && { failsRequests }),
  }
  container.assumptions ??= new Map()
  const key = `${kind} ${field} ${image} ${record.detail}`
  const { assumptions, processes } = container
  if (!assumptions.has(key) && [...assumptions.values()].filter((each) => each.kind === kind).length < recordsMax) {
    assumptions.set(key, record)
    const event: Assumed = { name: 'assumed', record }
    if (isOfImitation(record)) processes?.kernel.trace.emit(processes.kernel.trace.current, event)
  }
  if (note) showNote(container, note)
}

/** Records that a placeholder has started, and whether it answers on ports that the real image does not expose. */
export function assumeImage(container: Container, declaredPorts: readonly number[]): void {
  assume(container, 'image', '', { field: 'image', note: null })
  const exposed = container.image.listsPorts ? container.image.config.ports : []
  if (exposed.length > 0 && declaredPorts.length > 0 && !declaredPorts.some((port) => exposed.includes(port)))
    assume(container, 'other-port', exposed.join(', '), { field: 'ports', note: null })
}

/** Records that the catalogue cannot know whether the image's tag was ever published. */
export function assumeTag(container: Container): void {
  assume(container, 'tag', container.config.image, { field: 'image', note: null })
}

export function assumptionsOf({ assumptions }: Container, { namespace, name, uid }: PodSandboxConfig): PodAssumption[] {
  const object = { group: '', kind: 'Pod', namespace, name }
  return [...(assumptions?.values() ?? [])].map((each) => ({ ...each, object, podUid: uid }))
}

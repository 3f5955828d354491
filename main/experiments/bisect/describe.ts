import type { UserChange } from '../../../preload/contract/bisect.ts'
import { maskedArguments } from '../../../preload/contract/secret-values.ts'
import type { TextMask } from '../../api/machinery/masking/text-mask.ts'
import { editsBetween } from '../../explain/diagnosis/history/edits.ts'
import { fieldChangesOf } from '../../explain/diagnosis/history/change.ts'
import { shortText } from '../../kernel/short-text.ts'
import type { ProgramRun } from '../../node/runtime/processes/user-commands.ts'
import { maskedData } from '../../explain/objects/secret-mask.ts'
import type { Command } from '../../explain/observer/history/command.ts'
import { verbOf } from '../../explain/observer/health/history/file-history.ts'
import { shown } from '../../explain/observer/health/facts/file-secrets.ts'
import { changesOf, hunksOf } from '../../explain/observer/health/history/line-edits.ts'
import { commandText } from '../../text/shell-command.ts'
import { textAfter, type Nodes } from './node-undo.ts'

const effectsMax = 5
const fieldsMax = 20
const titleMax = 300

type Effect = UserChange['effects'][number]

function effectsOf({ writes, edits }: Command, all: readonly Command[], nodes: Nodes): Effect[] {
  const ofObjects = writes.map(({ object, verb, before, after }): Effect => {
    const fields = before && after ? fieldChangesOf(object, editsBetween(before, after)) : []
    return { target: object, verb, fields }
  })
  const ofFiles = edits.map((edit): Effect => {
    const { machine, path, before } = edit
    const node = nodes.get(machine)
    const after = node && textAfter(edit, all, node)
    const fields =
      before === undefined || after === undefined
        ? []
        : hunksOf(before, after).flatMap((hunk) =>
            changesOf(hunk, before, after).map((each) => shown(each, before + after)),
          )
    return { target: { machine, path }, verb: verbOf(before, after), fields }
  })
  return [...ofObjects, ...ofFiles]
    .filter(({ verb, fields }) => verb !== 'changed' || fields.length > 0)
    .slice(0, effectsMax)
    .map((effect) => ({ ...effect, fields: effect.fields.slice(0, fieldsMax) }))
}

function lineOf({ argv, output }: ProgramRun, node: string | undefined): string {
  const words = maskedArguments(argv)
  if (output === undefined) return commandText({ words, node })
  const script = `${commandText({ words })} > ${commandText({ words: [output] })}`.trim()
  return node === undefined ? script : commandText({ script, node })
}

/** A logged change as users read it. */
export function describe(change: Command, all: readonly Command[], nodes: Nodes, masked: TextMask): UserChange {
  const { before, run, root } = change
  const title = root ? String(root.attributes.command ?? root.name.split('?')[0]) : change.title
  const isRemote = run && run.machine !== nodes.keys().next().value
  const line = run && lineOf(run, isRemote ? run.machine : undefined)
  return {
    time: before.time,
    title: shortText(masked(line ?? title), titleMax),
    effects: maskedData(effectsOf(change, all, nodes), masked, ['target']),
  }
}

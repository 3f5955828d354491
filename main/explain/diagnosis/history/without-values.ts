/** Other ways to make an undo's patch, which take the values from the cluster instead of spelling them out. */
import type { ShellCommand } from '../../../../preload/contract/finding.ts'
import { escapeHtml, goJson } from '../../../api/machinery/go-text.ts'
import { applyJsonPatch, type JsonPatchOperation } from '../../../api/machinery/json-patch.ts'
import type { TextMask } from '../../../api/machinery/masking/text-mask.ts'
import { sameTemplate } from '../../../api/workloads/deployment/replicas.ts'
import { revisionOf } from '../../../api/workloads/deployment/revision.ts'
import { sharedEnds } from '../../../text/shared-ends.ts'
import { onObject } from '../../objects/change-commands.ts'
import type { ApiObject } from '../../objects/object.ts'
import { isKind, type Snapshot } from '../snapshot.ts'
import { editsBetween, isOfTemplate } from './edits.ts'

const changeCause = 'kubernetes.io/change-cause'
const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration'
/** JSON, sed and the shell all take these as they are, except for the dot. */
const plainText = /^[\w./:=@,+ -]*$/
const contextWords = [2, 1, 0]

/** `kubectl rollout undo`, if an earlier ReplicaSet has exactly the wanted template. */
function rollback(current: ApiObject, restored: ApiObject, snapshot: Snapshot): ShellCommand[] {
  if (!isKind(current, 'Deployment') || !isKind(restored, 'Deployment') || current.spec?.paused) return []
  if (!editsBetween(restored, current).every(isOfTemplate)) return []
  // A rollback also gives the Deployment that ReplicaSet's annotations.
  const annotated = ({ metadata }: ApiObject): object => ({
    metadata: { annotations: { ...metadata.annotations, [changeCause]: '' } },
  })
  return snapshot
    .ownedBy('ReplicaSet', current)
    .filter((set) => sameTemplate(set.spec?.template, restored.spec?.template))
    .filter((set) => editsBetween(annotated(set), annotated(current)).length === 0)
    .map((set) => onObject('rollout undo', current, `--to-revision=${revisionOf(set)}`))
}

/** The words in which two texts differ, as pairs of a wrong and a right fragment. Those with most context come first. */
function fragmentsOf(wrong: string, right: string): [string, string][] {
  const [a = [], b = []] = [wrong, right].map((text): string[] => text.match(/\w+|\W/g) ?? [])
  const { head, tail } = sharedEnds(a, b)
  const cut = (words: string[], earlier: number, later: number): string =>
    words.slice(Math.max(0, head - earlier), words.length - tail + later).join('')
  return contextWords.flatMap((earlier) =>
    contextWords.map((later): [string, string] => [cut(a, earlier, later), cut(b, earlier, later)]),
  )
}

/** The lines of `kubectl get -o json` in which a substitution has an effect, except for the last applied manifest. */
function printed({ metadata, ...object }: ApiObject): string[] {
  const annotations = { ...metadata.annotations, [lastApplied]: '' }
  const shown = { ...object, status: null, metadata: { ...metadata, annotations, managedFields: null } }
  return escapeHtml(JSON.stringify(shown, null, 4)).split('\n')
}

/** Corrects a few words of one text with sed, if that changes nothing else in the object. */
function substitution(current: ApiObject, restored: ApiObject, masked: TextMask): ShellCommand[] {
  const [edit, another] = editsBetween(restored, current)
  const { before, after } = edit ?? {}
  if (another || typeof before !== 'string' || typeof after !== 'string') return []
  const [lines, wanted] = [printed(current), printed(restored)]
  const applied = current.metadata.annotations?.[lastApplied] ?? ''
  const soundlyApplied = [applied, applied.replace(goJson(after), () => goJson(before))]
  // The fragments come from the masked texts, so that they hold no part of a value, however short.
  const fragments = fragmentsOf(masked(after), masked(before)).find(
    ([wrong, right]) =>
      plainText.test(wrong + right) &&
      // A number could turn up in the next resourceVersion.
      /\D/.test(wrong) &&
      lines.every((line, index) => line.replace(wrong, right) === wanted[index]) &&
      soundlyApplied.includes(applied.replace(wrong, right)),
  )
  if (!fragments) return []
  const script = `s|${fragments[0].replaceAll('.', '[.]')}|${fragments[1]}|`
  return [
    {
      ...onObject('patch', current, '--type=merge', '--patch-file=/dev/stdin'),
      pipedFrom: [onObject('get', current, '-o', 'json').words, ['sed', script]],
    },
  ]
}

/** Commands that have the same effect as `command`, the plainest first. */
export function equivalentsOf(command: ShellCommand, snapshot: Snapshot, masked: TextMask): ShellCommand[] {
  if ('script' in command || !command.patches) return []
  const current = snapshot.find(command.patches)
  // A Secret's values are encoded, so every part of one is secret.
  if (!current || isKind(current, 'Secret')) return []
  const patch = JSON.parse(command.words.at(-1)!) as JsonPatchOperation[]
  const restored = applyJsonPatch(JSON.parse(JSON.stringify(current)) as ApiObject, patch)
  return [...rollback(current, restored, snapshot), ...substitution(current, restored, masked)]
}

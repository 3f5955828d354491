/** Turns a command of an undo into a draft. Nothing changes until the user applies or saves that. */
import type { LineEdit, ShellCommand } from '../../../preload/contract/finding.ts'
import { applyJsonPatch, type JsonPatchOperation } from '../../../main/api/machinery/json-patch.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import { chained } from '../../../main/text/shell-command.ts'
import { resourcePath } from '../../../main/explain/objects/resources.ts'
import { readJson } from '../../shared/api/client.ts'
import { useDiscovery } from '../../shared/api/discovery.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { freeName } from '../../shell/labs/labs.ts'
import { draftKey, drafts, objectSource, setDraft, type DraftSource } from '../editor/drafts.ts'
import { readFile } from '../editor/file-contents.ts'
import { sourceOf } from '../editor/file-source.ts'
import { yamlOf, type Manifest } from '../editor/manifest.ts'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'

export interface UndoEdit {
  readonly title: string
  open(): Promise<void>
}

function withSplices(text: string, splices: LineEdit['splices']): string {
  const lines = text === '' ? [] : text.replace(/\n$/, '').split('\n')
  for (const { start, count, lines: restored } of splices.toReversed()) lines.splice(start, count, ...restored)
  return lines.map((line) => `${line}\n`).join('')
}

const labName = (): string => useLab().state?.name ?? ''
const comments = (label: string, commands: readonly string[]): string =>
  commands.length > 0 ? `# ${label}: ${chained(commands).replaceAll('\n', ' ')}\n` : ''

function show(source: DraftSource, base: string, text: string): void {
  const draft = drafts.get(draftKey(source))
  if (draft && draft.text !== text)
    throw new Error(`${source.name} has a draft in the editor. Apply or discard it first.`)
  setDraft(source, { base, text })
  useNavigation().go('editor', 'draft', draftKey(source))
}

function fileEdit(machine: string, { path, splices }: LineEdit): UndoEdit {
  return {
    title: `Restore ${path} on ${machine}`,
    async open() {
      const source = sourceOf({ machine, path })
      const base = (await readFile(source)) ?? ''
      show(source, base, withSplices(base, splices))
    },
  }
}

function objectEdit(target: ObjectReference, patch: string, later: readonly string[]): UndoEdit {
  return {
    title: `Restore ${target.kind} ${target.name}`,
    async open() {
      const resource = useDiscovery().forKind(target)
      if (!resource) throw new Error(`The server has no kind ${target.kind}.`)
      const live = await readJson<Manifest>(resourcePath(resource, target.namespace, target.name))
      const base = yamlOf(live)
      const restored = applyJsonPatch(live, JSON.parse(patch) as JsonPatchOperation[])
      show(objectSource(labName(), target), base, comments('Then run', later) + yamlOf(restored))
    },
  }
}

function manifestEdit(input: string, replaces: boolean, later: readonly string[]): UndoEdit {
  const manifest = JSON.parse(input) as Manifest
  const { kind, metadata } = manifest
  const deletion = buildCommand('kubectl delete', [kind.toLowerCase(), metadata.name], { '-n': metadata.namespace })
  const text = comments('First run', replaces ? [deletion] : []) + comments('Then run', later) + yamlOf(manifest)
  return {
    title: `Recreate ${kind} ${metadata.name}`,
    async open() {
      const all = [...drafts.values()]
      const same = all.find((draft) => draft.type === 'new' && draft.text === text)
      show({ type: 'new', lab: '', name: same?.name ?? freeName(`${kind} ${metadata.name}`, all) }, '', text)
    },
  }
}

/** `later` are the undo's remaining commands. Undefined for a command that writes neither a file nor an object. */
export function editOf(command: ShellCommand, later: readonly string[]): UndoEdit | undefined {
  if ('script' in command) return undefined
  const { words, node, input, edit, patches } = command
  if (edit && node !== undefined) return fileEdit(node, edit)
  if (patches) return objectEdit(patches, words.at(-1)!, later)
  return input === undefined ? undefined : manifestEdit(input, words[1] === 'replace', later)
}

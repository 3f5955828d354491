import { kindFor } from '../../../main/api/kinds/registry.ts'
import { formatYaml } from '../../../main/api/machinery/codec/yaml-format.ts'
import { schemaOf } from '../../../main/api/machinery/schema.ts'
import { applyStrategicMergePatch } from '../../../main/api/machinery/strategic-merge-patch.ts'
import type { ObjectPatch, RehearsalFix } from '../../../preload/contract/rehearsal.ts'
import { readJson } from '../../shared/api/client.ts'
import { resourcePath } from '../../shared/api/discovery.ts'
import { groupOf } from '../../../main/explain/objects/object.ts'
import { draftKey, drafts, objectSource, setDraft, type DraftSource } from '../../objects/editor/drafts.ts'
import { yamlOf, type Manifest } from '../../objects/editor/manifest.ts'
import { parseManifests } from '../../objects/editor/parse-manifests.ts'
import { freeName } from '../../shell/labs/labs.ts'

/** Makes a draft for each object of a fix, and returns their keys. Nothing is applied. */
export async function draftFix({ patches }: RehearsalFix, lab: string): Promise<string[]> {
  const keys: string[] = []
  for (const patch of patches)
    keys.push(draftKey(patch.action === 'create' ? draftNew(patch) : await draftEdit(patch, lab)))
  return keys
}

function draftNew({ target, body }: ObjectPatch): DraftSource {
  const text = formatYaml(body)
  const same = [...drafts.values()].find((draft) => draft.type === 'new' && draft.text === text)
  if (same) return same
  const source: DraftSource = { type: 'new', lab: '', name: freeName(`New ${target.kind}`, [...drafts.values()]) }
  setDraft(source, { base: '', text })
  return source
}

/** Patches the object's draft if it has one, so that the user's edits stay. */
async function draftEdit({ target, body }: ObjectPatch, lab: string): Promise<DraftSource> {
  const group = groupOf(target.apiVersion)
  const kind = kindFor(group, target.kind)
  const definition = kind && schemaOf(kind.schema)
  if (!kind || !definition) throw new Error(`A ${target.kind} takes no strategic merge patch.`)
  const source = objectSource(lab, { ...target, group })
  const draft = drafts.get(draftKey(source))
  const base = draft?.base ?? yamlOf(await readJson<Manifest>(resourcePath(kind, target.namespace, target.name)))
  const patched = applyStrategicMergePatch(parseManifests(draft?.text ?? base)[0]!, body, definition)
  setDraft(source, { base, text: yamlOf(patched as Manifest) })
  return source
}

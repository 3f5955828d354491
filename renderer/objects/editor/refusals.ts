import {
  serverMessageOf,
  unexplainedRefusal,
  type ManifestMistake,
  type ManifestRefusal,
  type ManifestText,
} from '../../../preload/contract/manifest-check.ts'
import { call } from '../../shared/bridge/bridge.ts'

/** Finds the lines for which the API server has refused an object of the text. The list is never empty. */
export async function placeRefusal(text: ManifestText, refusal: ManifestRefusal): Promise<ManifestMistake[]> {
  // The refusal must be shown even if the lab has stopped since, or an exam explains nothing.
  const placed = await call('manifest.placeRefusal', { ...text, refusal }).catch(() => [])
  if (placed.length > 0) return [...placed]
  const kinds = [...text.text.matchAll(/^kind:.*/gm)]
  const line = kinds[refusal.object] ?? kinds[0] ?? /\S.*/.exec(text.text)
  const from = line?.index ?? 0
  const range = { from, to: from + (line?.[0].length ?? 0) }
  const serverMessage = serverMessageOf(refusal)
  return [{ ...range, type: 'refused', severity: 'error', topic: 'syntax', text: unexplainedRefusal, serverMessage }]
}

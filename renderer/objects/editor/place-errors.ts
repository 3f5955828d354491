import { DecodeError } from '../../../main/api/machinery/codec/json.ts'
import type { ManifestMistake, ManifestText } from '../../../preload/contract/manifest-check.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { ManifestError } from './parse-manifests.ts'
import { placeRefusal } from './refusals.ts'
import { Refused } from './write.ts'

/** Finds the lines for an error of the text's object with that index. There are none for, say, a lost connection. */
export async function placeError(text: ManifestText, error: unknown, object = 0): Promise<ManifestMistake[]> {
  if (error instanceof Refused) return placeRefusal(text, { ...error.response, object })
  if (!(error instanceof ManifestError) || error.offset === undefined) return []
  if (error.cause instanceof DecodeError) {
    // A parser often fails far below the cause, such as an unclosed quote, which the check finds.
    const mistakes = await call('manifest.check', { ...text, syntaxOnly: true }).catch(() => [])
    const first = mistakes.find(({ severity }) => severity === 'error')
    if (first) return [first]
  }
  const start = text.text.slice(0, error.offset).lastIndexOf('\n') + 1
  const [, indent = '', rest = ''] = /^([ \t]*(?=\S))?(.*)/.exec(text.text.slice(start))!
  const from = start + indent.length
  return [{ from, to: from + rest.length, type: 'syntax', severity: 'error', topic: 'syntax', text: error.sentence }]
}

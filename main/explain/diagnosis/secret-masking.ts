/** Rules do not quote Secrets, but a log line, an error or a host name can repeat a value from one. */
import type { Change } from '../../../preload/contract/finding.ts'
import { maskCredentials } from '../../api/machinery/masking/credentials.ts'
import { asTextMask, type TextMask } from '../../api/machinery/masking/text-mask.ts'
import { ValueIndex } from '../../api/machinery/masking/value-index.ts'
import { memoize } from '../../api/machinery/memoize.ts'
import type { Prose } from '../../text/marked-text.ts'
import { credentialsOf, maskedData, namingKinds, valueMask } from '../objects/secret-mask.ts'
import type { Finding } from './diagnosis.ts'
import { lineHasSecrets, offerable } from './offered-commands.ts'
import type { Snapshot } from './snapshot.ts'

/** Objects and what code looks up, and the commands, which must still run. */
const kept =
  'code missing origin path call log target instance explains waitsFor denial forbiddenUser image addon command undo'.split(
    ' ',
  )

const maskedTextsMax = 5_000
/** A longer text, such as a log, seldom comes again. */
const rememberedLengthMax = 1_000

/** It depends on no object, and each pass has most texts of the one before. */
const remembered = memoize(maskCredentials, maskedTextsMax)
const withoutCredentials = asTextMask((text) =>
  (text.length > rememberedLengthMax ? maskCredentials : remembered)(text),
)

/** A pod keeps a value after its Secret has changed, so earlier values count too. */
export function maskOf(snapshot: Snapshot): TextMask {
  if (snapshot.sources.hidesSecrets()) return withoutCredentials
  const earlier = snapshot.sources
    .writes()
    .flatMap(({ object, before }) => (object.kind === 'Secret' && object.group === '' && before) || [])
  const named = (): object[] => namingKinds.flatMap((kind): readonly object[] => snapshot.list(kind))
  const plain = new ValueIndex([...new Set(snapshot.list('Pod').flatMap(credentialsOf))])
  const withoutValues = valueMask([...snapshot.list('Secret'), ...earlier], named, [plain])
  // A workload, its pods and its Service repeat most texts of their finding.
  return asTextMask(memoize((text: string) => withoutCredentials(withoutValues(text)), maskedTextsMax))
}

function withOfferableUndo(change: Change, snapshot: Snapshot, masked: TextMask): Change {
  const undo = change.undo?.map((command) => offerable(command, snapshot, masked))
  return undo?.some((command, index) => command !== change.undo?.[index]) ? { ...change, undo } : change
}

/** Masks every text of a finding except its commands. `revealed` keeps the original. */
export function withoutSecrets<T extends Finding>(finding: T, snapshot: Snapshot, masked: TextMask): T {
  if (finding.revealed) return finding
  let result = maskedData(finding, masked, kept)
  if (result !== finding) {
    const { cause, symptom, consequence, evidence, suspects, checked, history } = finding
    const { effect } = finding as { readonly effect?: Prose }
    result = { ...result, revealed: { cause, symptom, consequence, effect, evidence, suspects, checked, history } }
  }
  const { next, history } = result
  if (!next.hasSecrets && lineHasSecrets(next.command, masked))
    result = { ...result, next: { ...next, hasSecrets: true } }
  const change = history?.change && withOfferableUndo(history.change, snapshot, masked)
  return history && change !== history.change ? { ...result, history: { ...history, change } } : result
}

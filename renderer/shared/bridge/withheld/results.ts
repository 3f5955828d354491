import { mistakeWithoutDiagnosis, type ManifestMistake } from '../../../../preload/contract/manifest-check.ts'
import type { CallName, Calls, ResultOf } from '../../../../preload/contract/services.ts'

const withheldMistakes = (mistakes: readonly ManifestMistake[]): ManifestMistake[] =>
  mistakes.flatMap((mistake) => mistakeWithoutDiagnosis(mistake) ?? [])

/** What is left of a call's result while a lesson hides diagnoses. */
export const withheldResults: { readonly [N in CallName]?: (result: ResultOf<Calls[N]>) => ResultOf<Calls[N]> } = {
  'manifest.check': withheldMistakes,
  'manifest.placeRefusal': withheldMistakes,
}

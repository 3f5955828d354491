import { defineStore } from 'pinia'
import { arrangementsMax } from '../../../preload/contract/picture.ts'
import { useKeptPicture } from '../../shared/stores/kept-picture.ts'
import type { Arrangement, Size } from './layout/shape.ts'

/** Captions and notices that come or go under the picture are no reason to move the cards. */
function suits({ room: before }: Arrangement, room: Size): boolean {
  const grown = room.height - before.height
  return Math.abs(room.width - before.width) <= 24 && grown >= -72 && grown <= 128
}

/** Each scope's arrangements for its last few rooms. The lab keeps those of the whole application. */
export const useArrangements = defineStore('application-arrangements', () => {
  const kept = useKeptPicture()
  const byScope = new Map<string, readonly Arrangement[]>()
  const allOf = (scope: string): readonly Arrangement[] =>
    byScope.get(scope) ??
    (scope === 'whole' ? kept.arrangements.map((each) => ({ ...each, places: new Map(each.places) })) : [])

  return {
    /** Without `room`, the latest. */
    find: (scope: string, room?: Size): Arrangement | undefined =>
      allOf(scope).find((each) => !room || suits(each, room)),
    put(scope: string, arrangement: Arrangement): void {
      const others = allOf(scope).filter((each) => !suits(each, arrangement.room))
      byScope.set(scope, [arrangement, ...others].slice(0, arrangementsMax))
    },
    forget: (scope: string): void => void byScope.set(scope, []),
    save: (): void => kept.keepLook(allOf('whole').map((each) => ({ ...each, places: [...each.places] }))),
  }
})

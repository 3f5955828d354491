import { foldedValue, type TallyRow } from '../../../preload/contract/tally.ts'

/** Whole millicores, as `kubectl top` prints them. */
export const millicoresText = (millis: number): string => `${Math.round(millis)}m`

/** Rounds down, as `kubectl top` and `kubectl describe` do. */
export const percentOf = (amount: number, total: number): number => (total > 0 ? Math.floor((100 * amount) / total) : 0)

export const resourceNames = { cpu: 'CPU', memory: 'memory' } as const
export type Resource = keyof typeof resourceNames
export const resources = Object.keys(resourceNames) as readonly Resource[]

/** Names the pod of a tally's row, and a part of it, in a list of records. */
export const placeText = ({ labels: { pod }, place }: TallyRow<'pod'>, part: string): string =>
  `${pod === foldedValue ? 'other pods' : `${part} in ${pod}`}, on ${place}`

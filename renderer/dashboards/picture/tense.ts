import { isPast } from '../../shared/bridge/past.ts'

/** Chooses the words for a state that is drawn as it stands, which is in the past while the timeline shows the past. */
export const tense = <Words>(present: Words, past: Words): Words => (isPast.value ? past : present)

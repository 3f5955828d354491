import { largeIntegerNote } from '../../../api/machinery/codec/large-integers.ts'
import { notSimulated, type Streams } from '../../streams.ts'

/** Call before printing an object, which may not have passed the API server. */
export function noteLargeInteger(streams: Streams, object: unknown): void {
  const note = largeIntegerNote(object)
  if (note) notSimulated(streams, note.feature, note.instead, note)
}

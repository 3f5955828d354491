import { placedDocuments } from '../../../api/machinery/codec/document-stream.ts'
import type { Pace } from '../../streams.ts'

/** Yields the values in a stream of JSON objects or YAML documents. Throws DecodeError on reaching an invalid one. */
export async function* documentsOf(text: string, pace?: Pace): AsyncGenerator<unknown> {
  for (const { value, from, to } of placedDocuments(text, pace !== undefined)) {
    await pace?.(to - from)
    yield value
  }
}

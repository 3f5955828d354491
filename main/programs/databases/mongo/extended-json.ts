import { decodeBase64, encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { Binary, isDocument, ObjectId, Pattern, Timestamp, type Document, type Value } from './bson.ts'

/** Converts to MongoDB's relaxed extended JSON, which writes other types as `{"$oid": …}` or `{"$date": …}`. */
export function toExtendedJson(value: Value): unknown {
  if (typeof value === 'bigint') return { $numberLong: String(value) }
  if (value instanceof Date) return { $date: new Date(value.getTime()).toISOString() }
  if (value instanceof ObjectId) return { $oid: value.hex }
  if (value instanceof Timestamp) return { $timestamp: { t: value.seconds, i: value.count } }
  if (value instanceof Pattern) return { $regularExpression: { pattern: value.source, options: value.options } }
  if (value instanceof Binary)
    return {
      $binary: {
        base64: encodeBase64(value.bytes),
        subType: value.subtype.toString(16).padStart(2, '0'),
      },
    }
  if (Array.isArray(value)) return value.map((each: Value) => toExtendedJson(each))
  return isDocument(value)
    ? Object.fromEntries(Object.entries(value).map(([name, each]) => [name, toExtendedJson(each)]))
    : value
}

export function fromExtendedJson(value: unknown): Value {
  if (Array.isArray(value)) return value.map(fromExtendedJson)
  if (typeof value !== 'object' || value === null) return value as Value
  const given = value as Record<string, unknown>
  if ('$oid' in given) return new ObjectId(String(given.$oid))
  if ('$date' in given)
    return new Date(
      typeof given.$date === 'object'
        ? Number((given.$date as { $numberLong: string }).$numberLong)
        : Date.parse(String(given.$date)),
    )
  if ('$numberLong' in given) return BigInt(String(given.$numberLong))
  if ('$timestamp' in given) {
    const { t, i } = given.$timestamp as { readonly t: number; readonly i: number }
    return new Timestamp(t, i)
  }
  if ('$regularExpression' in given) {
    const { pattern, options } = given.$regularExpression as { readonly pattern: string; readonly options: string }
    return new Pattern(pattern, options)
  }
  if ('$binary' in given) {
    const { base64, subType } = given.$binary as { readonly base64: string; readonly subType: string }
    return new Binary(decodeBase64(base64), parseInt(subType, 16))
  }
  return Object.fromEntries(
    Object.entries(given).map(([name, each]) => [name, fromExtendedJson(each)]),
  ) satisfies Document
}

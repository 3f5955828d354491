import { readFileSync } from 'node:fs'
import * as v from 'valibot'
import { decodeTextStrictly } from '../../../kernel/text-file.ts'

/** Reads a JSON file that has a `version`. The error for a damaged or newer file tells the user what to do. */
export function readProgress<T>(path: string, schema: v.GenericSchema<unknown, T>, newestVersion: number): T {
  let json: { version?: unknown } | null = null
  try {
    json = JSON.parse(decodeTextStrictly(readFileSync(path))) as { version?: unknown } | null
    const { success, output, issues } = v.safeParse(schema, json)
    if (!success) throw new Error([v.getDotPath(issues[0]), issues[0].message].filter(Boolean).join(': '))
    return output
  } catch (cause) {
    const reason =
      Number(json?.version) > newestVersion
        ? 'was written by a newer Orrery; upgrade to use it'
        : `cannot be read (${(cause as Error).message.replace(/\s+/g, ' ')}); repair or delete it`
    throw new Error(`${path} ${reason}`, { cause })
  }
}

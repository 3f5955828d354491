import { LabUsageError } from '../errors/usage-error.ts'
import type { DownloadFlags } from './gate.ts'
import { parseMirrorUrl, parseOrigin } from './origins.ts'

/** For `parseArgs`. */
export const downloadFlagOptions = {
  'allow-downloads': { type: 'string', multiple: true },
  'allow-calls': { type: 'string', multiple: true },
  mirror: { type: 'string', multiple: true },
} as const

export const downloadFlagsUsage = `  --allow-downloads ORIGIN,...
                       download from these origins without asking, such as https://k8s.io,docker.io
  --allow-calls ORIGIN,...
                       let webhooks and the like send the lab's data to these origins without asking
  --mirror ORIGIN=URL  serve an origin from another server, which also allows it (repeatable)`

/** Throws LabUsageError, naming the flag. */
export function parseDownloadFlags(values: Readonly<Record<string, unknown>>): DownloadFlags {
  const each = <T>(flag: keyof typeof downloadFlagOptions, parse: (text: string) => T): T[] => {
    try {
      return ((values[flag] ?? []) as string[]).map(parse)
    } catch (error) {
      throw new LabUsageError(`--${flag}: ${(error as Error).message}`)
    }
  }
  return {
    allow: each('allow-downloads', (list) => list.split(',').map(parseOrigin)).flat(),
    allowCalls: each('allow-calls', (list) => list.split(',').map(parseOrigin)).flat(),
    mirrors: Object.fromEntries(each('mirror', parseMirror)),
  }
}

function parseMirror(text: string): [string, string] {
  const at = text.indexOf('=')
  if (at < 0) throw new LabUsageError('write ORIGIN=URL, such as https://k8s.io=http://192.168.1.10:8000')
  return [parseOrigin(text.slice(0, at)), parseMirrorUrl(text.slice(at + 1))]
}

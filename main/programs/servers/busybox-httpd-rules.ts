import { ifReadable } from '../../node/runtime/files/config-file.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** A line of BusyBox's httpd.conf. None is simulated. */
export interface Rule {
  /** Has only the start of the line, since the rest may be a password. */
  readonly feature: string
  /** The requests that the line guards or answers. Without it, the line is ignored. */
  readonly covers: ((uri: string) => boolean) | undefined
}

/** Reads the lines that change anything. */
export function readRules(context: ProcessContext, path: string): Rule[] {
  return (ifReadable(() => context.files.readText(path)) ?? '')
    .split('\n')
    .map((line) => line.replace(/#.*|\s/g, ''))
    .filter((line) => !/^(?:|A:\*|I:index\.html)$/i.test(line))
    .map((line) => {
      const [key = '', value = ''] = line.split(':')
      return { feature: `the line "${key}:" of BusyBox httpd's ${path}`, covers: coverageOf(key, value) }
    })
}

function coverageOf(key: string, value: string): Rule['covers'] {
  if (/^(?:A|E\d+|\..*)$/i.test(key)) return undefined
  if (/^I$/i.test(key)) return (uri) => uri.endsWith('/')
  if (/^P$/i.test(key)) return (uri) => uri.startsWith(value)
  if (key.startsWith('*.')) return (uri) => uri.replace(/\/$/, '/index.html').endsWith(key.slice(1))
  const prefix = `${key}/`.replace(/\/(?:\.?\/)+/g, '/')
  return (uri) => !key.startsWith('/') || `${uri}/`.startsWith(prefix)
}

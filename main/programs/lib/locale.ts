import { splitBytes } from '../../kernel/byte-text.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { isBusybox } from './distribution.ts'

/** Whether tools that follow the locale read UTF-8. In the C locale of most images, a character is a byte. */
export function isUtf8Locale(context: ProcessContext): boolean {
  const { env, files } = context
  // musl has UTF-8 by default, and the busybox image has no locales.
  if (isBusybox(context)) return files.exists('/etc/alpine-release')
  return /utf-?8/i.test(env.get('LC_ALL') || env.get('LC_CTYPE') || env.get('LANG') || '')
}

/** Converts text to the characters of the process's locale. Writing the result gives the same bytes. */
export function localeView(context: ProcessContext): (text: string) => string {
  return isUtf8Locale(context) ? (text) => text : splitBytes
}

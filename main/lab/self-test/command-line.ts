export const selfTestFlag = '--self-test'
export const selfTestUsageError = `${selfTestFlag} takes no other arguments`
/** Internal. Its value is the folder in which the process finds its checks and writes their results. */
export const checkProcessFlag = '--self-test-process'

/** The folder that a check process was given, or undefined for any other command line. */
export function checkProcessFolder([first = '']: readonly string[]): string | undefined {
  return first.startsWith(`${checkProcessFlag}=`) ? first.slice(checkProcessFlag.length + 1) : undefined
}

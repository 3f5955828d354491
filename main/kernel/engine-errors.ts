/** The errors that JavaScript engines throw at their own limits. Each engine has its own types and words. */

/** Firefox throws an InternalError where the others throw a RangeError. */
export const isRangeError = (error: unknown): error is RangeError & { readonly name: 'RangeError' | 'InternalError' } =>
  error instanceof RangeError || (error instanceof Error && error.name === 'InternalError')

export const isStackOverflow = ({ message }: RangeError): boolean => /call stack|too much recursion/.test(message)

export const isFailedAllocation = ({ message }: RangeError): boolean =>
  /length|allocat|size|Out of memory/.test(message)

/** An error with its stack. Only V8 starts a stack with the message. */
export function stackText(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  const { message, stack } = error
  return stack?.includes(message) ? stack : [String(error), stack].filter(Boolean).join('\n')
}

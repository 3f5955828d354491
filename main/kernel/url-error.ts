/** Like Go's url.Error, puts the request before an error's message. The result keeps the error's class and fields. */
export function urlError(error: Error, method: string, url: string): Error {
  const message = `${method[0]}${method.slice(1).toLowerCase()} ${JSON.stringify(url)}: ${error.message}`
  return Object.create(error, { message: { value: message } }) as Error
}

export const withoutUrl = (message: string): string => message.replace(/^[A-Z][a-z]+ "https?:[^"]*": /, '')

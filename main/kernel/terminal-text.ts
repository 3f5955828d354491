/** Escapes ESC and CR as kubectl does, so that object data cannot control the user's terminal. */
export function escapeTerminal(text: string): string {
  return text.replaceAll('\u001b', '^[').replaceAll('\r', '\\r')
}

/** Writes control characters as `\uXXXX`, which JSON reads back. Tabs and line ends stay. */
export function escapeControls(text: string): string {
  return text.replace(
    /(?!\t|\r?\n)[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu,
    (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/** Not valid base64, so a server rejects a Secret that is sent back with it. */
const hidden = '(hidden)'
/** A shorter password may also be an object's name, so it is removed from errors only. */
const unambiguousLength = 20

export function redactCredentials(text: string, secrets: Iterable<string>, isError: boolean): string {
  for (const secret of secrets)
    if (isError || secret.length >= unambiguousLength) text = text.replaceAll(secret, hidden)
  return text
}

interface SecretBody {
  readonly items?: SecretBody[]
  readonly rows?: SecretBody[]
  readonly object?: SecretBody
  readonly data?: Record<string, string>
  readonly metadata?: { annotations?: object }
}

/** Hides the values in a Secret, or a list, Table or watch event of Secrets, in place. */
export function redactSecrets<T extends object>(body: T): T {
  const { items, rows, object, data, metadata } = body as SecretBody
  for (const child of items ?? rows ?? (object ? [object] : [])) redactSecrets(child)
  if (data) for (const key of Object.keys(data)) data[key] = hidden
  // kubectl and other tools keep copies of the values in annotations.
  delete metadata?.annotations
  return body
}

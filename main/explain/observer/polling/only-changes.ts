/** Wraps `emit` so that it skips a value whose version equals the last one's. The wrapper returns whether it emitted. */
export function onlyChanges<T>(
  emit: (value: T) => void,
  versionOf: (value: T) => unknown = (value) => value,
): (value: T) => boolean {
  let sent: string | undefined
  return (value) => {
    const version = JSON.stringify(versionOf(value))
    if (version === sent) return false
    sent = version
    emit(value)
    return true
  }
}

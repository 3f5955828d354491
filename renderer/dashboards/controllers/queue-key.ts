/** The garbage collector's keys have the form `examine Pod default/web UID`, and others' mostly `default/web`. */
const collectorKey = /^(?:examine|orphan) (\S+) (\S+) /

/** A work queue's key as the object that it stands for. */
export const keyText = (key: string): string => collectorKey.exec(key)?.slice(1).join(' ') ?? key

/** The name of the object that a key stands for. */
export function keyName(key: string): string {
  const object = collectorKey.exec(key)?.[2] ?? key
  return object.slice(object.lastIndexOf('/') + 1)
}

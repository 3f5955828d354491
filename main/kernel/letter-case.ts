/** Finds the name that differs from `wanted` only in letter case. Undefined if `wanted` itself is listed. */
export function otherCase(wanted: string, names: readonly string[]): string | undefined {
  return names.includes(wanted) ? undefined : names.find((name) => name.toLowerCase() === wanted.toLowerCase())
}

/** The text to append to a "file not found" error. Empty unless the file exists in another letter case. */
export function caseHint(wanted: string, names: readonly string[]): string {
  const found = otherCase(wanted, names)
  return found === undefined ? '' : `; names are case-sensitive, so rename ${found} to ${wanted}`
}

/** Warnings about optional files that are not read because of their letter case. */
export function caseWarnings(wanted: readonly string[], names: readonly string[]): string[] {
  return wanted.flatMap((name) => {
    const found = otherCase(name, names)
    return found === undefined ? [] : [`${found} is not read as ${name}, because names are case-sensitive`]
  })
}

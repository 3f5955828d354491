const field = ',"managedFields":['

/** Removes `metadata.managedFields`, a third of a list's size, from the JSON of a PodList or NodeList. Other kinds stay
 *  as they are, because they may have a field of that name elsewhere. */
export function withoutManagedFields(json: string): string {
  if (!/^\{"kind":"(Pod|Node)List"/.test(json)) return json
  const parts: string[] = []
  let from = 0
  for (let at = json.indexOf(field); at >= 0; at = json.indexOf(field, from)) {
    parts.push(json.slice(from, at))
    from = endOfArray(json, at + field.length)
  }
  parts.push(json.slice(from))
  return parts.join('')
}

/** The index after the bracket that closes the array whose first element starts at `start`. */
function endOfArray(json: string, start: number): number {
  let depth = 1
  let inString = false
  for (let at = start; at < json.length; at++) {
    const character = json[at]
    if (character === '\\') at++
    else if (character === '"') inString = !inString
    else if (inString) continue
    else if (character === '[') depth++
    else if (character === ']' && --depth === 0) return at + 1
  }
  return json.length
}

const pathsMax = 300

/** The paths of an object's fields, as a breakpoint takes them. The shallowest come first. */
export function fieldPaths(object: object): string[] {
  const found: [path: string, value: unknown][] = [['', object]]
  for (const [path, value] of found) {
    if (found.length > pathsMax) break
    if (typeof value !== 'object' || value === null) continue
    for (const [key, child] of Object.entries(value).slice(0, pathsMax)) {
      const step = Array.isArray(value) ? `[${key}]` : /^\w+$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`
      if (path + step !== '.metadata.managedFields') found.push([path + step, child])
    }
  }
  return found.slice(1, pathsMax).map(([path]) => path.replace(/^\./, ''))
}

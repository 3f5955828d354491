/** The longest name of a lab or a checkpoint. */
const lengthMax = 40

/** Returns `wanted`, or else the first of `wanted-2`, `wanted-3` and so on that is not taken. */
export function freeName(wanted: string, isTaken: (name: string) => boolean): string {
  for (let number = 1; ; number++) {
    const suffix = number > 1 ? `-${number}` : ''
    const name = wanted.slice(0, lengthMax - suffix.length).replace(/-+$/, '') + suffix
    if (!isTaken(name)) return name
  }
}

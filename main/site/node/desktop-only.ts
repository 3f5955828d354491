/** Stands for an export of Node that a browser has no counterpart of. It can be imported and extended, but not used. */
export function desktopOnly(name: string): () => never {
  return function () {
    throw new Error(`This needs the desktop app (${name}).`)
  }
}

/** The mount that holds a path. It hides the mounts above it. */
export function innermostMount<Mount>(
  mounts: readonly Mount[],
  pathOf: (mount: Mount) => string,
  path: string,
): Mount | undefined {
  const above = mounts.filter((mount) => `${path}/`.startsWith(pathOf(mount).replace(/\/?$/, '/')))
  return above.sort((a, b) => pathOf(b).length - pathOf(a).length)[0]
}

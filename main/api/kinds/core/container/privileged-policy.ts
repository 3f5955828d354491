/** --allow-privileged. Upstream's validation reads a global. Servers share this heap, so each sets it around a call. */
let isAllowed = true

export const allowsPrivileged = (): boolean => isAllowed

export function withPrivilegedPolicy<T>(allows: boolean, validate: () => T): T {
  isAllowed = allows
  try {
    return validate()
  } finally {
    isAllowed = true
  }
}

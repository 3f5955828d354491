/** What outlasts a reload of this tab. */
type Flag = 'takesOver' | 'acceptsSmallScreen'

const flags = new Map<Flag, boolean>()

export function hasFlag(flag: Flag): boolean {
  try {
    return flags.get(flag) ?? sessionStorage.getItem(`orrery.${flag}`) === 'true'
  } catch {
    return false
  }
}

export function setFlag(flag: Flag, value: boolean): void {
  if (hasFlag(flag) === value) return
  flags.set(flag, value)
  try {
    sessionStorage.setItem(`orrery.${flag}`, String(value))
  } catch {
    // Without storage, it lasts until the reload.
  }
}

/** Answers that outlast a reload of this tab. */
type Flag = 'takesOver' | 'acceptsSmallScreen'

export function hasFlag(flag: Flag): boolean {
  try {
    return sessionStorage.getItem(`orrery.${flag}`) === 'true'
  } catch {
    return false
  }
}

export function setFlag(flag: Flag, value: boolean): void {
  try {
    sessionStorage.setItem(`orrery.${flag}`, String(value))
  } catch {
    // Without storage, the page asks again.
  }
}

const advice = "this computer's disk is full; free some space and try again"

/** Explains Node's message for a full disk or quota. Any other message is returned as it is. */
export function explainDiskFull(message: string): string {
  return /\b(?:ENOSPC|EDQUOT)\b/.test(message) && !message.includes(advice) ? `${advice} (${message})` : message
}

/** How the message starts that each place in upstream's source logs. The line numbers are the same in all releases. */
export const messagesBySource: Readonly<Record<string, string>> = {
  'run.go:72': 'command failed',
  'secure_serving.go:211': 'Serving securely',
}

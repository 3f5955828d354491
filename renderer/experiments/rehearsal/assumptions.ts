import type { AppAssumptions, SigtermBehavior } from '../../../preload/contract/rehearsal.ts'

export const sigtermTexts: Readonly<Record<SigtermBehavior, string>> = {
  exit: 'Exits at once',
  finish: 'Finishes its requests',
  serve: 'Serves for a while',
  ignore: 'Serves until killed',
}

export function applicationText({ startupSeconds, requestSeconds, sigterm, shutdownSeconds }: AppAssumptions): string {
  const onSigterm = sigterm === 'serve' ? `serves for ${shutdownSeconds} s` : sigtermTexts[sigterm].toLowerCase()
  return `starts in ${startupSeconds} s, answers in ${requestSeconds} s, and on SIGTERM ${onSigterm}`
}

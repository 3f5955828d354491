/** The time to check a manifest of 2,000 lines, against one of 200. The ratio must be at most 12. */
import { checkManifest } from '../../main/explain/hints/manifest/check.ts'
import { deploymentText, emptyCluster } from '../../main/explain/hints/testing/editor-texts.ts'
import { median } from './median.ts'

const rounds = Number(process.argv[2] ?? 15)
const ratioMax = 12

const layouts: Record<string, (lines: number) => string> = {
  'many documents': (lines) =>
    Array.from({ length: lines / 25 }, (_, at) => `${deploymentText(`web-${at}`)}---\n`).join(''),
  'one document': (lines) => deploymentText('web', (lines - 22) / 2),
}

/** Each changes the first match after the middle of the text. */
const mistakes: Record<string, readonly [RegExp, string] | undefined> = {
  valid: undefined,
  'a typo': [/value:/, 'vlaue:'],
  'a wrong type': [/"fast \d+"/, '5'],
  'an invalid value': [/MODE_/, 'MODE='],
  'an unclosed quote': [/("fast \d+)"/, '$1'],
  'a wrong indentation': [/ value:/, 'value:'],
}

function cpuMs(text: string, isValid: boolean, repeats: number): number {
  const start = process.cpuUsage()
  for (let left = repeats; left > 0; left--) {
    const { length } = checkManifest(emptyCluster(), { text, namespace: 'default' })
    if (length !== (isValid ? 0 : 1)) throw new Error(`The check found ${length} mistakes`)
  }
  const { user, system } = process.cpuUsage(start)
  return (user + system) / 1_000 / repeats
}

let isMissed = false
for (const [layout, textOf] of Object.entries(layouts))
  for (const [name, change] of Object.entries(mistakes)) {
    const [short = '', long = ''] = [200, 2_000].map(textOf).map((text) => {
      const middle = text.length >> 1
      return change ? text.slice(0, middle) + text.slice(middle).replace(...change) : text
    })
    // The sizes alternate, so that both meet the same compiler and the same load.
    const times = Array.from({ length: rounds }, () => [cpuMs(short, !change, 5), cpuMs(long, !change, 2)] as const)
    const [shortMs, longMs] = [median(times.map(([ms]) => ms)), median(times.map(([, ms]) => ms))]
    const ratio = longMs / shortMs
    isMissed ||= ratio > ratioMax
    console.log(
      `${layout}, ${name}: 200 lines ${shortMs.toFixed(1)} ms, 2,000 lines ${longMs.toFixed(1)} ms, ratio ${ratio.toFixed(1)}`,
    )
  }
process.exit(isMissed ? 1 : 0)

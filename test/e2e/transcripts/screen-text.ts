/** A screen as a transcript has it. A lab runs in real time until its pause, which can shift names and placement. */
import type { Page } from 'playwright-core'
import { visibleWords, type StandIns } from './visible-words.ts'

const ignored = [
  // The test has paused the clock, which a reader has not.
  '.paused',
  '.kind.warning',
  // A healthy pod shows its containers and its load only if it shares its node with few others.
  '.map-cell:not(.is-failed) .inside',
  // When an add-on notices that the control plane is down depends on the phase of its probes.
  '.map-cell.system',
  // They depend on how much of the terminal's output is in sight.
  '.command-blocks',
  '.more-output',
  // How many of a story's times have room depends on their values.
  '[data-part=storyboard] .time',
].join(', ')

const standIns: StandIns = [
  [/(?<=[-…])[bcdfghjklmnpqrstvwxz2456789]{5}\b/g, 'aaaaa'],
  [/\b(?!203\.)(?:\d+\.){3}\d+\b/g, 'IP'],
  [/[\d.]+ requests? a second/g, 'N requests a second'],
  [/(?:No|\d+) requests?( to Service \S+ failed)/g, 'N requests$1'],
  [/\b\d+ (keys|system)\b/g, 'N $1'],
  [/\b((?:on|to|runner-up|tied with) \uE000*)(?:node0|worker-)\d\b/g, '$1NODE'],
  // Whether pods that started together count as equally old depends on the second of the command.
  [
    /equal pods go at random|newer pods go first|It chooses at random among equal pods|It deletes newer pods first/g,
    'BY AGE OR AT RANDOM',
  ],
  [/(?<![\d:])\d:\d\d\b/g, 'M:SS'],
  [/(?<![\w.])\d+(?:\.\d+)? (?:µs|ms|s)\b/g, 'N s'],
  // A command starts on the running clock, so its object's age varies by a second.
  [/\b\d+[sm] old\b/g, 'N s old'],
]

/** A pod that cannot pull its image alternates between two reasons. */
const withOneReason = (line: string): string => line.replace('ErrImagePull', 'ImagePullBackOff')

/** How much of a pod's name fits depends on its neighbours. */
const podText = (line: string): string => withOneReason(line).replace(/(?:-\w{8,10}|…)-aaaaa/, '-aaaaa')

/** etcd's log also has the control plane's own writes, whose order and numbers depend on timers. */
const isOwnWrite = (line: string): boolean => line === '⋯' || /^updated .*#\d+ /.test(line)

const pictureText = (line: string): string =>
  line
    .replace(/#\d+(?: \d+$)?/, '#N')
    .replace(/\brev \d+|^\d+(?= later)/, (text) => text.replace(/\d+/, 'N'))
    .replace(/\((?:\d+[smh])+\)$/, '(N s)')

const statusOf = (row: string): string => /^\S+ +\S+ +(\S+)/.exec(row)![1]!

/** Rows of `kubectl get pods` are sorted by status, since their names are random. */
function terminalText(rows: readonly string[]): string[] {
  return (
    withOneReason(rows.join('\n'))
      .replace(/(?:^web-\S+ +\d\/\d .*\n)+/gm, (pods) => {
        const sorted = pods
          .trimEnd()
          .split('\n')
          .toSorted((a, b) => statusOf(a).localeCompare(statusOf(b)))
        return `${sorted.join('\n')}\n`
      })
      .replace(/^node0\d(?= {3})/gm, 'NODE  ')
      // Each run of a step's check takes process IDs in the container.
      .replace(/\d+#\d+(?=: signal process started)/g, 'PID#PID')
      .replace(/:3\d{4}\/TCP/g, ':NNNNN/TCP')
      .replace(/(?<=Timestamp":")[\d\nT:-]+Z/g, 'DATE\n')
      .replace(/(?<=since )[A-Z][a-z]{2} /g, '')
      .replace(/; [^;\n]+ ago$/gm, '; N s ago')
      .replace(/(?<= {3})(?:\d+[smh])+$/gm, '0s')
      .split('\n')
      .filter(() => rows.length > 0)
  )
}

export async function screenText(page: Page): Promise<string> {
  const { Frame, Picture, Pods, Caption, Terminal, Panel } = await visibleWords(page, standIns, ignored)
  const parts = {
    Frame: [Frame.join(' | ').replace(/Problems \d+/, 'Problems N')],
    Panel,
    Picture: Picture.filter((line) => !isOwnWrite(line)).map(pictureText),
    'Pods on the map': Pods.map(podText).sort(),
    Caption,
    Terminal: terminalText(Terminal),
  }
  return Object.entries(parts)
    .filter(([, lines]) => lines.length > 0)
    .map(([name, lines]) => `${name}:\n${lines.map((line) => `  ${line}\n`).join('')}`)
    .join('')
}

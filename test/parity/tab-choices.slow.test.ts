import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { choicesCommand, type Candidate, type Choices } from '../../main/api/machinery/flags/candidate.ts'
import { bootedLab, type SimulatedLab } from '../simulation/support/simulated-lab.ts'
import { runOnMachine } from '../simulation/support/test-terminal.ts'
import { realHelm, realKubectl } from './real-tools.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-tab-'))
let lab: SimulatedLab

beforeAll(async () => void (lab = await bootedLab({ workers: 1 })))
afterAll(async () => {
  await lab.cluster.stop()
  rmSync(home, { recursive: true })
})

async function offered(tool: string, words: readonly string[]): Promise<readonly Candidate[]> {
  const { out } = await runOnMachine(lab, `${tool} ${choicesCommand} ${words.join(' ')}`, 'controlplane')
  return (JSON.parse(out) as Choices).candidates
}

/** Help pages are the real tools' record of their flags, since their completion hides all others behind a required one. */
const realText = (path: string, args: readonly string[]): string =>
  execFileSync(path, args, { env: { HOME: home }, encoding: 'utf8', stdio: 'pipe' })

test.each([
  ['kubectl', realKubectl, 1_000],
  ['helm', realHelm, 500],
])(
  'every command and flag that Tab offers for %s is described, and the real tool accepts it',
  { timeout: 300_000 },
  async (tool, real, flagsMin) => {
    const paths: string[][] = [[]]
    let flagCount = 0
    for (const path of paths) {
      const flags = await offered(tool, [...path, '-'])
      const named = await offered(tool, ['help', ...path, "''"])
      for (const { label, description = '' } of [...flags, ...named])
        expect.soft(description, `${tool} ${path.join(' ')} ${label}`).toMatch(/^.{4,90}$/)
      paths.push(...named.filter(({ text }) => text !== 'help').map(({ text }) => [...path, text]))
      flagCount += flags.length

      // For a subcommand that it lacks, the tool prints the usage of the parent.
      const spellings = flags.flatMap(({ label }) => label.split(', ')).map((word) => word.replace(/=$/, ''))
      const usage = new RegExp(`Usage:\\s+${[tool, ...path].join(' ')}\\b`)
      const page = realText(real(), [...path, '--help'])
      if (path.at(-1) !== 'options') expect.soft(page, path.join(' ')).toMatch(usage)
      const known = page + (tool === 'kubectl' ? globalPage() : '')
      const unlisted = spellings.filter((word) => !new RegExp(`(?<![\\w-])${word}(?![\\w-])`).test(known))
      expect
        .soft(
          unlisted.filter((word) => word !== '-h' && word !== '--help'),
          `${tool} ${path.join(' ')}`,
        )
        .toEqual([])
    }
    console.log(`${tool}: ${paths.length} commands, ${flagCount} flags`)
    expect(flagCount).toBeGreaterThan(flagsMin)
  },
)

let options: string | undefined
const globalPage = (): string => (options ??= realText(realKubectl(), ['options']))

import { Random } from '../../../../main/kernel/random.ts'
import { busybox, gnu, gnuUtf8, runBoth, seed, Simulation, type System } from '../systems.ts'
import { gnuGenerators, portableGenerators, type Command } from './commands.ts'

const batchSize = 50
const mark = '@@@@'

export const suites = [gnu, gnuUtf8, busybox].flatMap((system) =>
  Object.entries(system === busybox ? portableGenerators : gnuGenerators).map(([tool, generate]) => ({
    system,
    tool,
    commands: (count: number): Command[] => {
      const random = new Random(seed)
      return Array.from({ length: count }, () => generate(random, system !== busybox))
    },
  })),
)

export interface Comparison {
  readonly different: string[]
  /** The commands whose result differs, with a note that says so. */
  readonly noted: string[]
}

/** GNU's messages are compared by their first line. Of awk's and BusyBox's, only whether there is one. */
function view(system: System, line: string, out: string, err: string): string {
  const message = system === busybox || line.startsWith('awk') ? err !== '' : err.split('\n')[0]
  return JSON.stringify([out, message]).replace(/\xe2\x80[\x98\x99]/g, "'")
}

/** Runs the commands with the real and the simulated tools, many to a script, and compares output and exit codes. */
export async function compare(system: System, commands: readonly Command[]): Promise<Comparison> {
  const batches = Array.from({ length: Math.ceil(commands.length / batchSize) }, (_, index) =>
    commands.slice(index * batchSize, (index + 1) * batchSize),
  )
  const cases = batches.map((batch) => ({
    script: batch
      .map(({ line }, index) => `cd ${index}; ${line}\necho " $?${mark}"; echo ${mark} >&2; cd ..`)
      .join('\n'),
    files: Object.fromEntries(batch.map(({ input }, index) => [`${index}/a`, Buffer.from(input).toString('latin1')])),
  }))
  const comparison: Comparison = { different: [], noted: [] }
  const simulation = new Simulation(system)
  for (const [at, outcomes] of (await runBoth(system, cases, simulation)).entries()) {
    const [real, ours] = outcomes.map(({ out, err }) => [out.split(`${mark}\n`), err.split(`${mark}\n`)] as const)
    for (const [index, { line, input }] of batches[at]!.entries()) {
      const [wanted, seen] = [real!, ours!].map(([out, err]) =>
        view(system, line, out[index] ?? 'no result', err[index] ?? ''),
      )
      if (wanted === seen) continue
      // Notes bypass standard error, so the command runs again alone to see whether it gives one.
      const { noteCount } = simulation
      await simulation.run({ script: line, files: { a: Buffer.from(input).toString('latin1') } })
      if (simulation.noteCount > noteCount) comparison.noted.push(line)
      else comparison.different.push(`${line}\n  file ${JSON.stringify(input)}\n  real ${wanted}\n  ours ${seen}`)
    }
  }
  return comparison
}

/** Launch to the example's ready line, which follows its first order, against a standard lab's. The two take turns. */
import { startLab } from '../e2e/support/lab-process.ts'
import { median } from './median.ts'

async function startMs(spec: string): Promise<number> {
  const lab = await startLab(['--ephemeral', '--headless', '--spec', spec])
  await lab.stop()
  if (!lab.facts.ready || lab.stderr().includes('install.sh')) throw new Error(`${spec}: ${lab.stderr()}`)
  return lab.facts.startupMs
}

const times = { standard: [] as number[], example: [] as number[] }
// Fills the code cache.
await startMs('example')
for (let round = 0; round < Number(process.argv[2] ?? 5); round++)
  for (const spec of ['standard', 'example'] as const) times[spec].push(await startMs(spec))
const [standard, example] = [median(times.standard), median(times.example)]
console.log(
  `First order: ${example} ms; a standard lab's start ${standard} ms; ratio ${(example / standard).toFixed(2)}`,
)

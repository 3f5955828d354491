import { accessSync, constants, existsSync, readFileSync, statSync, writeFileSync, mkdirSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { readStream } from '../../cli/manifests/files.node.ts'
import { InputError } from '../../cli/manifests/manifest.ts'
import { LabUsageError } from '../../lab/errors/usage-error.ts'
import { productFolder } from '../../lab/host/paths.ts'
import { rehearseRequest, releaseOf, type Rehearsed } from '../../lab/rehearsal/rehearse-request.ts'
import { junitFailure, junitReport } from '../../lab/rehearsal/reports/junit.ts'
import { printable } from '../../lab/rehearsal/reports/printable.ts'
import { jsonFailure, jsonReport } from '../../lab/rehearsal/reports/report.ts'
import { textReport } from '../../lab/rehearsal/reports/text.ts'
import { parseRehearseFlags, usage, type RehearseFlags } from './flags.ts'
import { progressLine } from './progress.ts'

const exitCodes = { clean: 0, findings: 1, usage: 2, 'not-tested': 3 } as const

const warn = (lines: readonly string[]): void => void process.stderr.write(printable(lines))

/** `orrery rehearse`. No failure exits with 1, which CI would take for findings. */
export async function rehearseCommand(argv: readonly string[]): Promise<number> {
  // `| head` must not change the exit code.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') return
    warn([`orrery rehearse: cannot write the report: ${error.code}`])
    process.exit(exitCodes['not-tested'])
  })
  try {
    const flags = parseRehearseFlags(argv)
    if (flags !== 'help') return await run(flags)
    process.stdout.write(usage)
    return 0
  } catch (error) {
    warn([`orrery rehearse: ${(error as Error).message}`])
    return exitCodes[error instanceof LabUsageError ? 'usage' : 'not-tested']
  }
}

async function run(flags: RehearseFlags): Promise<number> {
  const { output, junitFile, replayFolder } = flags
  if (junitFile !== undefined) checkJunitFile(junitFile)
  if (replayFolder !== undefined) checkWritable('--save-replays', replayFolder)
  const writeJunit = (content: () => string): void => {
    if (junitFile === undefined) return
    mkdirSync(dirname(resolve(junitFile)), { recursive: true })
    writeFileSync(junitFile, content())
  }
  let rehearsed: Rehearsed
  try {
    rehearsed = await withProgress(flags)
  } catch (error) {
    const lines = error instanceof InputError ? error.problems : [(error as Error).message]
    warn([`orrery rehearse: could not test`, ...lines])
    if (output !== 'text')
      process.stdout.write(output === 'json' ? jsonFailure(lines, releaseOf(productFolder())) : junitFailure(lines))
    writeJunit(() => junitFailure(lines))
    return exitCodes['not-tested']
  }
  const { report } = rehearsed
  process.stdout.write({ text: textReport, json: jsonReport, junit: junitReport }[output](report))
  writeJunit(() => junitReport(report))
  if (replayFolder !== undefined)
    warn(await (await import('../../lab/rehearsal/save-replays.ts')).saveReplays(replayFolder, rehearsed))
  return exitCodes[report.outcome]
}

/** Runs keep nothing on disk, so a signal only has to clear the progress line before it ends the process. */
async function withProgress({ request, jobs }: RehearseFlags): Promise<Rehearsed> {
  const line = progressLine(process.stderr)
  const interrupt = (): void => {
    line.clear()
    process.kill(process.pid, 'SIGINT')
  }
  const standardInput = (): Promise<Uint8Array> => readStream(process.stdin, 'standard input')
  let isListening = false
  try {
    return await rehearseRequest(
      { ...request, standardInput },
      {
        product: productFolder(),
        workers: jobs,
        onProgress(progress) {
          // Not earlier: a handler cannot run while a chart renders.
          if (!isListening) process.once('SIGINT', interrupt)
          isListening = true
          line.show(progress)
        },
      },
    )
  } finally {
    process.off('SIGINT', interrupt)
    line.clear()
  }
}

function checkJunitFile(path: string): void {
  if (!existsSync(path)) return checkWritable('--junit-file', dirname(resolve(path)))
  const stats = statSync(path)
  if (stats.isDirectory() || (stats.size > 0 && !readFileSync(path, 'latin1').slice(0, 500).includes('<testsuite')))
    throw new LabUsageError(`--junit-file: ${path} exists and is not a JUnit report; choose another name`)
}

/** Fails before the runs, and creates nothing. */
function checkWritable(flag: string, folder: string): void {
  let existing = resolve(folder)
  while (!existsSync(existing) && dirname(existing) !== existing) existing = dirname(existing)
  try {
    accessSync(existing, constants.W_OK)
  } catch {
    throw new LabUsageError(`${flag}: cannot write to ${existing}`)
  }
  if (!statSync(existing).isDirectory()) throw new LabUsageError(`${flag}: ${existing} is not a folder`)
}

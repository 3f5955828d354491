import { spawn } from 'node:child_process'
import { closeSync, mkdtempSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { checkProcessFlag } from './command-line.ts'
import { Journal } from './journal.ts'
import type { PlannedCheck } from './plan.ts'

export interface CheckResult {
  readonly check: PlannedCheck
  readonly status: 'passed' | 'failed' | 'not run'
  /** May hold paths and secrets. */
  readonly detail: string
  readonly durationMs?: number
}

export interface SuperviseOptions {
  /** The arguments that start this program again, in the same runtime. */
  readonly relaunchArguments: readonly string[]
  readonly folder: string
  readonly signal: AbortSignal
  readonly onResult: (result: CheckResult) => void
}

const pollMs = 50
/** For stopping the lab and its terminals. */
const exitGraceMs = 20_000

/**
 * Runs the checks in a second process, and gives each one result, in order. That process ends at its first failure,
 * which may have damaged its lab, and a new one takes the remaining checks.
 */
export async function supervise(checks: readonly PlannedCheck[], options: SuperviseOptions): Promise<CheckResult[]> {
  const results: CheckResult[] = []
  const obstacleTo = ({ needs }: PlannedCheck): string | undefined => {
    const needed = results.find(({ check }) => check.name === needs)
    return needed && needed.status !== 'passed' ? `needs "${needed.check.title}"` : undefined
  }
  let running: CheckProcess | undefined
  for (const [index, check] of checks.entries()) {
    const obstacle = options.signal.aborted ? 'interrupted' : obstacleTo(check)
    let result: CheckResult = { check, status: 'not run', detail: obstacle ?? '' }
    if (!obstacle) {
      const remaining = checks.slice(index)
      const blocked = new Set<string | undefined>()
      for (const each of remaining) if (obstacleTo(each) || blocked.has(each.needs)) blocked.add(each.name)
      const names = remaining.map(({ name }) => name).filter((name) => !blocked.has(name))
      running ??= new CheckProcess(names, options)
      result = await running.resultOf(check)
    }
    results.push(result)
    options.onResult(result)
    if (!obstacle && result.status !== 'passed') {
      await running?.end()
      running = undefined
    }
  }
  await running?.end()
  return results
}

class CheckProcess {
  readonly #journal: Journal
  readonly #outputPath: string
  readonly #signal: AbortSignal
  readonly #kill: () => void
  readonly #ended: Promise<void>
  /** How the process ended. */
  #ending: string | undefined
  #entriesRead = 0

  constructor(checks: readonly string[], { relaunchArguments, folder: parent, signal }: SuperviseOptions) {
    const folder = mkdtempSync(join(parent, 'run-'))
    this.#signal = signal
    this.#journal = new Journal(folder)
    this.#journal.assign({ checks, supervisorPid: process.pid })
    this.#outputPath = join(folder, 'output.log')
    const output = openSync(this.#outputPath, 'w')
    const child = spawn(process.execPath, [...relaunchArguments, `${checkProcessFlag}=${folder}`], {
      env: { ...process.env, ORRERY_HOME: join(folder, 'data') },
      stdio: ['ignore', output, output],
    })
    closeSync(output)
    this.#kill = () => void child.kill('SIGKILL')
    process.once('exit', this.#kill)
    this.#ended = new Promise<string>((resolve) => {
      child.on('error', (error) => resolve(`could not start (${error.message})`))
      child.on('exit', (code, signal) => resolve(`ended with ${signal ?? `exit code ${code}`}`))
    }).then((ending) => {
      this.#ending = ending
      process.off('exit', this.#kill)
    })
  }

  async resultOf(check: PlannedCheck): Promise<CheckResult> {
    const startedAt = performance.now()
    let step = 'starting'
    for (; ; await sleep(pollMs)) {
      // Read before the journal, so that a result written just before the exit counts.
      const ending = this.#ending
      const durationMs = performance.now() - startedAt
      const failed = (detail: string): CheckResult => ({ check, status: 'failed', detail, durationMs })
      if (this.#signal.aborted) return { check, status: 'not run', detail: 'interrupted' }
      for (const { type, text } of this.#journal.entries().slice(this.#entriesRead)) {
        this.#entriesRead++
        if (type === 'passed') return { check, status: 'passed', detail: text, durationMs }
        if (type === 'failed') return failed(`While ${step}: ${text}`)
        step = text
      }
      if (ending) return failed(`While ${step}: the process ${ending}\n${this.#crashOutput()}`)
      if (durationMs > check.limitMs) {
        this.#kill()
        return failed(`While ${step}: no result within ${check.limitMs / 1000} s`)
      }
    }
  }

  async end(): Promise<void> {
    if (this.#signal.aborted) this.#kill()
    const timer = setTimeout(this.#kill, exitGraceMs)
    await this.#ended
    clearTimeout(timer)
  }

  /** Without the frames of native stack traces, which would crowd out the cause. */
  #crashOutput(): string {
    return readFileSync(this.#outputPath, 'utf8').replace(/^ *(#\d+|\d+:) .*\n?/gm, '')
  }
}

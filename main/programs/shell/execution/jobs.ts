import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { describeSignal, signalNumbers, type Signal } from '../../../node/runtime/processes/signals.ts'
import type { ShellFlavour } from '../state.ts'

/** Limits the finished jobs in the table, because a script may start jobs forever without waiting for them. */
const jobsMax = 200
/** How many exit statuses of dropped jobs are kept for `wait PID`. */
const statusesMax = 4_096

/** A pipeline that runs in the background or was stopped. */
export class Job {
  readonly number: number
  readonly processes: readonly ProcessContext[]
  /** The command of each process. */
  readonly commands: readonly string[]
  /** The state last reported to the user. */
  reported: Job['state'] = 'running'
  /** Sequence number that orders stopped jobs; 0 while the job is running. */
  stopOrder = 0
  /** The terminal modes saved when the job stopped. */
  modes: { readonly raw: boolean; readonly echo: boolean } | undefined
  /** Whether `wait` has returned this job's status. */
  awaited = false

  constructor(number: number, processes: readonly ProcessContext[], commands: readonly string[]) {
    this.number = number
    this.processes = processes
    this.commands = commands
  }

  get text(): string {
    return this.commands.join(' | ')
  }

  get last(): ProcessContext {
    return this.processes.at(-1)!
  }

  get group(): number {
    return this.processes[0]!.group
  }

  get state(): 'running' | 'stopped' | 'done' {
    return stateOf(this.processes)
  }

  get stoppedBy(): Signal | undefined {
    return this.processes.find((process) => process.stoppedBy)?.stoppedBy
  }
}

export function stateOf(processes: readonly ProcessContext[]): Job['state'] {
  const living = processes.filter((process) => !process.ended)
  return living.length === 0 ? 'done' : living.every((process) => process.stoppedBy) ? 'stopped' : 'running'
}

export class JobTable {
  readonly all: Job[] = []
  /** The exit statuses of jobs that have left the table, by PID. */
  readonly statuses = new Map<number, number>()
  /** The last process substitution, which is not a job but can be waited for. */
  substitution: ProcessContext | undefined
  /** The shell's command count when `exit` last warned about stopped jobs. */
  warnedAt = -Infinity
  readonly #flavour: ShellFlavour
  #stops = 0
  /** A subshell lists its parent's jobs, so that `kill $(jobs -p)` works. */
  readonly #parent: JobTable | undefined

  constructor(flavour: ShellFlavour, parent?: JobTable) {
    this.#flavour = flavour
    this.#parent = parent
  }

  add(processes: readonly ProcessContext[], commands: readonly string[]): Job {
    let number = this.#flavour === 'bash' ? (this.all.at(-1)?.number ?? 0) + 1 : 1
    while (this.#flavour !== 'bash' && this.all.some((job) => job.number === number)) number++
    const job = new Job(number, processes, commands)
    this.all.push(job)
    const finished = this.all.length > jobsMax ? this.all.find((each) => each.state === 'done') : undefined
    if (finished) this.forget(finished)
    return job
  }

  /** Removes a finished job, but keeps its status for `wait PID`. */
  forget(job: Job): void {
    this.remove(job)
    this.statuses.set(job.last.pid, job.last.exitCode)
    if (this.statuses.size > statusesMax) this.statuses.delete(this.statuses.keys().next().value!)
  }

  remove(job: Job): void {
    if (this.all.includes(job)) this.all.splice(this.all.indexOf(job), 1)
  }

  /** The current job (`%+`) first, then the previous one (`%-`): stopped jobs before running ones, the latest first. */
  ranked(): Job[] {
    for (const job of this.all) {
      if (job.state === 'running') job.stopOrder = 0
      else if (job.state === 'stopped') job.stopOrder ||= ++this.#stops
    }
    return this.all.toReversed().sort((one, other) => other.stopOrder - one.stopOrder)
  }

  /** The jobs that a specification such as `%2`, `%vi` or `%?yaml` matches. */
  matching(specification: string): Job[] {
    const name = specification.replace(/^%/, '')
    const ranked = this.ranked()
    if (name === '' || name === '%' || name === '+') return ranked.slice(0, 1)
    if (name === '-') return ranked.slice(0, 2).slice(-1)
    if (/^\d+$/.test(name)) return ranked.filter((job) => job.number === Number(name))
    return ranked.filter((job) => (name.startsWith('?') ? job.text.includes(name.slice(1)) : job.text.startsWith(name)))
  }

  /** The job table that `jobs` prints. A subshell with no jobs of its own shows its parent's, except in dash. */
  get shown(): JobTable {
    return this.all.length === 0 && this.#flavour !== 'dash' ? (this.#parent ?? this) : this
  }

  /** The jobs in the order that `jobs` lists them. */
  listed(): Job[] {
    return this.#flavour === 'bash' ? [...this.all] : this.ranked()
  }

  mark(job: Job): string {
    return '+-'[this.ranked().indexOf(job)] ?? ' '
  }

  /** The job's entry in `jobs`, with PIDs if `long`. */
  describe(job: Job, long = false): string {
    const bash = this.#flavour === 'bash'
    const head = `[${job.number}]${this.#flavour === 'dash' ? ' ' : ''}${this.mark(job)}`
    const status = this.#status(job, long)
    const tail = bash && job.state === 'running' ? ' &' : ''
    if (!bash) {
      const start = `${head}${this.#flavour === 'dash' ? ' ' : '  '}${long ? `${job.processes[0]!.pid} ` : ''}${status}`
      return `${start.padEnd(33)}${job.text}\n`
    }
    if (!long) return `${head}  ${status.padEnd(24)}${job.text}${tail}\n`
    const rows = job.processes.map(({ pid }, index) =>
      index === 0
        ? `${head} ${String(pid).padStart(5)} ${status.padEnd(24)}${job.commands[0]}`
        : `${String(pid).padStart(10)} ${'| '.padStart(24)}${job.commands[index]}`,
    )
    return `${rows.join('\n')}${tail}\n`
  }

  /** Marks jobs as reported to the user, and removes those that have finished. */
  markReported(jobs: readonly Job[]): void {
    for (const job of jobs) {
      job.reported = job.state
      if (job.state === 'done') this.forget(job)
    }
  }

  /** Status lines, printed before a prompt, for the jobs that stopped or finished since the previous prompt. */
  notifications(): string {
    for (const job of this.all) if (job.state === 'running') job.reported = 'running'
    const changed = this.listed().filter((job) => job.state !== job.reported)
    const gap = (job: Job): string => (job.state === 'stopped' && this.#flavour === 'bash' ? '\n' : '')
    const text = changed.map((job) => gap(job) + this.describe(job)).join('')
    this.markReported(changed)
    return text
  }

  #status(job: Job, long: boolean): string {
    const bash = this.#flavour === 'bash'
    if (job.state === 'running') return 'Running'
    if (job.state === 'stopped') return bash && !long ? 'Stopped' : describeSignal(signalNumbers[job.stoppedBy!])
    const { endSignal, exitCode } = job.last
    if (endSignal) return describeSignal(endSignal)
    return exitCode === 0 ? 'Done' : bash ? `Exit ${exitCode}` : `Done(${exitCode})`
  }
}

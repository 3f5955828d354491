import { signalNumbers } from '../../../node/runtime/processes/signals.ts'
import { builtinError, invalidName, out, type Builtin } from './builtin.ts'
import { reportSignal, waitForeground } from '../execution/foreground.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import { Job } from '../execution/jobs.ts'
import { BuiltinError } from '../shell-error.ts'
import { isName } from '../variables/variable.ts'

/** Job control builtins: wait, jobs, fg, bg and disown. */

/** Finds the job for a `%…` specification, or the current job. Prints an error if there is none. */
export async function findJob(shell: Interpreter, words: readonly string[], word?: string): Promise<Job | undefined> {
  const found = shell.jobs.matching(word ?? '%%')
  if (found.length === 1) return found[0]
  const { flavour } = shell.state
  let text = `${word ?? 'current'}: no such job`
  if (found.length > 1) text = flavour === 'bash' ? `${word!.slice(1)}: ambiguous job spec` : `${word}: ambiguous`
  else if (flavour !== 'bash' && word === undefined) text = 'No current job'
  else if (flavour === 'dash') text = `No such job: ${word}`
  await shell.printError(text, words[0])
  return undefined
}

const failure = (shell: Interpreter): number => (shell.state.flavour === 'bash' ? 1 : 2)

/** Waits until a job exits or, in an interactive shell, stops. */
async function statusOf({ state }: Interpreter, job: Job): Promise<number> {
  for (const process of job.processes) await (state.interactive ? process.untilStoppedOrEnded() : process.wait())
  if (job.stoppedBy) return 128 + signalNumbers[job.stoppedBy]
  const failed = state.options.has('pipefail') ? job.processes.findLast((process) => process.exitCode !== 0) : undefined
  return (failed ?? job.last).exitCode
}

export const wait: Builtin = async (shell, words, { flags, operands: given }) => {
  const { jobs, state, traps } = shell
  const bash = state.flavour === 'bash'
  const variable = flags.get('p')
  if (variable !== undefined && !isName(variable)) throw invalidName(shell, variable)
  if (variable !== undefined) state.variables.unset(variable)
  /** A job, or the status to give for an operand that names none. */
  const chosen: (Job | number)[] = given.length === 0 ? [...jobs.all] : []
  for (const word of given) {
    const pid = Number(word)
    const job = jobs.all.findLast(({ processes }) => processes.some((process) => process.pid === pid))
    if (word.startsWith('%')) {
      if (bash) for (const each of jobs.all.filter(({ awaited }) => awaited)) jobs.forget(each)
      chosen.push((await findJob(shell, words, word)) ?? 127)
    } else if (!/^\d+$/.test(word)) {
      if (!bash) throw new BuiltinError(`Illegal number: ${word}`)
      chosen.push(await builtinError(shell, words, `\`${word}': not a pid or valid job spec`))
    } else if (!job && jobs.substitution?.pid === pid) chosen.push(new Job(0, [jobs.substitution], ['']))
    else {
      const known = job ?? jobs.statuses.get(pid)
      if (known === undefined && bash) await builtinError(shell, words, `pid ${word} is not a child of this shell`)
      chosen.push(known ?? 127)
    }
  }
  if (flags.has('n')) {
    const open = chosen.filter((job): job is Job => job instanceof Job && !job.awaited)
    if (open.length === 0) return 127
    const ended = open.map(async (job) => ({ job, status: await statusOf(shell, job) }))
    const first = await traps.interruptible(Promise.race(ended))
    if (!first) return traps.interruptedStatus
    first.job.awaited = true
    if (variable !== undefined) state.set(variable, String(first.job.last.pid))
    return first.status
  }
  let status = 0
  for (const each of chosen) {
    const job = each instanceof Job ? each : undefined
    const ended = each instanceof Job ? await traps.interruptible(statusOf(shell, each)) : each
    if (ended === undefined) return traps.interruptedStatus
    if (job && given.length > 0 && variable !== undefined) state.set(variable, String(job.last.pid))
    if (given.length > 0) status = ended
    if (!job || state.interactive) continue
    const quiet = state.flavour === 'bash' ? job.last.endSignal === signalNumbers.TERM : given.length === 0
    if (!quiet && !job.awaited) await reportSignal(shell, job.last, job.text)
    // The exit status is kept for a later `wait PID`.
    job.awaited = true
    if (given.length === 0) jobs.remove(job)
  }
  return status
}

export const jobs: Builtin = async (shell, words, { flags, operands: named }) => {
  const letters = [...flags.keys()]
  const table = shell.jobs.shown
  // `jobs` shows the stopped jobs, so bash does not warn about them if the next command is `exit`.
  if (shell.state.flavour === 'bash') shell.jobs.warnedAt = shell.state.commandCount
  let chosen = named.length === 0 ? table.listed().filter((job) => !job.awaited) : []
  for (const word of named) {
    const job = await findJob(shell, words, word)
    if (!job) return failure(shell)
    chosen.push(job)
  }
  if (letters.includes('r')) chosen = chosen.filter((job) => job.state === 'running')
  if (letters.includes('s')) chosen = chosen.filter((job) => job.state === 'stopped')
  if (letters.includes('n')) chosen = chosen.filter((job) => job.state !== job.reported)
  if (letters.includes('p')) await out(shell, chosen.map((job) => `${job.processes[0]!.pid}\n`).join(''))
  else {
    const text = chosen.map((job) => table.describe(job, letters.includes('l'))).join('')
    if (table === shell.jobs) table.markReported(chosen)
    await out(shell, text)
  }
  return 0
}

/** Finds the job that `fg` or `bg` should resume. Prints an error if there is none. */
async function resumable(shell: Interpreter, words: readonly string[], word?: string): Promise<Job | undefined> {
  const { flavour, interactive } = shell.state
  if (!interactive && flavour === 'bash') return void (await builtinError(shell, words, 'no job control'))
  const job = await findJob(shell, words, word)
  if (job && !interactive) return void (await builtinError(shell, words, 'job not created under job control'))
  if (job?.state === 'done' && flavour === 'bash') return void (await builtinError(shell, words, 'job has terminated'))
  return job
}

export const foreground: Builtin = async (shell, words) => {
  const job = await resumable(shell, words, words[1])
  if (!job) return failure(shell)
  await out(shell, `${job.text}\n`)
  const { terminal } = shell.context
  if (terminal) Object.assign(terminal, job.modes, { foreground: job.group })
  job.stopOrder = 0
  shell.context.signalGroup(job.group, 'CONT')
  return (await waitForeground(shell, job.processes, job.commands, job)).at(-1)!
}

export const background: Builtin = async (shell, words) => {
  const bash = shell.state.flavour === 'bash'
  for (const word of words.length > 1 ? words.slice(1) : [undefined]) {
    const job = await resumable(shell, words, word)
    if (!job) return failure(shell)
    if (bash && job.state === 'running') {
      await builtinError(shell, words, `job ${job.number} already in background`)
      continue
    }
    const mark = bash ? shell.jobs.mark(job).trim() : ''
    await out(shell, `[${job.number}]${mark} ${job.text}${bash ? ' &' : ''}\n`)
    job.reported = 'running'
    job.stopOrder = 0
    shell.context.signalGroup(job.group, 'CONT')
  }
  return 0
}

export const disown: Builtin = async (shell, words) => {
  const { jobs: table } = shell
  const letters = words.filter((word) => word.startsWith('-')).join('')
  const named = words.slice(1).filter((word) => !word.startsWith('-'))
  const chosen = named.length === 0 && /[ar]/.test(letters) ? [...table.all] : []
  for (const word of named.length > 0 || /[ar]/.test(letters) ? named : [undefined]) {
    const job = table.all.find(({ last }) => String(last.pid) === word) ?? (await findJob(shell, words, word))
    if (!job) return 1
    chosen.push(job)
  }
  for (const job of chosen) {
    if (letters.includes('r') && job.state !== 'running') continue
    if (!letters.includes('h')) table.remove(job)
  }
  return 0
}

/** Warns about stopped jobs on the first attempt to exit an interactive shell. Returns true if it must not exit. */
export async function warnsOfStoppedJobs(shell: Interpreter): Promise<boolean> {
  const { state, jobs: table } = shell
  if (!state.interactive || !table.all.some((job) => job.state === 'stopped')) return false
  if (state.commandCount <= table.warnedAt + 1) return false
  table.warnedAt = state.commandCount
  await shell.context.stderr.write(state.flavour === 'bash' ? 'There are stopped jobs.\n' : 'You have stopped jobs.\n')
  return true
}

import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { StepRead, StepReport, StepWrite } from '../../../preload/contract/debugger.ts'
import { formatDuration, parseDuration } from '../../api/machinery/time.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { invalid } from './breakpoint-spec.ts'
import type { Debugger } from './debugger.ts'
import { refText } from './objects.ts'

const usage = `Usage: orrery-debug COMMAND

Hold, step or delay one control loop. This command exists only in Orrery.

  hold TARGET...               Stop taking items from the queue
  release TARGET... | --all    Go on; --all also ends delays
  step TARGET [KEY] [-o json]  Do one item, and print what happened
  delay TARGET DURATION        Deliver watch events late; 0 ends the delay
  held TARGET                  Exit with 0 if it is held, else with 1
  queue TARGET                 List the keys that wait
  steps TARGET [-o json]       List the steps so far: key, outcome, writes, reason
  status [-o json]             List holds and delays
  targets                      List the valid targets
`

/** The least and the most operands of each command. */
const operandCounts = new Map<string, readonly [number, number]>([
  ['hold', [1, Infinity]],
  ['release', [1, Infinity]],
  ['step', [1, 2]],
  ['delay', [2, 2]],
  ['held', [1, 1]],
  ['queue', [1, 1]],
  ['steps', [1, 1]],
  ['status', [0, 0]],
  ['targets', [0, 0]],
])

/** A script's step can arrive before the watch event of its last command. */
const itemWaitMs = 5_000
const pollMs = 50

interface Output {
  readonly lines: readonly string[]
  readonly json?: unknown
}

/** `orrery-debug`: the debugger for terminals and lessons' scripts. */
export function debugCommand(debug: Debugger): Program {
  return async (context) => {
    const given = context.argv.slice(1)
    if (given.includes('--help') || given.includes('-h')) return context.stdout.write(usage).then(() => 0)
    const line = given.join('\0')
    const plain = /^(steps?|status)\0/.test(line) ? line.replace(/\0(-o|--output)[\0=]?json(?=\0|$)/, '') : line
    const [verb = '', ...operands] = plain.split('\0')
    const [least, most] = operandCounts.get(verb) ?? [1, 0]
    if (operands.length < least || operands.length > most) return context.stderr.write(usage).then(() => 2)
    try {
      debug.requireAvailable()
      if (verb === 'held') return debug.isHeld(debug.targets.get(operands[0]!).id) ? 0 : 1
      const { lines, json } = await run(debug, context, verb, operands)
      for (const text of plain === line ? lines : [JSON.stringify(json, null, 2)])
        await context.stdout.write(`${text}\n`)
      return 0
    } catch (error) {
      if (!(error instanceof BridgeError)) throw error
      await context.stderr.write(`orrery-debug: ${error.message}\n`)
      return error.code === 'not-found' ? 2 : 1
    }
  }
}

async function run(debug: Debugger, context: ProcessContext, verb: string, operands: string[]): Promise<Output> {
  if (verb === 'targets') return { lines: debug.targets.ids() }
  if (verb === 'status') return status(debug)
  if (verb === 'release' && operands.join() === '--all') {
    debug.apply({ type: 'releaseAll' })
    return { lines: ['all holds and delays released'] }
  }
  if (verb === 'hold' || verb === 'release') {
    // Checked first, so that a wrong name changes nothing.
    for (const { id } of operands.map((each) => debug.targets.get(each))) debug.apply({ type: verb, target: id })
    return { lines: operands.map((id) => `${id} ${verb === 'hold' ? 'held' : 'released'}`) }
  }
  const target = debug.targets.get(operands[0]!).id
  const operand = operands[1]
  if (verb === 'queue') return { lines: debug.queue(target).map(({ key }) => key) }
  if (verb === 'steps') {
    const json = debug.steps.filter((step) => step.target.id === target).map((step) => step.report())
    return { json, lines: json.map((each) => `${each.item.key} ${each.outcome} ${each.writeCount} ${each.reason}`) }
  }
  if (verb === 'delay') {
    const delayMs = parseDuration(operand!)
    if (delayMs === undefined) throw invalid(`"${operand}" is not a duration such as 30s`)
    debug.apply({ type: 'delay', target, delayMs })
    return { lines: [`${target} watch ${delayMs === 0 ? 'restored' : `delayed by ${formatDuration(delayMs)}`}`] }
  }
  let waitedMs = 0
  do await context.clock.sleep(pollMs)
  while ((waitedMs += pollMs) < itemWaitMs && debug.isHeld(target) && debug.queue(target, operand).length === 0)
  const step = debug.apply({ type: 'step', target, key: operand })!
  await step.settled
  const json = step.report()
  return { json, lines: reportLines(json) }
}

function status(debug: Debugger): Output {
  const [holds, delays] = [debug.holds(), debug.delays()]
  const lines = [
    ...holds.map(({ target, length }) => `${target.id} held, ${length} waiting`),
    ...delays.map(
      (each) => `${each.target.id} delayed by ${formatDuration(each.delayMs)}, ${each.undelivered} undelivered`,
    ),
  ]
  return { json: { holds, delays }, lines: lines.length > 0 ? lines : ['nothing is held or delayed'] }
}

function readLine({ kind, source, count, objects }: StepRead): string {
  const names = objects.map(({ name, stale }) => (stale ? `${name} (stale)` : name))
  if (count > names.length) names.push(`${count - names.length} more`)
  return `${kind} from the ${source === 'api' ? 'API server' : 'cache'}: ${names.join(', ') || 'none'}`
}

function writeLines({ verb, object, subresource, code, changes }: StepWrite): string[] {
  return [
    `${verb} ${subresource && `${subresource} of `}${refText(object)} (${code || 'pending'})`,
    ...changes.map(({ path, before = 'unset', after = 'unset' }) => `  ${path}: ${before} -> ${after}`),
  ]
}

function reportLines(report: StepReport): string[] {
  const { item, read, reason, wrote, writeCount, effects, outcome, error, requeueAfterMs } = report
  const more = writeCount > wrote.length ? [`${writeCount - wrote.length} more`] : []
  const again = requeueAfterMs === undefined ? '' : `; queued again in ${formatDuration(requeueAfterMs)}`
  return Object.entries({
    Item: [item.object ? refText(item.object) : item.key],
    'Woken by': item.wokenBy.map(({ text }) => text),
    Read: read.map(readLine),
    Decided: reason ? [reason] : [],
    Did: effects.map((effect) => (effect.error ? `${effect.text}: ${effect.error}` : effect.text)),
    Wrote: writeCount === 0 ? ['nothing'] : [...wrote.flatMap(writeLines), ...more],
    Outcome: [`${outcome}${error && `: ${error}`}${again}`],
  }).flatMap(([label, lines]) => lines.map((line, index) => (index === 0 ? `${label}:` : '').padEnd(10) + line))
}

import { parseDuration } from '../../../api/machinery/time.ts'
import { klog } from '../../lib/go-log.ts'
import type { OptionTable } from '../../lib/option-table.ts'
import { sizeOf, readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { nameOf } from '../../lib/text-input.ts'
import { stressOptions, vishStressOptions } from './options.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

const mebibyte = 1_048_576

/** stress-ng has about a thousand options, so any name that is not simulated is refused without a check. */
const stressNgOptions: OptionTable = {
  simulated: stressOptions.simulated,
  noEffect: '-v,--verbose --vm-keep --hdd-bytes= --cpu-method= --vm-method= --vm-populate',
  exact: true,
  error: (problem, name) => {
    if (problem === 'unknown') throw new NotSimulatedError(`stress-ng ${name}`, 'the command fails')
    return `stress-ng: option '${name}' requires an argument\n`
  },
}

function seconds(text: string): number {
  const match = /^(\d+(?:\.\d+)?)([smhd]?)$/.exec(text)
  return match ? Number(match[1]) * { '': 1, s: 1, m: 60, h: 3600, d: 86_400 }[match[2] as 's']! : NaN
}

/** stress, and the matching options of stress-ng: workers that consume CPU, memory or disk for a given time. */
export const stress: Program = async (context) => {
  const words = context.argv.slice(1)
  const { values } = await readOptions(context, nameOf(context) === 'stress-ng' ? stressNgOptions : stressOptions)
  if (words.length === 0) {
    await context.stdout.write(
      "`stress' imposes certain types of compute stress on your system\n\nUsage: stress [OPTION [ARG]] ...\n",
    )
    return 0
  }
  const cpu = Number(values.get('c') ?? 0)
  const io = Number(values.get('i') ?? 0)
  const memoryWorkers = Number(values.get('m') ?? 0)
  const hdd = Number(values.get('d') ?? 0)
  const bytes = sizeOf(values.get('vm-bytes') ?? '256M')
  const hang = values.get('vm-hang')
  const timeoutText = values.get('t')
  const { pid } = context
  await context.stdout.write(
    `stress: info: [${pid}] dispatching hogs: ${cpu} cpu, ${io} io, ${memoryWorkers} vm, ${hdd} hdd\n`,
  )
  const startedAt = context.clock.now()
  const children: { kill(signal: 'KILL'): void; wait(): Promise<number>; readonly pid: number }[] = []
  const start = (millicores: number, memory: number): void => {
    children.push(
      context.fork(
        async (worker) => {
          worker.load(millicores)
          // Allocate in steps, so that a memory limit is reached gradually instead of at once.
          for (let filled = 0; filled < memory;) {
            filled = Math.min(memory, filled + 64 * mebibyte)
            worker.useMemory(mebibyte + filled)
            await worker.sleep(20)
          }
          if (memory > 0 && hang !== undefined) worker.load(1)
          return new Promise(() => {})
        },
        { title: [nameOf(context), ...words] },
      ),
    )
  }
  for (let index = 0; index < cpu; index++) start(1000, 0)
  for (let index = 0; index < io + hdd; index++) start(300, 0)
  for (let index = 0; index < memoryWorkers; index++) start(1000, bytes)
  const failed = Promise.race(children.map((child) => child.wait().then((code) => ({ child, code }))))
  const timeout =
    timeoutText === undefined
      ? new Promise<undefined>(() => {})
      : context.sleep(seconds(timeoutText) * 1000).then(() => undefined)
  const interrupted = context.untilSignal('TERM', 'INT').then(() => 'interrupted' as const)
  const first = await Promise.race([failed, timeout, interrupted])
  for (const child of children) child.kill('KILL')
  const ran = Math.round((context.clock.now() - startedAt) / 1000)
  if (first === undefined) {
    await context.stdout.write(`stress: info: [${pid}] successful run completed in ${ran}s\n`)
    return 0
  }
  if (first === 'interrupted') return 143
  await context.stderr.write(
    `stress: FAIL: [${pid}] (416) <-- worker ${first.child.pid} got signal 9\nstress: WARN: [${pid}] (418) now reaping child worker processes\nstress: FAIL: [${pid}] (452) failed run completed in ${ran}s\n`,
  )
  return 1
}

/** vish/stress: `-cpus 2 -mem-total 100Mi -mem-alloc-size 10Mi -mem-alloc-sleep 1s`. */
export const vishStress: Program = async (context) => {
  const { values } = await readOptions(context, vishStressOptions)
  const flag = (name: string): string | undefined => values.get(name)
  const size = (text: string | undefined): number => {
    const match = /^(\d+)(Ki|Mi|Gi|k|M|G)?$/.exec(text ?? '0')
    return match
      ? Number(match[1]) *
          { Ki: 1024, Mi: mebibyte, Gi: 1024 * mebibyte, k: 1000, M: 1_000_000, G: 1_000_000_000, '': 1 }[
            match[2] ?? ''
          ]!
      : 0
  }
  const total = size(flag('mem-total'))
  const step = size(flag('mem-alloc-size') ?? '4Ki')
  const pauseMs = parseDuration(flag('mem-alloc-sleep') ?? '1ms') ?? 1000
  const cpus = Number(flag('cpus') ?? 0)
  const log = (text: string): Promise<void> => klog(context, 'main.go:26', text)
  await log(
    `Allocating ${JSON.stringify(flag('mem-total') ?? '0')} memory, in ${JSON.stringify(flag('mem-alloc-size') ?? '4Ki')} chunks, with a 1ms sleep between allocations`,
  )
  if (cpus > 0) await log(`Spawning a thread to consume CPU`)
  context.load(cpus * 1000)
  for (let used = 0; used < total;) {
    used = Math.min(total, used + Math.max(step, total / 200))
    context.useMemory(2 * mebibyte + used)
    await context.sleep(Math.max(1, pauseMs))
  }
  await log(`Allocated ${JSON.stringify(flag('mem-total') ?? '0')} memory`)
  await context.untilSignal('TERM', 'INT')
  return 2
}

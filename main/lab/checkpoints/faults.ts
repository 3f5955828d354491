import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { MachineryView } from '../../../preload/contract/observe.ts'

const namesMax = 5

/** Says which faults end when a copy of the running lab starts: a copy holds only disks, and boots every node. */
export async function lostFaults(thread: Bridge): Promise<string[]> {
  const view = await new Promise<MachineryView | undefined>((resolve) => {
    const stop = thread.listen(
      'observe.machinery',
      null,
      (first) => {
        resolve(first)
        queueMicrotask(() => stop())
      },
      () => resolve(undefined),
    )
  })
  return view ? describeFaults(view) : []
}

export function describeFaults({ machines, partitions }: MachineryView): string[] {
  const sentence = (names: readonly string[], say: (list: string) => string): string[] => {
    const more = names.length > namesMax ? ` and ${names.length - namesMax} more` : ''
    return names.length > 0 ? [say(names.slice(0, namesMax).join(', ') + more)] : []
  }
  return [
    ...sentence(
      machines.filter(({ poweredOn }) => !poweredOn).map(({ name }) => name),
      (list) => `Power state is not saved: ${list} will be powered on again.`,
    ),
    ...sentence(
      partitions.map(([a, b]) => `${a} ↔ ${b}`),
      (list) => `Network partitions are not saved: ${list} will be connected again.`,
    ),
    ...sentence(
      machines.flatMap(({ processes }) => processes.filter(({ frozen }) => frozen).map(({ id }) => id)),
      (list) => `Frozen processes are not saved: ${list} will run again.`,
    ),
  ]
}

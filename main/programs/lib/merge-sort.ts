import type { ProcessContext } from '../../node/runtime/processes/program.ts'

const runLength = 256
const compareMs = 0.0003

/** A stable sort that yields to the scheduler while it runs, which `Array.sort` cannot do. */
export async function mergeSort<T>(context: ProcessContext, items: T[], compare: (a: T, b: T) => number): Promise<T[]> {
  if (items.length <= runLength) {
    await context.work(items.length * Math.log2(runLength) * compareMs)
    return items.sort(compare)
  }
  const left = await mergeSort(context, items.slice(0, items.length >> 1), compare)
  const right = await mergeSort(context, items.slice(items.length >> 1), compare)
  for (let at = 0, a = 0, b = 0; at < items.length; at++) {
    const takesRight = a === left.length || (b < right.length && compare(right[b]!, left[a]!) < 0)
    items[at] = takesRight ? right[b++]! : left[a++]!
    if (at % runLength === 0) await context.work(runLength * compareMs)
  }
  return items
}

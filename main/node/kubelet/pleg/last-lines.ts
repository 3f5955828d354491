import type { ContainerRuntime, ContainerStatus } from '../../cri.ts'

/** Enough to reach an error that a page of usage follows. */
const linesMax = 40
const lineBytesMax = 300
const totalMax = 3_000

/** The end of a container's output. */
export function lastLines({ config }: ContainerStatus, runtime: ContainerRuntime): string[] {
  const decoder = new TextDecoder()
  const lines: string[] = []
  let total = 0
  for (const { bytes } of runtime.readLog(config.logPath).slice(-linesMax).reverse()) {
    const line = decoder.decode(bytes.subarray(0, lineBytesMax))
    total += line.length
    if (total > totalMax) break
    lines.unshift(line)
  }
  return lines
}

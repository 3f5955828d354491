import { join } from 'node:path'
import { productFolder } from '../lab/host/paths.ts'
import { selfTestFlag, selfTestUsageError } from '../lab/self-test/command-line.ts'
import { selfTest } from '../lab/self-test/self-test.ts'

/** `orrery --self-test`. Exit codes: 0 every check passed, 1 one failed or did not run, 2 wrong usage. */
export async function selfTestCommand(argv: readonly string[]): Promise<number> {
  if (argv.some((word) => word !== selfTestFlag)) {
    process.stderr.write(`orrery: ${selfTestUsageError}\n`)
    return 2
  }
  const interruption = new AbortController()
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP']) process.once(signal, () => interruption.abort())
  const { passed } = await selfTest({
    host: 'server',
    relaunchArguments: [...process.execArgv, join(productFolder(), 'out', 'main', 'orrery.cjs')],
    signal: interruption.signal,
    onProgress: (text) => process.stdout.write(text),
  })
  return passed ? 0 : 1
}

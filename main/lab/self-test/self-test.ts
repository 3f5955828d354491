import type { LabState } from '../../../preload/contract/lab.ts'
import { productFolder } from '../host/paths.ts'
import { releaseOf } from '../rehearsal/rehearse-request.ts'
import { createTemporaryFolder, removeTemporaryFolder } from '../store/temporary-folder.ts'
import { anonymize, localIdentity } from './anonymize.ts'
import { plan } from './plan.ts'
import { reportHeader, resultText, verdict } from './report.ts'
import { supervise, type SuperviseOptions } from './supervisor.ts'

export interface SelfTestOptions extends Pick<SuperviseOptions, 'relaunchArguments' | 'signal'> {
  readonly host: LabState['host']
  /** Receives the report piece by piece, with the fraction of the checks that have a result. */
  readonly onProgress: (text: string, fraction: number) => void
}

export interface SelfTestOutcome {
  readonly passed: boolean
  readonly verdict: string
  /** Holds no credential or user name. */
  readonly report: string
}

export async function selfTest({ host, onProgress, ...options }: SelfTestOptions): Promise<SelfTestOutcome> {
  const product = productFolder()
  const identity = localIdentity(product)
  let report = ''
  let finished = 0
  const write = (text: string): void => {
    report += text
    onProgress(text, finished / plan.length)
  }
  const conclude = (passed: boolean, sentence: string): SelfTestOutcome => {
    write(`\n${sentence}\n`)
    return { passed, verdict: sentence, report }
  }
  write(reportHeader(releaseOf(product), host))
  try {
    const folder = createTemporaryFolder('orrery-')
    const results = await supervise(plan, {
      ...options,
      folder,
      onResult: (result) => {
        finished++
        write(resultText(result, identity))
      },
    }).finally(() => removeTemporaryFolder(folder))
    const passed = results.every(({ status }) => status === 'passed')
    return conclude(passed, verdict(results))
  } catch (error) {
    return conclude(false, `The self-test could not finish: ${anonymize(String(error), identity)}`)
  }
}

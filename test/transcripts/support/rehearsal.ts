import { InputError } from '../../../main/cli/manifests/manifest.ts'
import { LabUsageError } from '../../../main/lab/errors/usage-error.ts'
import { junitReport } from '../../../main/lab/rehearsal/reports/junit.ts'
import { jsonReport, publishedReport } from '../../../main/lab/rehearsal/reports/report.ts'
import { textReport } from '../../../main/lab/rehearsal/reports/text.ts'
import { prepare } from '../../../main/lab/rehearsal/request/request.ts'
import { checkInput, RehearsalError } from '../../../main/experiments/rehearsal/input/input.ts'
import { rehearseWith } from '../../../main/experiments/rehearsal/report/rehearsal.ts'
import { performHeadless } from '../../../main/experiments/rehearsal/run/headless.node.ts'
import { parseRehearseFlags, usage } from '../../../main/server/rehearse/flags.ts'

/** What `orrery rehearse -` prints, without its pool of processes. The first line has its flags, and the rest its input. */
export async function rehearsalText(text: string): Promise<string> {
  const [line = '', ...manifest] = text.split('\n')
  try {
    const flags = parseRehearseFlags(['-', ...line.split(' ').slice(1)])
    if (flags === 'help') return usage
    const standardInput = (): Promise<Uint8Array> => Promise.resolve(Buffer.from(manifest.join('\n')))
    const prepared = await prepare({ ...flags.request, standardInput })
    const report = await rehearseWith(checkInput(prepared.input), performHeadless)
    const write = { text: textReport, json: jsonReport, junit: junitReport }[flags.output]
    return `${write(publishedReport(report, prepared, 'VERSION'))}[${report.outcome}]`
  } catch (error) {
    if (error instanceof InputError) return error.problems.join('\n')
    if (error instanceof LabUsageError || error instanceof RehearsalError) return error.message
    throw error
  }
}

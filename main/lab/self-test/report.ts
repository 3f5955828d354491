import { availableParallelism, release, totalmem } from 'node:os'
import type { LabState } from '../../../preload/contract/lab.ts'
import { anonymize, type Identity } from './anonymize.ts'
import type { CheckResult } from './supervisor.ts'

const labels = { passed: 'PASS', failed: 'FAIL', 'not run': 'SKIP' } as const
const detailLinesMax = 8
const lineLengthMax = 240

export function reportHeader(version: string, host: LabState['host']): string {
  const { electron, chrome, node, v8 } = process.versions
  const runtime = [...(electron ? [`Electron ${electron}`, `Chromium ${chrome}`] : []), `Node ${node}`, `V8 ${v8}`]
  // The rest of a custom kernel's release can name its builder.
  const system = `${process.platform} ${/^[\d.]*/.exec(release())?.[0]} ${process.arch}`
  return [
    `Orrery ${version} self-test (${host === 'desktop' ? 'desktop app' : 'orrery command'})`,
    runtime.join(', '),
    `${system}, ${availableParallelism()} CPUs, ${Math.round(totalmem() / 2 ** 30)} GiB`,
    '\n',
  ].join('\n')
}

export function resultText({ check, status, detail, durationMs }: CheckResult, identity: Identity): string {
  // Cleaned before it is cut, so that no credential loses the part that identifies it. Stack frames would
  // crowd out the error.
  const lines = anonymize(detail, identity)
    .split(/[\r\n]+/)
    .filter((line) => line.trim() !== '' && !/^\s+at /.test(line))
    .map((line) =>
      line
        .replace(/\p{Cc}/gu, ' ')
        .trim()
        .slice(0, lineLengthMax),
    )
  const duration = durationMs === undefined ? '' : `${(durationMs / 1000).toFixed(1)} s`
  const head = `${labels[status]}  ${check.title.padEnd(31)}${duration.padStart(6)}`
  if (status !== 'failed') return `${`${head}  ${lines[0] ?? ''}`.trimEnd()}\n`
  const [first = '', ...rest] = lines
  return `${[head, first, ...rest.slice(1 - detailLinesMax)].join('\n      ')}\n`
}

export function verdict(results: readonly CheckResult[]): string {
  const count = (status: CheckResult['status']): number => results.filter((each) => each.status === status).length
  if (count('passed') === results.length) return `All ${results.length} checks passed.`
  return `${count('failed')} failed, ${count('not run')} not run, ${count('passed')} passed.`
}

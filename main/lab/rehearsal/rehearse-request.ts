import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RehearsalInput } from '../../../preload/contract/rehearsal.ts'
import { InputError } from '../../cli/manifests/manifest.ts'
import { RehearsalError } from '../../experiments/rehearsal/input/input.ts'
import { rehearse, type RehearseOptions } from './rehearse.ts'
import { publishedReport, type PublishedReport } from './reports/report.ts'
import { prepare, type RehearsalRequest } from './request/request.ts'

export interface Rehearsed {
  readonly input: RehearsalInput
  readonly report: PublishedReport
}

/** Reads the user's files, and rehearses them. Rejects with InputError if they cannot be rehearsed. */
export async function rehearseRequest(request: RehearsalRequest, options: RehearseOptions): Promise<Rehearsed> {
  try {
    const prepared = await prepare(request)
    const report = await rehearse(prepared.input, options)
    return { input: prepared.input, report: publishedReport(report, prepared, releaseOf(options.product)) }
  } catch (error) {
    throw error instanceof RehearsalError ? new InputError(error.message) : error
  }
}

export const releaseOf = (product: string): string =>
  (JSON.parse(readFileSync(join(product, 'package.json'), 'utf8')) as { version: string }).version

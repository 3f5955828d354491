/** Parses kube-apiserver's audit flags. */
import type { CommandLine } from '../configuration/command-line.ts'
import { parsePolicy } from './policy.ts'
import type { Policy } from './policy.ts'
import { LogFile } from './log-file.ts'
import type { ServerFiles } from './log-file.ts'
import type { AuditSink } from './auditor.ts'
import type { BatchOptions } from './webhook-backend.ts'

const megabyte = 1024 * 1024
/** Flag defaults. Upstream keeps every backup, which would fill a simulated disk. */
const bytesMaxDefault = 100 * megabyte
const backupsMaxDefault = 3
/** A node rotates larger logs itself, which would leave gaps between the backups. */
export const bytesLimit = 16 * megabyte
const dayMs = 24 * 3_600_000

export interface AuditSettings {
  readonly policy: Policy
  /** Keyed by backend name: `log` or `webhook`. */
  readonly sinks: ReadonlyMap<string, AuditSink>
}

/** Audit destinations other than files. */
export interface AuditBackends {
  readonly now: () => number
  /** Standard output, used when the log path is `-`. */
  readonly print: AuditSink
  /** Called when the log is rotated before it has the size that was asked for. */
  readonly rotatedEarly?: () => void
  /** Sends batches to the server that a kubeconfig names. */
  readonly webhook: (path: string, batch: BatchOptions) => AuditSink
}

/**
 * Returns the audit settings, or undefined if there is no policy or no backend. Throws an Error with upstream's message
 * if the policy is invalid.
 */
export function auditSettings(
  line: CommandLine,
  files: ServerFiles,
  { now, print, webhook, rotatedEarly }: AuditBackends,
): AuditSettings | undefined {
  const policyPath = line.text('audit-policy-file')
  const path = line.text('audit-log-path')
  const webhookPath = line.text('audit-webhook-config-file')
  if (!policyPath || (!path && !webhookPath)) return undefined
  const policy = policyOf(files, policyPath)
  const sinks = new Map<string, AuditSink>()
  if (path === '-') sinks.set('log', print)
  else if (path) {
    const bytesAsked = line.number('audit-log-maxsize', 0) * megabyte || bytesMaxDefault
    const file = new LogFile(
      files,
      {
        path,
        bytesMax: Math.min(bytesAsked, bytesLimit),
        onRotate: bytesAsked > bytesLimit ? rotatedEarly : undefined,
        backupsMax: line.number('audit-log-maxbackup', 0) || backupsMaxDefault,
        ageMsMax: line.number('audit-log-maxage', 0) * dayMs,
      },
      now,
    )
    sinks.set('log', (text) => file.append(text))
  }
  if (webhookPath) {
    const batches = line.text('audit-webhook-mode') === undefined || line.text('audit-webhook-mode') === 'batch'
    sinks.set(
      'webhook',
      webhook(webhookPath, {
        bufferMax: line.number('audit-webhook-batch-buffer-size', 10_000),
        batchMax: batches ? line.number('audit-webhook-batch-max-size', 400) : 1,
        waitMsMax: line.durationMs('audit-webhook-batch-max-wait', 30_000),
      }),
    )
  }
  return { policy, sinks }
}

function policyOf(files: ServerFiles, path: string): Policy {
  let text: string
  try {
    text = files.readText(path)
  } catch {
    throw new Error(
      `loading audit policy file: failed to read file path "${path}": open ${path}: no such file or directory`,
    )
  }
  try {
    return parsePolicy(text)
  } catch (error) {
    throw new Error(`loading audit policy file: ${(error as Error).message}: from file ${path}`)
  }
}

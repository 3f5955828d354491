import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { startRefused } from '../directive-table.ts'

const local = /^(?:local all all|host all all (?:127\.0\.0\.1\/32|::1\/128|localhost)) (\S+)$/
const remote = /^host all all (?:all|0\.0\.0\.0\/0|::0?\/0) (\S+)$/

/** Who may log in without a password. */
export interface Trust {
  readonly local: boolean
  readonly remote: boolean
}

/**
 * The image's own rules are built in, so a pg_hba.conf exists only if the user has written one. Refuses it unless its
 * rules say the same. `replaces` is false for the file in the data directory, to which init scripts append.
 */
export function checkHbaFile(context: ProcessContext, path: string, trust: Trust, replaces: boolean): void {
  const text = ifReadable(() => context.files.readText(path))
  let reachesRemote = false
  for (const line of text?.split('\n') ?? []) {
    const rule = line.replace(/#.*/, '').trim().replace(/\s+/g, ' ')
    if (rule === '' || rule.split(' ')[1] === 'replication') continue
    const remoteMethod = remote.exec(rule)?.[1]
    const method = remoteMethod ?? local.exec(rule)?.[1] ?? ''
    const isTrusted = remoteMethod ? trust.remote : trust.local
    if (isTrusted ? method !== 'trust' : !/^(?:scram-sha-256|md5|password)$/.test(method))
      throw startRefused(`the pg_hba.conf rule "${rule}"`)
    reachesRemote ||= remoteMethod !== undefined
  }
  if (replaces && !reachesRemote) throw startRefused('a pg_hba.conf without a rule for all hosts')
}

/** The DETAIL line that names the rule by which a password was asked for. */
export function matchedRule(folder: string, isBitnami: boolean): string {
  return isBitnami
    ? 'Connection matched file "/opt/bitnami/postgresql/conf/pg_hba.conf" line 1: "host all all 0.0.0.0/0 md5"'
    : `Connection matched file "${folder}/pg_hba.conf" line 128: "host all all all scram-sha-256"`
}

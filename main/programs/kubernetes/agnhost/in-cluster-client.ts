import { encodeBase64Url } from '../../../api/machinery/codec/base64.ts'
import { sha256 } from '../../../api/machinery/sha256.ts'
import { readGoFlags } from '../../lib/go-flags.ts'
import { goLog, klog } from '../../lib/go-log.ts'
import { getFromApi, inClusterConfig } from '../in-cluster.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/** `agnhost inclusterclient`: polls the API server's /healthz, and logs a hash of the token that it used. */
export async function inClusterClient(context: ProcessContext, words: readonly string[]): Promise<number> {
  const flags = await readGoFlags(context, words, { 'poll-interval': 30 })
  if (!flags) return 1
  const log = (line: number, text: string, level?: 'E'): Promise<void> => klog(context, `main.go:${line}`, text, level)
  await log(59, 'started')
  const config = inClusterConfig(context)
  if (typeof config === 'string') {
    await goLog(context, `err: ${config}`)
    return 1
  }
  const stopped = context.untilSignal('TERM', 'INT')
  const poll = async (): Promise<never> => {
    for (;;) {
      await context.sleep(flags.values['poll-interval'] * 1000)
      await log(77, 'calling /healthz')
      await log(94, `authz_header=${fingerprint(`Bearer ${config.token()}`)}`)
      const reply = await getFromApi(context, config, '/healthz')
      if (reply.ok && reply.status === 200) continue
      await log(80, 'status=failed', 'E')
      await log(
        81,
        `error checking /healthz: ${reply.ok ? `the server responded with the status code ${reply.status}\n${reply.text}` : reply.error}\n`,
        'E',
      )
    }
  }
  return Promise.race([poll(), stopped.then(() => 2)])
}

/** A salted, base64url-encoded hash, which lets logs distinguish tokens without revealing them. */
function fingerprint(header: string): string {
  const hex = sha256(new TextEncoder().encode(`salt|${header}`))
  const bytes = Uint8Array.from(hex.match(/../g) ?? [], (pair) => parseInt(pair, 16))
  return encodeBase64Url(bytes)
}

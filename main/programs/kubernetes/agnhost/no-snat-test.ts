import { hostPort } from '../../../kernel/network/connection.ts'
import { readGoFlags } from '../../lib/go-flags.ts'
import { goFetch, goListen, goRoutes, goText, untilKilled } from '../../network/go-http.ts'
import { isAddress } from '../../network/name-lookup.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/** `agnhost no-snat-test`: asks other pods which source IP they see for this pod, to detect SNAT. */
export async function noSnatTest(context: ProcessContext, words: readonly string[]): Promise<number> {
  const flags = await readGoFlags(context, words, { port: '8080' })
  if (!flags) return 1
  const addresses: string[] = []
  for (const name of ['POD_IP', 'NODE_IP']) {
    const value = context.env.get(name)
    if (value === undefined || !isAddress(value)) {
      await context.stderr.write(
        value === undefined
          ? `${name} env var was not present in the environment\n`
          : `${name} env var contained ${JSON.stringify(value)}, which is not an IP address\n`,
      )
      return 1
    }
    addresses.push(value)
  }
  const [podIp, nodeIp] = addresses
  const problemAt = async (target: string): Promise<string | undefined> => {
    const reply = await goFetch(context, `http://${target}/whoami`)
    if (!reply.ok) return reply.error
    const seen = reply.text.split(':')[0]!
    if (seen === podIp) return undefined
    const about = `Returned ip ${JSON.stringify(seen)} != my Pod ip ${JSON.stringify(podIp)}`
    if (seen === nodeIp) return `${about}, == my Node ip ${JSON.stringify(nodeIp)} - SNAT`
    return `${about} or my Node ip ${JSON.stringify(nodeIp)} - SNAT to unexpected ip (possible SNAT through unexpected interface on the way into another node)`
  }
  const handler = goRoutes({
    '/whoami': ({ exchange }) => goText(hostPort(exchange.source)),
    '/checknosnat': async ({ value }) => {
      const problems = (await Promise.all(value('ips').split(',').map(problemAt))).filter(
        (problem) => problem !== undefined,
      )
      return problems.length > 0 ? goText(problems.join(', '), 500) : goText('')
    },
  })
  return (await goListen(context, Number(flags.values.port), handler)) ? untilKilled(context) : 1
}

/** `agnhost no-snat-test-proxy`: forwards /checknosnat to another pod. */
export async function noSnatTestProxy(context: ProcessContext, words: readonly string[]): Promise<number> {
  const flags = await readGoFlags(context, words, { port: '31235' })
  if (!flags) return 1
  const handler = goRoutes({
    '/checknosnat': async ({ value }) => {
      const url = `http://${value('target')}/checknosnat?ips=${value('ips')}`
      const reply = await goFetch(context, url)
      return reply.ok
        ? goText(reply.text, reply.status)
        : goText(`error querying ${JSON.stringify(url)}, err: ${reply.error}`, 500)
    },
  })
  return (await goListen(context, Number(flags.values.port), handler)) ? untilKilled(context) : 1
}

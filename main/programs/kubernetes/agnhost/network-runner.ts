import { dialBytes, listenBytes, type ByteStream } from '../../network/byte-stream.ts'
import { readGoFlags } from '../../lib/go-flags.ts'
import { goError, goListen, goRoutes, goText, resolveAddress, untilKilled } from '../../network/go-http.ts'
import { goLog } from '../../lib/go-log.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/** A connection test. Returns an error message if it fails. */
type Runner = (
  context: ProcessContext,
  options: Readonly<Record<string, unknown>>,
  log: (text: string) => void,
) => Promise<string | undefined>

/** Accepts one connection and half-closes it, which leaves the client in CLOSE_WAIT for a while. */
const closeWaitServer: Runner = async (context, options, log) => {
  const local = String(options.LocalAddr ?? '')
  const colon = local.lastIndexOf(':')
  let stop = (): void => {}
  const accepted = new Promise<ByteStream>((resolve) => {
    stop = listenBytes(
      context,
      Number(local.slice(colon + 1)),
      resolve,
      local.slice(0, colon).replace(/^(0\.0\.0\.0)?$/, '*'),
    )
  })
  log(`Server listening on ${local}`)
  const client = await accepted
  stop()
  log('Client connected')
  client.finish()
  const seconds = Number(options.PostFinTimeoutSeconds ?? 0)
  log(`Server sent FIN, waiting ${seconds} seconds`)
  await context.sleep(seconds * 1000)
  client.close()
  log('Done')
  return undefined
}

/** Connects and waits until the server half-closes the connection. */
const closeWaitClient: Runner = async (context, options, log) => {
  const remote = String(options.RemoteAddr ?? '')
  const colon = remote.lastIndexOf(':')
  const address = await resolveAddress(context, remote.slice(0, colon), remote.slice(colon + 1))
  if (typeof address === 'string') return address
  const server = await dialBytes(context, address).catch((error: unknown) => (error as Error).message)
  if (typeof server === 'string') return server
  log('Connected to server')
  const timeoutMs = Number(options.TimeoutSeconds ?? 0) * 1000
  const reading = server.read(1)
  const data =
    timeoutMs > 0
      ? await Promise.race([reading, context.sleep(timeoutMs).then(() => 'timeout' as const)])
      : await reading
  if (data === 'timeout') return `read tcp ${server.local.address}:${server.local.port}->${remote}: i/o timeout`
  if (data) return 'Got data but expected EOF'
  const seconds = Number(options.PostFinTimeoutSeconds ?? 0)
  log(`Server has half-closed the connection, waiting ${seconds} seconds`)
  if (options.LeakConnection === true) log('Leaking client connection (assigning to global variable)')
  await context.sleep(seconds * 1000)
  if (options.LeakConnection !== true) server.close()
  log('Done')
  return undefined
}

const runners: Readonly<Record<string, Runner>> = {
  'nat-closewait-client': closeWaitClient,
  'nat-closewait-server': closeWaitServer,
}

/** `agnhost net`: runs a connection test, either immediately or on an HTTP request. */
export async function networkRunner(context: ProcessContext, words: readonly string[]): Promise<number> {
  const flags = await readGoFlags(context, words, { serve: '', runner: '', options: '', 'delay-shutdown': 0 })
  if (!flags) return 1
  const { serve, runner, options } = flags.values
  if (serve === '' && runner === '') {
    await goLog(context, 'Must set either --runner or --serve, see --help')
    return 1
  }
  if (serve === '') {
    const { problem, output } = await run(context, runner, options)
    if (problem !== undefined) await goLog(context, `Error: ${problem}`)
    await context.stdout.write(`output:\n\n${output}`)
    return problem === undefined ? 0 : 1
  }
  const handler = goRoutes({
    '/run/': async ({ path, body }) => {
      if (body.length === 0) return goError('Missing request body', 400)
      const { problem, output } = await run(context, path.slice('/run/'.length), new TextDecoder().decode(body))
      return problem === undefined
        ? goText(`ok\noutput:\n\n${output}`)
        : goError(`Error from runner: ${problem}\noutput:\n\n${output}`, 500)
    },
  })
  await goLog(context, `Running server on ${serve}`)
  if (!(await goListen(context, Number(serve.split(':').at(-1)), handler))) return 1
  const code = await untilKilled(context)
  if (flags.values['delay-shutdown'] === 0) return code
  await goLog(context, `Sleeping ${flags.values['delay-shutdown']} seconds before terminating...`)
  await context.sleep(flags.values['delay-shutdown'] * 1000)
  return 0
}

async function run(
  context: ProcessContext,
  name: string,
  text: string,
): Promise<{ readonly problem?: string; readonly output: string }> {
  const runner = runners[name]
  if (!runner) return { problem: `Invalid runner: '${name}', see --help`, output: '' }
  let options: Readonly<Record<string, unknown>>
  try {
    options = JSON.parse(text) as Readonly<Record<string, unknown>>
  } catch (error) {
    return { problem: `Invalid options JSON: ${(error as Error).message}`, output: '' }
  }
  let output = ''
  const problem = await runner(context, options, (line) => {
    output += `# ${line}\n`
  })
  return { ...(problem === undefined ? {} : { problem }), output }
}

import { quote } from '../../../api/machinery/go-text.ts'
import type { HttpResponse } from '../../../kernel/http.ts'
import { hostPort, type Endpoint } from '../../../kernel/network/connection.ts'
import { askDatagram } from '../../network/datagrams.ts'
import { goError, goFetch, goText, resolveAddress, type GoRequest } from '../../network/go-http.ts'
import { goLog } from '../../lib/go-log.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { askSctp } from './sctp.ts'

const waitMs = 5_000

type Attempt = { readonly response: string } | { readonly error: string }

/** netexec's /dial: sends requests to another server and reports the responses. */
export async function dial(context: ProcessContext, { value }: GoRequest): Promise<HttpResponse> {
  const [host, port, request, protocol] = ['host', 'port', 'request', 'protocol'].map(value) as [
    string,
    string,
    string,
    string,
  ]
  const tries = value('tries')
  await goLog(context, `GET /dial?host=${host}&protocol=${protocol}&port=${port}&request=${request}&tries=${tries}`)
  if (tries !== '' && !/^\d+$/.test(tries))
    return goError(`tries parameter is invalid. strconv.Atoi: parsing ${quote(tries)}: invalid syntax`, 400)
  if (request === '') return goError('request parameter not specified. <nil>', 400)
  const ask = { '': askHttp, http: askHttp, udp: askUdp, sctp: askOverSctp }[protocol.toLowerCase()]
  if (!ask) return goError(`unsupported protocol. ${protocol}`, 400)
  const address = await resolveAddress(context, host, port)
  if (typeof address === 'string') return goError(`host and/or port param are invalid. ${address}`, 400)
  const responses: string[] = []
  const errors: string[] = []
  let last = ''
  for (let attempt = 0; attempt < Number(tries || 1); attempt++) {
    const result = await ask(context, address, request)
    if ('response' in result) responses.push((last = result.response))
    else {
      last = ''
      errors.push(result.error)
    }
  }
  // Like the real agnhost, include `responses` only if the last response was not empty.
  return goText(JSON.stringify({ ...(errors.length > 0 ? { errors } : {}), ...(last !== '' ? { responses } : {}) }))
}

async function askHttp(context: ProcessContext, to: Endpoint, request: string): Promise<Attempt> {
  const reply = await goFetch(context, `http://${hostPort(to)}/${request}`, { timeoutMs: waitMs })
  return reply.ok ? { response: reply.text } : { error: reply.error }
}

async function askUdp(context: ProcessContext, to: Endpoint, request: string): Promise<Attempt> {
  const reply = await askDatagram(context, to, new TextEncoder().encode(request), waitMs)
  if (reply && reply.length > 0) return { response: new TextDecoder().decode(reply) }
  return {
    error: `reading from udp connection failed. err:'read udp ${context.stack.address}->${hostPort(to)}: i/o timeout'`,
  }
}

async function askOverSctp(context: ProcessContext, to: Endpoint, request: string): Promise<Attempt> {
  const answer = await askSctp(context, to, request, waitMs)
  if ('response' in answer) return answer
  return {
    error:
      answer.failure === 'dial'
        ? `sctp dial failed. err:${answer.error}`
        : `reading from sctp connection failed. err:'${answer.error}'`,
  }
}

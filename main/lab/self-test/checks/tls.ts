import { once } from 'node:events'
import { connect, type ClientHttp2Session } from 'node:http2'
import { request as httpsRequest } from 'node:https'
import type { IncomingMessage } from 'node:http'
import { text } from 'node:stream/consumers'
import type { SecureContextOptions, TLSSocket } from 'node:tls'
import type { Lab } from '../../lifecycle/lab.ts'
import { Connection } from '../../remote/client/connection.ts'
import { findContext, listContexts } from '../../remote/client/kubeconfig.ts'
import { expectEqual, type Check } from './context.ts'

const namespaces = '/api/v1/namespaces'

function contextName({ ownKubeconfigPath }: Lab): string {
  return listContexts(ownKubeconfigPath).contexts[0]?.name ?? ''
}

function credentialsOf(lab: Lab): SecureContextOptions {
  const { cluster, user } = findContext(contextName(lab), lab.ownKubeconfigPath, {})
  const decode = (data = ''): Buffer => Buffer.from(data, 'base64')
  return {
    ca: decode(cluster['certificate-authority-data']),
    cert: decode(user['client-certificate-data']),
    key: decode(user['client-key-data']),
  }
}

async function statusOf(url: string, options: SecureContextOptions): Promise<number | undefined> {
  const request = httpsRequest(url, { ...options, agent: false }).end()
  const [response] = (await once(request, 'response')) as [IncomingMessage]
  await text(response)
  return response.statusCode
}

export const mutualTls: Check = async (context) => {
  const { lab } = await context.open()
  const url = lab.state.server + namespaces
  const credentials = credentialsOf(lab)
  for (const version of ['TLSv1.3', 'TLSv1.2'] as const) {
    context.step(`sending a client certificate over ${version}`)
    expectEqual(await statusOf(url, { ...credentials, minVersion: version, maxVersion: version }), 200)
  }
  context.step('sending a request without a certificate')
  const status = await statusOf(url, { ca: credentials.ca })
  if (status !== 401 && status !== 403) throw new Error(`expected a refusal, but got ${status}`)

  context.step('connecting as to a real cluster')
  const connection = new Connection({ context: contextName(lab), kubeconfig: lab.ownKubeconfigPath }, {}, () => {})
  const state = await connection.retry().finally(() => connection.close())
  if (state.status !== 'connected') throw new Error(state.message)
  return 'TLS 1.3 and 1.2'
}

export const http2: Check = async (context) => {
  const { lab } = await context.open()
  context.step('negotiating HTTP/2')
  const session = connect(lab.state.server, credentialsOf(lab))
  try {
    const [, socket] = (await once(session, 'connect')) as [ClientHttp2Session, TLSSocket]
    expectEqual(socket.alpnProtocol, 'h2')
    // The streams report it.
    session.on('error', () => {})
    context.step('watching and writing on one connection')
    const watch = session.request({ ':path': `${namespaces}?watch=true&fieldSelector=metadata.name%3Dhttp2` })
    const create = session.request({ ':path': namespaces, ':method': 'POST', 'content-type': 'application/json' })
    create.end(JSON.stringify({ metadata: { name: 'http2' } }))
    const created = async (): Promise<void> => {
      const [headers] = (await once(create.resume(), 'response')) as [Record<string, unknown>]
      expectEqual(headers[':status'], 201)
    }
    const watched = async (): Promise<void> => {
      let events = ''
      for await (const chunk of watch) if ((events += String(chunk)).includes('"ADDED"')) return
      throw new Error(`the watch ended without an event: ${events}`)
    }
    await Promise.all([created(), watched()])
  } finally {
    session.destroy()
  }
}

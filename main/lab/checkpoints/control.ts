import { randomBytes, timingSafeEqual } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer, request as httpRequest, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join, resolve } from 'node:path'
import { json } from 'node:stream/consumers'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { writePrivate } from '../store/lab-file.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { performOnCurrent, type CheckpointRequest } from './requests.ts'
import type { AddonState } from '../../../preload/contract/addons.ts'
import { performAddonRequest, type AddonRequest } from '../addons/requests.ts'
import type { ListOptions, ProblemList } from '../../explain/problems/problem-list.ts'
import type { ListedStory } from '../../explain/story/share/bridge.ts'

const controlFile = 'control.json'

interface Control {
  readonly pid: number
  readonly port: number
  readonly token: string
}

/** From `orrery problems`. A lesson's lab or a branch has no name of its own, so its folder identifies a lab. */
export interface ProblemsRequest {
  readonly folder: string
  /** Null only asks whether the diagnosis is hidden. */
  readonly problems: ListOptions | null
  readonly bisect?: boolean | undefined
}

/** From `orrery story`. */
export interface StoryRequest {
  readonly folder: string
  readonly story: { readonly list?: boolean | undefined; readonly id?: string | undefined }
}

/** From `orrery mcp`. A request with `client` stays open for as long as that client is connected. */
export interface AssistantRequest {
  readonly folder: string
  readonly assistant: { readonly client: string } | { readonly tool: string; readonly input: unknown }
}

export type ReadRequest = ProblemsRequest | StoryRequest

/** The command that waits for an answer. */
export interface ControlClient {
  /** Aborted when it has gone. */
  readonly signal: AbortSignal
  /** Prints a line on its stderr. */
  readonly notify: (line: string) => void
}

export interface ReadAnswer {
  readonly isHidden?: boolean
  readonly problems?: ProblemList
  readonly stories?: readonly ListedStory[]
  readonly markdown?: string | null
}

type Request = CheckpointRequest | AddonRequest | ReadRequest | AssistantRequest

interface Answer extends ReadAnswer {
  readonly skipped: readonly string[]
  /** Absent from the replies of older releases. */
  readonly notes?: readonly string[]
  readonly undo?: string | undefined
  readonly addons?: AddonState[]
  /** For an assistant. */
  readonly text?: string
}

/** A response is JSON lines: any number of these, and then a reply. */
interface Notice {
  readonly blocked: string
}

type Reply = Answer | { readonly error: string; readonly usage: boolean }

/** Lets `orrery lab`, `addon`, `problems`, `story` and `mcp` reach the process that has a lab open. Returns how to stop listening. */
export function serveControl(
  current: CurrentLab<Lab>,
  read: (request: ReadRequest, client: ControlClient) => Promise<ReadAnswer>,
  assist: (request: AssistantRequest['assistant'], gone: AbortSignal) => Promise<string>,
): () => void {
  const token = randomBytes(24).toString('hex')
  const answer = async (incoming: IncomingMessage, response: ServerResponse): Promise<Reply> => {
    // A command that was killed must not change a checkpoint later.
    const abandoned = new AbortController()
    response.once('close', () => abandoned.abort())
    try {
      const { lab, request } = (await json(incoming)) as { lab: string; request: Request }
      if ('assistant' in request) {
        // A connected assistant must not keep the process alive.
        incoming.socket.unref()
        return { skipped: [], text: await assist(request.assistant, abandoned.signal) }
      }
      const notify = (blocked: string): void => void response.write(`${JSON.stringify({ blocked } satisfies Notice)}\n`)
      const isForOwn =
        'folder' in request ? resolve(request.folder) === resolve(current.own.folder) : 'addon' in request
      if (isForOwn) await current.startOwn()
      if ('folder' in request) return { skipped: [], ...(await read(request, { signal: abandoned.signal, notify })) }
      if ('addon' in request) {
        if (current.own.state.name !== lab) throw new LabUsageError(`lab "${lab}" was closed; try again`)
        response.once('close', reportBlocked(current.own, response))
        return { skipped: [], addons: await performAddonRequest(current.own, request) }
      }
      return await performOnCurrent(current, lab, request, abandoned.signal)
    } catch (error) {
      return { error: (error as Error).message, usage: error instanceof LabUsageError }
    }
  }
  const server = createServer((incoming, response) => {
    const given = Buffer.from(incoming.headers.authorization ?? '')
    if (given.length !== token.length || !timingSafeEqual(given, Buffer.from(token))) response.writeHead(401).end()
    else void answer(incoming, response).then((reply) => response.end(JSON.stringify(reply)))
  })
  const failed = (error: Error): void => current.lab.warn(`"orrery lab" cannot reach this lab: ${error.message}`)
  const announced = new WeakSet<Lab>()
  const announceOne = (lab: Lab): void => {
    const isReachable = lab.state.server !== '' || (lab === current.own && current.isOwnDeferred)
    if (announced.has(lab) || !isReachable || !server.listening) return
    announced.add(lab)
    const control: Control = { pid: process.pid, port: (server.address() as AddressInfo).port, token }
    try {
      writePrivate(join(lab.folder, controlFile), JSON.stringify(control))
    } catch (error) {
      failed(error as Error)
    }
  }
  const announce = (): void => [current.own, current.lab].forEach(announceOne)
  current.onChange(announce)
  current.onOwnChange(announce)
  server.on('error', failed).listen(0, '127.0.0.1', announce).unref()
  return () => void server.close()
}

/** Tells the client whenever the lab starts to wait for its disk. Returns how to stop. */
function reportBlocked(lab: Lab, response: ServerResponse): () => void {
  let reported: string | undefined
  const report = (): void => {
    const { blocked } = lab.state
    if (blocked && blocked !== reported && !response.writableEnded)
      response.write(`${JSON.stringify({ blocked } satisfies Notice)}\n`)
    reported = blocked
  }
  report()
  return lab.onChange(report)
}

async function readReply(response: IncomingMessage): Promise<Reply> {
  let text = ''
  for await (const chunk of response.setEncoding('utf8')) {
    const lines = (text + (chunk as string)).split('\n')
    text = lines.pop()!
    for (const line of lines) process.stderr.write(`orrery: ${(JSON.parse(line) as Notice).blocked}\n`)
  }
  return JSON.parse(text) as Reply
}

/** Sends a request to the process that holds a lab's lock. */
export async function askHolder(
  folder: string,
  lab: string,
  pid: number,
  request: Request,
  signal?: AbortSignal,
): Promise<Answer> {
  const control = readControl(folder)
  if (control?.pid !== pid) throw new LabUsageError(`lab "${lab}" is in use by process ${pid} and has not started`)
  const headers = { authorization: control.token }
  const sent = httpRequest({ host: '127.0.0.1', port: control.port, method: 'POST', headers, agent: false, signal })
  let reply: Reply
  try {
    const [response] = (await once(sent.end(JSON.stringify({ lab, request })), 'response')) as [IncomingMessage]
    reply = await readReply(response)
  } catch (cause) {
    if ('assistant' in request) throw new Error('The lab has quit, and did not answer.', { cause })
    if ('folder' in request) throw new Error(`lab "${lab}" (process ${pid}) did not answer`, { cause })
    if ('addon' in request) throw new Error(`lab "${lab}" (process ${pid}) stopped; run the command again`, { cause })
    const problem = `lab "${lab}" (process ${pid}) stopped before it confirmed the ${request.action}`
    throw new Error(`${problem}; ${afterInterruption(lab, request)}`, { cause })
  }
  if ('error' in reply) throw reply.usage ? new LabUsageError(reply.error) : new Error(reply.error)
  return reply
}

function afterInterruption(lab: string, { action }: CheckpointRequest): string {
  if (action === 'restore' || action === 'replace' || action === 'export') return 'run the command again'
  return `check the result with: orrery lab checkpoints ${lab}`
}

/** The living process that last had the lab in this folder open. */
export function holderOf(folder: string): number | undefined {
  const pid = readControl(folder)?.pid ?? 0
  try {
    return Number.isInteger(pid) && pid > 0 && process.kill(pid, 0) ? pid : undefined
  } catch {
    return undefined
  }
}

function readControl(folder: string): Control | undefined {
  try {
    return JSON.parse(readFileSync(join(folder, controlFile), 'utf8')) as Control
  } catch {
    return undefined
  }
}

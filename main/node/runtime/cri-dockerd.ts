import type { Process, Program } from '../../kernel/machine.ts'
import type { Connection, Message } from '../../kernel/network/connection.ts'
import type { RuntimeStatus } from '../cri.ts'
import { socketAddress, type AnswerFrame, type CallFrame } from './socket.ts'
import { runtimeState } from './state.ts'

/** cri-dockerd: relays CRI calls to dockerd, which owns the containers, and returns errors while dockerd is down. */
export function criDockerd(process: Process): Program {
  const { identity } = runtimeState(process.machine)
  const connections = new Set<Connection>()
  const stopListening = process.machine.stack.listen(
    0,
    (connection) => {
      connection.owner = process.scope
      connections.add(connection)
      connection.onClose(() => connections.delete(connection))
      new Relay(process, connection, identity.engineSocketPath!)
    },
    'tcp',
    socketAddress(identity.socketPath),
  )
  process.scope.onClose(() => {
    stopListening()
    for (const connection of connections) connection.close('reset')
  })
  process.journal.info('Start cri-dockerd grpc backend')
  return {}
}

/** Relays one client's calls over its own connection to dockerd. */
class Relay {
  readonly #process: Process
  readonly #client: Connection
  readonly #engineSocketPath: string
  readonly #pending = new Map<number, Message>()
  #engine: Promise<Connection> | undefined

  constructor(process: Process, client: Connection, engineSocketPath: string) {
    this.#process = process
    this.#client = client
    this.#engineSocketPath = engineSocketPath
    client.onMessage((message) => {
      this.#pending.set((message.body as CallFrame).id, message)
      this.#dial().then(
        (engine) => engine.send(message),
        () => this.#failed(),
      )
    })
    client.onClose(
      () =>
        void this.#engine?.then(
          (engine) => engine.close(),
          () => {},
        ),
    )
  }

  #dial(): Promise<Connection> {
    return (this.#engine ??= this.#process.machine.stack
      .dial({ address: socketAddress(this.#engineSocketPath), port: 0 }, 'tcp', undefined, this.#process.name)
      .then((engine) => {
        engine.onMessage((message) => {
          this.#pending.delete((message.body as AnswerFrame).id)
          this.#client.send(message)
        })
        engine.onClose(() => this.#failed())
        return engine
      }))
  }

  /** Fails all pending calls. The next call reconnects. */
  #failed(): void {
    this.#engine = undefined
    if (this.#client.closed) return
    const message = `Cannot connect to the Docker daemon at unix://${this.#engineSocketPath}. Is the docker daemon running?`
    for (const [id, { body, label }] of this.#pending) {
      const status: RuntimeStatus = {
        runtimeReady: false,
        networkReady: true,
        reason: 'DockerDaemonNotReady',
        message: `docker: failed to get docker version: ${message}`,
        handlers: [],
      }
      const answer: AnswerFrame =
        (body as CallFrame).method === 'status' ? { id, value: status } : { id, error: { code: 'Unknown', message } }
      this.#client.send({ kind: 'cri', label: `${label}: Unknown`, bytes: 0, body: answer })
    }
    this.#pending.clear()
  }
}

import { parseSignal, signalNumbers } from '../../../node/runtime/processes/signals.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { noteStub, noteUnsupported } from './limits.ts'
import { nodeError } from './values.ts'

const release = '6.1.0-40-amd64'

export interface ProcessFacts {
  readonly version: string
  readonly argv: readonly string[]
  readonly exit: (code: number) => void
}

/** The synchronous host calls for time, randomness and the process itself. */
export function processCalls(context: ProcessContext, facts: ProcessFacts) {
  const { limits } = context
  context.refusals?.runsScript()
  return {
    note: (name: string, instead: string) => noteStub(context, name, instead),
    unsupported: (name: string) => noteUnsupported(context, name),
    now: () => context.clock.now(),
    random: () => context.random.float(),
    uuid: () => context.random.uuid(),
    cwd: () => context.cwd,
    umask: (mask?: number) => {
      const former = context.umask
      context.umask = (mask ?? former) & 0o777
      return former
    },
    memory: () => context.memoryBytes,
    cpuMs: () => context.processes().find(({ pid }) => pid === context.pid)?.cpuMs ?? 0,
    facts: () => ({
      process: {
        argv: facts.argv,
        argv0: 'node',
        execArgv: [],
        execPath: '/usr/local/bin/node',
        env: Object.fromEntries(context.env),
        pid: context.pid,
        ppid: context.parentPid,
        platform: 'linux',
        arch: 'x64',
        title: 'node',
        version: `v${facts.version}`,
        versions: { node: facts.version, v8: '13.6.233.10-node.28', uv: '1.51.0', modules: '137' },
        release: { name: 'node' },
        features: {},
        config: { variables: {} },
      },
      startedAt: context.clock.now(),
      hostname: context.hostname,
      address: context.stack.address,
      uid: context.userId,
      gid: context.groupId,
      cpus: limits.machineCpus,
      memoryBytes: limits.machineMemoryBytes,
      bootedAt: context.containerStartedAt,
      terminals: [0, 1, 2].map((descriptor) => context.descriptors[descriptor]?.terminal !== undefined),
      signals: Object.fromEntries(Object.entries(signalNumbers).map(([name, number]) => [`SIG${name}`, number])),
      release,
    }),
    /** `handled` is the message of the error that the script is handling, if any. */
    exit: (code: number, handled = '') => {
      context.refusals?.uncaught(handled)
      facts.exit(code & 255)
    },
    kill: (pid: number, name: string) => {
      const target = context.find(pid)
      if (!target) throw nodeError('kill ESRCH', { code: 'ESRCH', errno: -3, syscall: 'kill' })
      const signal = parseSignal(name)
      if (signal) target.kill(signal)
      else if (name !== '0') throw nodeError(`Unknown signal: ${name}`, { code: 'ERR_UNKNOWN_SIGNAL' }, TypeError)
    },
  }
}

import { decodeBytes } from '../../../kernel/byte-text.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { linesOf } from '../../lib/text-input.ts'
import { raise } from './exceptions.ts'
import { noteStub } from './limits.ts'
import type { Machine } from './machine.ts'
import { Dict, Instance, Native, PythonClass, Stream, Tuple, type Steps, type Value } from './values.ts'

const bufferMax = 8192

/**
 * A buffered output stream. As in Python, it is line-buffered on a terminal and block-buffered on a pipe. That is why
 * `kubectl logs` shows nothing for a program without `-u`, `flush=True` or PYTHONUNBUFFERED.
 */
class Output {
  readonly object = new Instance(new PythonClass('TextIOWrapper', []))
  #text = ''
  readonly #context: ProcessContext
  readonly #descriptor: number

  constructor(context: ProcessContext, descriptor: number, keeps: 'nothing' | 'lines' | 'much') {
    this.#context = context
    this.#descriptor = descriptor
    const acts: Readonly<Record<string, Native['act']>> = {
      write: (machine, [value = null]) => this.#write(machine, value, keeps),
      flush: (machine) => this.flush(machine),
      isatty: () => context.descriptors[descriptor]?.terminal !== undefined,
      fileno: () => BigInt(descriptor),
      reconfigure: () => null,
      close: () => null,
    }
    const buffer = new Instance(new PythonClass('BufferedWriter', []))
    for (const object of [this.object, buffer]) {
      for (const [name, act] of Object.entries(acts)) object.attributes.set(name, new Native(name, act))
    }
    this.object.attributes.set('buffer', buffer)
    this.object.attributes.set('encoding', 'utf-8')
  }

  *#write(machine: Machine, value: Value, keeps: 'nothing' | 'lines' | 'much'): Steps {
    const text =
      value instanceof Uint8Array
        ? decodeBytes(value)
        : typeof value === 'string'
          ? value
          : raise('TypeError', `write() argument must be str, not ${machine.typeName(value)}`)
    this.#text += text
    if (keeps === 'nothing' || this.#text.length > bufferMax || (keeps === 'lines' && text.includes('\n')))
      yield* this.flush(machine)
    return BigInt(text.length)
  }

  *flush(machine: Machine): Steps<null> {
    const text = this.#text
    this.#text = ''
    if (text !== '') yield* machine.wait(this.#context.write(this.#descriptor, text))
    return null
  }
}

function input(context: ProcessContext): Instance {
  const object = new Instance(new PythonClass('TextIOWrapper', []))
  const lines = linesOf(context.stdin)
  const line = function* (machine: Machine): Steps<string> {
    const next = yield* machine.wait(lines.next())
    return next.done ? '' : `${next.value.text}${next.value.ended ? '\n' : ''}`
  }
  const all = function* (machine: Machine): Steps<string[]> {
    const found: string[] = []
    for (let next = yield* line(machine); next !== ''; next = yield* line(machine)) found.push(next)
    return found
  }
  const acts: Readonly<Record<string, Native['act']>> = {
    readline: line,
    readlines: all,
    read: function* (machine) {
      return (yield* all(machine)).join('')
    },
    isatty: () => context.descriptors[0]?.terminal !== undefined,
    fileno: () => 0n,
  }
  for (const [name, act] of Object.entries(acts)) object.attributes.set(name, new Native(name, act))
  object.class.attributes.set(
    '__iter__',
    new Native(
      '__iter__',
      (machine) =>
        new Stream('TextIOWrapper', function* () {
          const next = yield* line(machine)
          return next === '' ? undefined : next
        }),
    ),
  )
  return object
}

/** Creates the `sys` module, and a function that flushes buffered output at exit. */
export function sysModule(
  context: ProcessContext,
  about: {
    readonly version: string
    readonly argv: readonly string[]
    readonly unbuffered: boolean
    readonly path: string
  },
): { readonly attributes: Map<string, Value>; readonly flush: (machine: Machine) => Steps<void> } {
  const keeps = (descriptor: number): 'nothing' | 'lines' | 'much' =>
    about.unbuffered ? 'nothing' : descriptor === 2 || context.descriptors[descriptor]?.terminal ? 'lines' : 'much'
  const [out, err] = [new Output(context, 1, keeps(1)), new Output(context, 2, keeps(2))]
  const [major = 3, minor = 0, micro = 0] = about.version.split('.').map(Number)
  const attributes = new Map<string, Value>([
    ['argv', [...about.argv]],
    ['stdout', out.object],
    ['stderr', err.object],
    ['__stdout__', out.object],
    ['__stderr__', err.object],
    ['stdin', input(context)],
    ['version', `${about.version} (main, Oct 14 2025, 00:00:00) [GCC 12.2.0]`],
    [
      'version_info',
      new Tuple([BigInt(major), BigInt(minor), BigInt(micro), 'final', 0n], {
        name: 'sys.version_info',
        fields: ['major', 'minor', 'micro', 'releaselevel', 'serial'],
      }),
    ],
    ['platform', 'linux'],
    ['executable', '/usr/local/bin/python3'],
    ['prefix', '/usr/local'],
    ['byteorder', 'little'],
    ['maxsize', 9_223_372_036_854_775_807n],
    ['path', [about.path, `/usr/local/lib/python${major}.${minor}`]],
    ['exit', new Native('exit', (_, given) => raise('SystemExit', ...given))],
    ['getrecursionlimit', new Native('getrecursionlimit', () => 1000n)],
    [
      'setrecursionlimit',
      new Native('setrecursionlimit', (machine) => {
        noteStub(machine.context, 'sys.setrecursionlimit', 'the limit stays')
        return null
      }),
    ],
    [
      'getsizeof',
      new Native('getsizeof', (machine, [value]) => {
        noteStub(machine.context, 'sys.getsizeof', 'it returns 49 plus the length of a string')
        return BigInt(49 + (typeof value === 'string' ? value.length : 0))
      }),
    ],
    [
      'exc_info',
      new Native('exc_info', (machine) => {
        const current = machine.handled.at(-1)
        return new Tuple(current ? [current.class, current, null] : [null, null, null])
      }),
    ],
  ])
  attributes.set('modules', new Dict())
  return {
    attributes,
    *flush(machine) {
      yield* out.flush(machine)
      yield* err.flush(machine)
    },
  }
}

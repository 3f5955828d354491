/** The instructions that change only an image's config. */
import { parseDurationNanos } from '../../../api/machinery/time.ts'
import { DockerError } from '../errors/docker-error.ts'
import { jsonArray, type Instruction } from './dockerfile.ts'
import type { Expansion } from './expansion.ts'
import { baseLabel } from '../../../node/runtime/images/built-in-base.ts'
import { parseSignal } from '../../../node/runtime/processes/signals.ts'
import type { RunConfig } from '../images/oci-image.ts'
import { pairsOf } from '../engine/invocation.ts'

export function commandOf({ json, text }: Pick<Instruction, 'json' | 'text'>, config: RunConfig): readonly string[] {
  return json ?? [...(config.Shell ?? ['/bin/sh', '-c']), text]
}

export function withLabels({ Labels }: RunConfig, labels: ReadonlyMap<string, string>): RunConfig {
  if (labels.has(baseLabel)) throw new DockerError(`the label ${baseLabel} is reserved`)
  return { Labels: { ...Labels, ...Object.fromEntries(labels) } }
}

/** Returns the image config fields that the instruction sets. Throws DockerError. */
export function configChange(instruction: Instruction, config: RunConfig, expansion: Expansion): RunConfig {
  const { keyword, text, json } = instruction
  const setOf = (keys: readonly string[]): Record<string, object> => Object.fromEntries(keys.map((key) => [key, {}]))
  switch (keyword) {
    case 'ENV': {
      const env = new Map([...pairsOf(config.Env ?? []), ...assignments(instruction, expansion)])
      return { Env: [...env].map(([name, value]) => `${name}=${value}`) }
    }
    case 'LABEL':
      return withLabels(config, assignments(instruction, expansion))
    case 'CMD':
      return { Cmd: commandOf(instruction, config) }
    case 'ENTRYPOINT':
      return { Entrypoint: commandOf(instruction, config) }
    case 'USER':
      return { User: expansion.word(text) }
    case 'EXPOSE': {
      const ports = expansion.word(text).trim().split(/\s+/).flatMap(portsOf)
      return { ExposedPorts: { ...config.ExposedPorts, ...setOf(ports) } }
    }
    case 'VOLUME':
      return {
        Volumes: { ...config.Volumes, ...setOf((json ?? expansion.split(text)).map((it) => expansion.word(it))) },
      }
    case 'STOPSIGNAL': {
      const signal = expansion.word(text)
      if (!parseSignal(signal)) throw new DockerError(`invalid signal: ${signal}`)
      return { StopSignal: signal }
    }
    case 'SHELL':
      if (!json?.length) throw new DockerError('SHELL requires the arguments to be in JSON form')
      return { Shell: json }
    case 'HEALTHCHECK':
      return { Healthcheck: healthcheckOf(instruction) }
    default:
      return {}
  }
}

function assignments({ keyword, text }: Instruction, expansion: Expansion): Map<string, string> {
  const words = expansion.split(text)
  const first = words[0]!
  if (!first.includes('=')) {
    if (words.length < 2) throw new DockerError(`${keyword} must have two arguments`)
    return new Map([[expansion.word(first), expansion.word(text.slice(first.length).trim())]])
  }
  return new Map(
    words.map((word) => {
      const [name = '', value] = word.split(/=(.*)/s)
      if (value === undefined) throw new DockerError(`can't find = in "${word}". Must be of the form: name=value`)
      if (name === '') throw new DockerError(`${keyword} names can not be blank`)
      return [expansion.word(name), expansion.word(value)]
    }),
  )
}

function portsOf(word: string): string[] {
  const [, first, last = first, protocol = 'tcp'] = /^(\d+)(?:-(\d+))?(?:\/(tcp|udp|sctp))?$/i.exec(word) ?? []
  const [from, to] = [Number(first), Number(last)]
  if (!(from <= to && to < 65_536)) throw new DockerError(`invalid containerPort: ${word}`)
  if (to - from >= 1_024) throw new DockerError(`a port range has at most 1024 ports: ${word}`)
  return Array.from({ length: to - from + 1 }, (_, index) => `${from + index}/${protocol.toLowerCase()}`)
}

function healthcheckOf({ text, flags }: Instruction): Record<string, unknown> {
  if (text.toUpperCase() === 'NONE') return { Test: ['NONE'] }
  const command = /^CMD\s+(.+)/is.exec(text)?.[1]
  if (command === undefined) throw new DockerError('HEALTHCHECK needs CMD and a command, or NONE')
  const json = jsonArray(command)
  const options = [...flags].map(([name, value]) => {
    const number = Number(name === 'retries' ? value : parseDurationNanos(value))
    if (!(number >= 0)) throw new DockerError(`invalid value for --${name}: ${value}`)
    return [name.replace(/(?:^|-)(.)/g, (_, letter: string) => letter.toUpperCase()), number] as const
  })
  return { Test: json ? ['CMD', ...json] : ['CMD-SHELL', command], ...Object.fromEntries(options) }
}

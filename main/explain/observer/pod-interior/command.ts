import type { CommandFacts } from '../../../../preload/contract/topics/pod-interior.ts'
import type { Container } from '../../../api/generated/types.ts'
import { hiddenValue } from '../../../api/machinery/container-command.ts'
import type { EnvironmentVariable } from '../../../node/cri.ts'
import { expandedCommand } from '../../../node/kubelet/container/environment.ts'
import { expand } from '../../../api/machinery/expansion.ts'
import type { Container as RuntimeContainer } from '../../../node/runtime/container.ts'
import type { ImageManifest } from '../../../node/runtime/images/image.ts'
import { cut } from './variables.ts'

const wordsMax = 100
const wordLengthMax = 2_000
const referencesMax = 20

function bounded(words: readonly string[]): string[] {
  const shown = words.slice(0, wordsMax).map((word) => cut(word, wordLengthMax))
  return words.length > wordsMax ? [...shown, '…'] : shown
}

/** `planned` is the environment that a container which was never created would get. */
export function commandFacts(
  { command = [], args = [] }: Container,
  created: RuntimeContainer | undefined,
  stored: ImageManifest | undefined,
  planned: readonly EnvironmentVariable[] | undefined,
): CommandFacts {
  const known = created?.config.env ?? planned
  const environment = (known ?? []).map(({ name, value, display }) => ({
    name,
    value: display?.isSecret ? hiddenValue : value,
  }))
  const names = new Set<string>()
  if (known) for (const word of [...command, ...args]) expand(word, (name) => void names.add(name))
  const config = (created?.image ?? stored)?.config
  return {
    entrypoint: config && bounded(config.entrypoint),
    cmd: config && bounded(config.cmd),
    command: bounded(expandedCommand(command, environment)),
    args: bounded(expandedCommand(args, environment)),
    references: [...names].slice(0, referencesMax).map((name) => {
      const value = environment.findLast((each) => each.name === name)?.value
      return { name: cut(name), value: value && cut(value) }
    }),
    isPlaceholder: created?.ranPlaceholder,
  }
}

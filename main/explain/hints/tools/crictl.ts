import type { Pod } from '../../../api/generated/types.ts'
import { crictlTree } from '../../../node-commands/crictl/crictl.ts'
import { code, listOf, only, state, type Advice } from '../base/advice.ts'
import type { Scene } from '../base/scene.ts'
import { read, useOf } from '../../../api/machinery/flags/reading.ts'
import { prose } from '../../../text/marked-text.ts'
import { syntaxAdvice } from '../syntax/unchecked.ts'

function containersOf({ status }: Pod): { readonly name: string; readonly id: string }[] {
  const all = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])]
  return all.flatMap(({ name, containerID }) => (containerID ? [{ name, id: containerID.replace(/^.*\/\//, '') }] : []))
}

export function crictlAdvice(scene: Scene): Advice | undefined {
  const { argv, cluster, machine, exitCode } = scene
  const reading = read(crictlTree, argv)
  const { command, args } = reading
  const wrong = exitCode === 0 || command.name === 'exec' ? undefined : syntaxAdvice(reading)
  if (wrong) return wrong
  const word = exitCode === 0 ? useOf(reading, 'name')?.value : args[0]?.text
  if (!word || scene.isDestructive || /^(?:images|pull|inspecti|config)$/.test(command.name)) return undefined
  const byId = cluster.snapshot
    .list('Pod')
    .filter((pod) => word.length > 3 && containersOf(pod).some(({ id }) => id.startsWith(word)))
  const pods = byId.length > 0 ? byId : cluster.podsCalled(word).filter(({ spec }) => spec?.nodeName)
  const here = pods.filter(({ spec }) => spec?.nodeName === machine)
  const [pod] = here.length > 0 ? here : pods
  const node = pod?.spec?.nodeName
  if (!pod || !node || (here.length > 0 && (exitCode === 0 || byId.length > 0))) return undefined
  const containers = containersOf(pod)
  const id = (containers.find(({ name }) => name === word) ?? only(containers))?.id.slice(0, 13)
  const needsId = exitCode !== 0 && byId.length === 0
  const isUsable = !needsId || (id !== undefined && !command.name.endsWith('p') && here.length <= 1)
  const words = needsId && args[0] ? argv.with(args[0].index, id ?? word) : argv
  if (here.length > 0)
    return state(
      prose`${code('crictl')} takes IDs, not names. Run ${code(command.name.endsWith('p') ? 'crictl pods' : 'crictl ps -a')} to list the IDs`,
      isUsable ? words : undefined,
    )
  const nodes = listOf(
    pods.map(({ spec }) => spec?.nodeName ?? ''),
    'and',
    3,
  )
  return {
    ...state(
      prose`${code('crictl')} sees only the containers on ${code(machine)}, but ${code(word)} runs on ${nodes}. Run the command there`,
      isUsable ? words : undefined,
    ),
    machine: node,
  }
}

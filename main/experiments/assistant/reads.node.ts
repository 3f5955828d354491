import type { ShownObject } from '../../../preload/contract/assistant.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { offeredStory } from '../../cluster/lab-stories.ts'
import { noteText } from '../../kernel/not-simulated.ts'
import { clockText } from '../../text/time.ts'
import type { ClusterReads } from './bridge.ts'
import { recentCommands, type TypedLine } from './commands.node.ts'
import { readOnlyKubectl } from './kubectl.node.ts'
import { assistantMask } from './mask.ts'
import { storyText } from './stories.ts'
import { runTrial, type Advance } from './trial.node.ts'

function overview(cluster: Cluster): string {
  const { now, paused } = cluster.timeState()
  const machines = [...cluster.nodes.values()].map(({ machine }) => machine.name + (machine.poweredOn ? '' : ' (off)'))
  return [
    `Lab time: ${clockText(now)}${paused ? ', paused' : ''}`,
    `Machines: ${machines.join(', ')}`,
    ...cluster.kernel.notes.list().entries.map((note) => noteText(note)),
  ].join('\n')
}

function find({ load: { objects } }: Cluster, key: string): ShownObject {
  const [kind = '', namespace = '', name = ''] = key.split('/')
  const found = objects.kinds().find((each) => each.kind === kind && objects.get(each, namespace || undefined, name))
  if (!found) throw new Error('There is no such object. Name one like Pod/default/web or Node//worker-1.')
  return { group: found.group, kind, namespace, name }
}

export function clusterReads(cluster: Cluster, lines: readonly TypedLine[], advance?: Advance): ClusterReads {
  const mask = (text: string): string => assistantMask(cluster)(text)
  return {
    mask,
    overview: () => mask(overview(cluster)),
    commands: ({ count, withFaults }) => recentCommands(cluster, lines, count, withFaults),
    story({ id = offeredStory(cluster)?.id, steps }) {
      if (id === undefined) throw new Error('There is no story since the lab started.')
      return mask(storyText(cluster, id, steps))
    },
    kubectl: (args) => readOnlyKubectl(cluster, args),
    find: (key) => find(cluster, key),
    trial(request) {
      if (!advance) throw new Error('A trial needs a sealed branch.')
      return runTrial(cluster, request, advance)
    },
  }
}

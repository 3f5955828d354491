/** How much an event explains. The outcome cites the highest, and a chapter that is shortened keeps its reason. */
import { isUsers, type StoryEvent } from './event.ts'

/** `usual` is what a reader expects from the command, and is cited only if nothing says more. */
export const relevance = { none: 0, usual: 1, rule: 2, choice: 3, loss: 4 } as const
const { none, usual, rule, choice, loss } = relevance

/** These only keep a count or follow an owner. Any other actor removes an object by a rule of its own. */
const counters = /^(garbage collector|(ReplicaSet|replication|namespace) controller)$/

function ofWrite({ act, saw, isRoutine, actor, write, rules }: StoryEvent): number {
  if (act.type === 'bound') return rules ? rule : none
  if (!saw) return none
  if (act.type === 'terminating' || act.type === 'deleted') {
    if (write!.kind === 'PersistentVolume') return loss
    return !isRoutine ? choice : counters.test(actor) ? usual : rule
  }
  if (act.type === 'scaled') return !isRoutine ? choice : none
  if (act.type === 'adopted' || act.type === 'released') return choice
  if (act.type === 'created') return isRoutine && actor !== 'DaemonSet controller' ? none : usual
  return act.type === 'node' ? rule : act.type === 'updated' || act.type === 'reached' ? usual : none
}

export function relevanceOf(event: StoryEvent): number {
  const { act, weight, failed } = event
  if (weight === 'minor' || weight === 'link') return none
  switch (act.type) {
    case 'decided': {
      const { type, object } = act.decision
      if (event.actor === 'etcd' || (type === 'keeps' && object.startsWith('Node/'))) return rule
      if (type === 'acts') return failed ? loss : weight === 'main' || event.actor === 'kubectl' ? choice : usual
      return type === 'reuses' ? choice : type === 'gives-up' || type === 'elected' ? rule : none
    }
    case 'cloud':
      return act.call.state === 'done' ? rule : none
    case 'called':
      return act.call.method === 'UpdateContainerResources' ? choice : act.call.stop?.killed ? usual : none
    case 'mutated':
      return act.plugin === 'DefaultStorageClass' ? none : choice
    case 'shut down':
      return failed
        ? choice
        : act.shutdown.cause !== 'deleted' || act.shutdown.containers.some(({ preStop }) => preStop)
          ? rule
          : none
    case 'noted':
      return event.actor === 'kube-apiserver' ? usual : none
    case 'unattended':
      // A lost kubelet is told by its node.
      return act.program === 'kubelet' ? none : choice
    case 'allowed':
      return choice
    case 'rules': {
      const { localOnly, externalLocal, choice: picks } = act.change.rules[0] ?? {}
      if (act.change.type !== 'updated' || weight !== 'main') return none
      return localOnly || externalLocal || picks === 'affinity' ? rule : usual
    }
    case 'endpoints':
      return event.causes.some((cause) => isUsers(cause) && cause.write?.effect.type === 'updated') ? usual : none
    default:
      return isUsers(event) ? none : ofWrite(event)
  }
}

export const isDeciding = (event: StoryEvent): boolean => relevanceOf(event) >= rule

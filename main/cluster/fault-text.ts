import type { Recovery } from '../../preload/contract/bisect.ts'
import { machineOf, processOf } from '../../preload/contract/process-id.ts'
import type { TimelineMark } from '../../preload/contract/time.ts'
import type { Machine } from '../kernel/machine.ts'
import type { FaultTarget, InjectedFault } from '../explain/observer/recording/machine-records.ts'
import { outageText } from '../explain/objects/outage.ts'
import { code, prose, type Prose } from '../text/marked-text.ts'
import type { Fault } from './cluster.ts'

export function faultText(fault: Fault): string {
  switch (fault.type) {
    case 'powerOff':
      return `Power off ${fault.machine}`
    case 'powerOn':
      return `Power on ${fault.machine}`
    case 'partition':
      return `Partition ${fault.a} from ${fault.b}`
    case 'heal':
      return `Reconnect ${fault.a} to ${fault.b}`
    case 'freeze':
      return `Freeze ${fault.processId}`
    case 'thaw':
      return `Thaw ${fault.processId}`
    case 'kill':
      return `Kill ${fault.processId}`
    case 'terminateInstance':
      return `Terminate ${fault.instance}`
    case 'cloudTrouble':
      return fault.trouble.latencyMs || fault.trouble.errorRate ? 'Degrade the cloud API' : 'Restore the cloud API'
  }
}

export function causeOfFault(fault: Fault): TimelineMark['causes'] {
  if (fault.type === 'powerOff') return { code: 'powered-off', machines: [fault.machine] }
  if (fault.type === 'partition') return { code: 'partition', machines: [fault.a, fault.b] }
  return fault.type === 'freeze' ? { code: 'frozen', machines: [machineOf(fault.processId)] } : undefined
}

/** Undefined for a fault that nothing takes back, and for a recovery. */
export function recoveryOf(fault: Fault): Recovery | undefined {
  if (fault.type === 'powerOff') {
    const { machine } = fault
    return { call: 'faults.powerOn', argument: { machine }, title: faultText({ type: 'powerOn', machine }) }
  }
  if (fault.type === 'partition') {
    const { a, b } = fault
    return { call: 'faults.heal', argument: { a, b }, title: faultText({ type: 'heal', a, b }) }
  }
  if (fault.type === 'freeze') {
    const { processId } = fault
    return { call: 'faults.thaw', argument: { processId }, title: faultText({ type: 'thaw', processId }) }
  }
  if (fault.type !== 'cloudTrouble' || !(fault.trouble.latencyMs || fault.trouble.errorRate)) return undefined
  const argument = { latencyMs: 0, errorRate: 0 }
  return {
    call: 'faults.cloudTrouble',
    argument,
    title: faultText({ ...fault, trouble: { ...fault.trouble, ...argument } }),
  }
}

const states: Partial<Record<Fault['type'], string>> = {
  powerOff: 'powered off',
  powerOn: 'powered on',
  terminateInstance: 'terminated',
  partition: 'cut off',
  heal: 'reconnected',
  kill: 'killed',
  freeze: 'frozen',
  thaw: 'thawed',
}

function targetOf(fault: Fault): FaultTarget {
  if ('processId' in fault) return 'process'
  return 'a' in fault || 'trouble' in fault ? 'network' : 'machine'
}

/** Says what the user did, to follow "you" in another story's heading. */
function pastActionText(fault: Fault, nameOf: (machine: string) => Prose): Prose {
  switch (fault.type) {
    case 'powerOff':
      return prose`powered ${nameOf(fault.machine)} off`
    case 'powerOn':
      return prose`powered ${nameOf(fault.machine)} on`
    case 'partition':
      return prose`cut ${nameOf(fault.a)} off from ${nameOf(fault.b)}`
    case 'heal':
      return prose`reconnected ${nameOf(fault.b)} to ${nameOf(fault.a)}`
    case 'terminateInstance':
      return prose`terminated ${nameOf(fault.instance)}`
    case 'cloudTrouble':
      return `${fault.trouble.latencyMs || fault.trouble.errorRate ? 'degraded' : 'restored'} the cloud’s API`
    case 'freeze':
    case 'thaw':
    case 'kill': {
      const verb = { freeze: 'froze', thaw: 'thawed', kill: 'killed' }[fault.type]
      return prose`${verb} ${processOf(fault.processId)} on ${nameOf(machineOf(fault.processId))}`
    }
  }
}

/** The heading of a fault's story if nothing follows from it, or no longer does. */
function resultText(fault: Fault): Prose {
  if (fault.type === 'powerOn') return prose`${code(fault.machine)} is running again`
  if ('a' in fault)
    return prose`${code(fault.a)} and ${code(fault.b)} ${fault.type === 'heal' ? 'are connected again' : 'were cut off from each other'}`
  if (!('processId' in fault)) return ''
  const state = { freeze: 'was frozen', thaw: 'is running again', kill: 'was killed' }[fault.type]
  return prose`${processOf(fault.processId)} on ${code(machineOf(fault.processId))} ${state}`
}

/** Call it before the fault takes effect. */
function effectText(fault: Fault, machines: ReadonlyMap<string, Machine>): string {
  const hasOther = (program: string, own: string): boolean =>
    [...machines.values()].some((each) => each.name !== own && each.process(program))
  if (fault.type === 'powerOff') {
    const isLast = machines.get(fault.machine)?.process('kube-apiserver') && !hasOther('kube-apiserver', fault.machine)
    return isLast
      ? 'That machine ran the only API server, so kubectl fails and no status is updated. The pods on other nodes keep running.'
      : ''
  }
  if (fault.type !== 'kill' && fault.type !== 'freeze') return ''
  const [name, machine] = [processOf(fault.processId), machineOf(fault.processId)]
  const isAlone = !hasOther(name, machine)
  if (!isAlone && machines.get(machine)?.process(name)?.view('leader-election')?.isLeader === false)
    return 'This instance was only a standby, so the leader keeps working.'
  return outageText(name, isAlone)
}

/** The first chapter of a fault's story. Call it before the fault takes effect. */
export function injectedFault(
  fault: Fault,
  machines: ReadonlyMap<string, Machine>,
  serverAddress: string,
): InjectedFault {
  const runs = (machine: string, process: string): boolean => machines.get(machine)?.process(process) !== undefined
  const described = (process: string, sentence: Prose, nodes: string[], isRepair = false): InjectedFault => ({
    sentence,
    pastAction: (nameOf) => pastActionText(fault, nameOf),
    effect: effectText(fault, machines),
    target: targetOf(fault),
    result: resultText(fault),
    state: states[fault.type] ?? faultText(fault),
    process,
    nodes,
    machines: 'a' in fault ? [fault.a, fault.b] : [machineOf(process)],
    isRepair,
  })
  switch (fault.type) {
    case 'powerOff':
    case 'terminateInstance': {
      const name = fault.type === 'terminateInstance' ? fault.instance : fault.machine
      const event =
        fault.type === 'powerOff'
          ? prose`You power off ${code(name)}`
          : prose`You terminate the instance of ${code(name)}`
      const rest = runs(name, 'kube-apiserver') ? 'its API server stops answering' : 'its kubelet’s heartbeats stop'
      const clients = runs(name, 'kube-apiserver')
        ? ''
        : ' Until the control plane notices, Services still send connections to its pods.'
      return described(
        `kubelet@${name}`,
        prose`${event}. Its containers stop, and ${rest}.${clients}`,
        runs(name, 'kubelet') ? [name] : [],
      )
    }
    case 'powerOn':
      return described(
        `kubelet@${fault.machine}`,
        prose`You power on ${code(fault.machine)}, and it boots.`,
        [fault.machine],
        true,
      )
    case 'partition':
    case 'heal': {
      const { a, b } = fault
      const isServer = (name: string): boolean => runs(name, 'kube-apiserver') || !runs(name, 'kubelet')
      const nodes = [a, b].filter((name) => !isServer(name) && isServer(name === a ? b : a))
      const process = `kubelet@${nodes[0] ?? a}`
      if (fault.type === 'heal') return described(process, prose`You reconnect ${code(a)} to ${code(b)}.`, nodes, true)
      // Behind a load balancer, a kubelet may be using another API server.
      const isCertain = [a, b].some((name) => (machines.get(name)?.stack.address ?? serverAddress) === serverAddress)
      const effect = !nodes[0]
        ? 'Heartbeats do not use that link, so the control plane does not notice.'
        : prose`The containers on ${code(nodes[0])} keep running, but its heartbeats are lost${isCertain ? '' : ' whenever the load balancer picks that API server'}.`
      return {
        ...described(process, prose`You cut the network between ${code(a)} and ${code(b)}.`, isCertain ? nodes : []),
        effect,
      }
    }
    case 'freeze':
    case 'thaw':
    case 'kill': {
      const [name, machine] = [processOf(fault.processId), machineOf(fault.processId)]
      const signal = { freeze: 'SIGSTOP', thaw: 'SIGCONT', kill: 'SIGKILL' }[fault.type]
      const nodes = fault.type !== 'kill' && (name === 'kubelet' || name === 'containerd') ? [machine] : []
      return described(
        fault.processId,
        prose`You ${fault.type} ${name} on ${code(machine)} with ${signal}.`,
        nodes,
        fault.type === 'thaw',
      )
    }
    case 'cloudTrouble': {
      const isRepair = !fault.trouble.latencyMs && !fault.trouble.errorRate
      return described(
        'cloud@',
        `You make the cloud’s API ${isRepair ? 'answer normally again' : 'slow or unreliable'}.`,
        [],
        isRepair,
      )
    }
  }
}

import { countdownsMax, type Countdown } from '../../../../preload/contract/topics/countdown.ts'
import { countdownSourcesOf, type Outlook } from '../../../api/machinery/countdowns.ts'
import type { Machine, RunningProcess } from '../../../kernel/machine.ts'
import type { Network } from '../../../kernel/network/network.ts'

const isRunning = (process: RunningProcess | undefined): boolean =>
  process !== undefined && process.scope.frozenAt === undefined

/** Reads the pending timers of every running process. Of those for one object and event, only the soonest counts. */
export function readCountdowns(network: Network, machines: ReadonlyMap<string, Machine>): Countdown[] {
  const now = network.kernel.now()
  const outlookOn = outlooksOf(network, machines)
  const soonest = new Map<string, Countdown>()
  const read = (owner: object, process: string, outlook: Outlook): void => {
    for (const source of countdownSourcesOf(owner))
      for (const each of source(outlook)) {
        const key = `${each.object} ${each.event}`
        if (each.at > now && each.at < (soonest.get(key)?.at ?? Infinity)) soonest.set(key, { ...each, process })
      }
  }
  for (const machine of machines.values()) {
    const outlook = outlookOn(machine)
    if (machine.poweredOn) read(machine, `systemd@${machine.name}`, outlook)
    for (const process of machine.processes()) if (isRunning(process)) read(process, process.id, outlook)
  }
  return [...soonest.values()].sort((a, b) => a.at - b.at).slice(0, countdownsMax)
}

function outlooksOf(network: Network, machines: ReadonlyMap<string, Machine>): (own: Machine) => Outlook {
  const cuts = new Set(network.partitions().flatMap(([a, b]) => [`${a} ${b}`, `${b} ${a}`]))
  const servers = [...machines.values()].filter((each) => isRunning(each.process('kube-apiserver')))
  const healthy = servers.filter((each) => !each.process('kube-apiserver')?.view('health')?.length)
  return (own) => ({
    isSilent: (node) => {
      const machine = machines.get(node)
      if (!machine) return false
      const isCutOff = servers.length > 0 && servers.every(({ name }) => cuts.has(`${node} ${name}`))
      return isCutOff || !isRunning(machine.process('kubelet'))
    },
    canWrite: healthy.some(({ name }) => !cuts.has(`${own.name} ${name}`)),
    hasRuntime: isRunning(own.process('containerd')),
  })
}

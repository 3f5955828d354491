import { defineStore } from 'pinia'
import { computed } from 'vue'
import { useLab } from './lab.ts'
import { useNavigation } from './navigation.ts'
import { useToasts } from './toasts.ts'
import { call } from '../bridge/bridge.ts'

/** Injects faults, and lists those that last until they are healed. */
export const useFaults = defineStore('faults', () => {
  const lab = useLab()
  const toasts = useToasts()
  const send = (request: Promise<unknown>): void =>
    void request.catch((error: unknown) => toasts.failure('The lab refused the change', error))
  const power = (machine: string, on: boolean): void =>
    send(call(on ? 'faults.powerOn' : 'faults.powerOff', { machine }))
  const heal = (a: string, others: readonly string[]): void =>
    others.forEach((b) => send(call('faults.heal', { a, b })))

  const active = computed(() => {
    const peers = new Map<string, string[]>()
    for (const [a, b] of lab.partitions) {
      peers.set(a, [...(peers.get(a) ?? []), b])
      peers.set(b, [...(peers.get(b) ?? []), a])
    }
    // Partitions are labelled by the machine with the most cut links.
    const listed = new Set<string>()
    const partitions = [...peers]
      .sort((a, b) => b[1].length - a[1].length)
      .flatMap(([a, all]) => {
        listed.add(a)
        const others = all.filter((name) => !listed.has(name))
        if (others.length === 0) return []
        const text = `${a} is partitioned from ${others.length > 1 ? `${others.length} machines` : others[0]}`
        return [{ machine: a, text, heal: () => heal(a, others) }]
      })
    const off = lab.machines
      .filter(({ poweredOn }) => !poweredOn)
      .map(({ name }) => ({ machine: name, text: `${name} is powered off`, heal: () => power(name, true) }))
    return [...off, ...partitions]
  })

  /** Confirms a kill, except on the map, which shows the fault itself. */
  function confirmKill(processId: string): void {
    if (useNavigation().place.view !== 'map') toasts.note('Killed', processId)
  }

  return {
    active,
    power,
    heal,
    partition: (a: string, others: readonly string[]) =>
      others.forEach((b) => send(call('faults.partition', { a, b }))),
    kill: (processId: string) => send(call('faults.kill', { processId }).then(() => confirmKill(processId))),
    healAll: () => active.value.forEach((fault) => fault.heal()),
  }
})

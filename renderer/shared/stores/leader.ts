import { computed, type ComputedRef } from 'vue'
import { useLab } from './lab.ts'
import { useTopic } from './topic.ts'

/** Extracts the machine name from a leader election identity. */
export function machineOfIdentity(identity: string): string {
  return identity.slice(0, Math.max(0, identity.lastIndexOf('_')))
}

/** The process ID of the component's leader, as seen by its first replica. Undefined if no leader is known. */
export function useLeader(name: string): ComputedRef<string | undefined> {
  const lab = useLab()
  const { value } = useTopic(() => lab.named(name)[0]?.id, 'leader-election')
  return computed(() => {
    const machine = machineOfIdentity(value.value?.leader ?? '')
    const id = `${name}@${machine}`
    return lab.process(id) ? id : undefined
  })
}

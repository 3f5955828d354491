import { defineStore } from 'pinia'
import { componentDeclarations, type ComponentName } from '../../../preload/contract/components.ts'
import { useLab } from './lab.ts'

export interface ComponentInstance {
  /** Its machine's name, or its pod's where a machine can run several. */
  readonly name: string
  readonly machine: string
  readonly processId: string
  readonly state: 'running' | 'degraded' | 'down'
  /** The state in a few words, without its cause. */
  readonly summary: string
}

/** The instances of each component that has a dashboard. */
export const useComponents = defineStore('components', () => {
  const lab = useLab()
  const instancesOf = (name: ComponentName): readonly ComponentInstance[] =>
    lab
      .named(componentDeclarations[name].process)
      .map(({ id, machine }) => ({ name: machine, machine, processId: id, state: 'running', summary: 'running' }))
  return {
    instancesOf,
    stateOf: (name: ComponentName): ComponentInstance['state'] | undefined => instancesOf(name)[0]?.state,
  }
})

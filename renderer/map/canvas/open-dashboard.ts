import { componentDeclarations, viewOfComponent, type ComponentName } from '../../../preload/contract/components.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { runtimes } from './model.ts'

const names = Object.keys(componentDeclarations) as ComponentName[]

export const componentOfProcess = (process: string): ComponentName | undefined =>
  runtimes.has(process) ? 'runtime' : names.find((name) => componentDeclarations[name].process === process)

/** Opens the dashboard of a process, at the instance on that machine. */
export function openDashboard(process: string, machine: string): void {
  const component = componentOfProcess(process)
  if (component) useNavigation().goCloser({ view: viewOfComponent(component), path: [], on: machine })
}

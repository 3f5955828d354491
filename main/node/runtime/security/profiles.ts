import { isObject } from '../../../api/machinery/json-value.ts'
import type { Note } from '../../../kernel/not-simulated.ts'
import { CriError, type ContainerConfig } from '../../cri.ts'
import { readConfigFile } from '../files/config-file.ts'
import type { RuntimeState } from '../state.ts'

/** Throws unless the node has the profiles that a container names. Their rules are not enforced. */
export function requireProfiles({ seccompProfile, appArmorProfile }: ContainerConfig, state: RuntimeState): void {
  const refusal = (reason: string): CriError => new CriError('Unknown', state.identity.failedCreate(reason))
  if (appArmorProfile !== undefined && !state.kernel.appArmorProfiles.has(appArmorProfile))
    throw refusal(`apparmor profile not found ${appArmorProfile}`)
  if (seccompProfile === undefined) return
  try {
    if (!isObject(JSON.parse(readConfigFile(state.files, seccompProfile)))) throw new Error('not a JSON object')
  } catch (error) {
    throw refusal(`cannot load seccomp profile "${seccompProfile}": ${(error as Error).message}`)
  }
}

/** For the container's log. The kubelet has already added the pod's fields to the lab's notes. */
export function profileNotes({ seccompProfile, appArmorProfile }: ContainerConfig): Note[] {
  return Object.entries({ seccomp: seccompProfile, AppArmor: appArmorProfile })
    .filter(([, name]) => name !== undefined)
    .map(([kind, name]) => ({
      feature: `the ${kind} profile ${name}`,
      instead: 'the container runs without its rules',
    }))
}

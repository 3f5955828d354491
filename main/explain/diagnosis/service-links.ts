/** The kubelet gives every container a variable `NAME_PORT=tcp://…` for each Service, which a program may take for its own. */
import { prose } from '../../text/marked-text.ts'
import { code } from './diagnosis.ts'
import type { Mismatch } from './mismatches.ts'
import { containersOf } from './pod-settings.ts'
import { commandInputs, variablesOf } from './rules/container-inputs.ts'
import { failureOf } from './rules/failures.ts'
import type { Snapshot, Stored } from './snapshot.ts'
import { fieldOf, podField } from './suspects.ts'
import { titleOf } from './wording.ts'

/** Finds such variables in a failing pod, whose command uses one as a number or whose last output has its value. */
export function collidingLinks(pod: Stored<'Pod'>, snapshot: Snapshot): Mismatch[] {
  if (pod.spec?.enableServiceLinks === false) return []
  return containersOf(pod).flatMap(({ container: spec, path }): Mismatch[] => {
    const subject = { object: pod, snapshot, spec, path }
    const script = commandInputs(subject)
      .map(({ text }) => text)
      .join('\n')
    const output = failureOf({ object: pod, snapshot, container: spec.name }, 'exit')?.lines.join('\n') ?? ''
    const byName = [...script.matchAll(/\$[({]?([A-Z][A-Z\d_]*)_PORT(?![\w#%/])/g)].flatMap(
      ([, prefix = '']) =>
        snapshot.get('Service', prefix.toLowerCase().replaceAll('_', '-'), pod.metadata.namespace) ?? [],
    )
    const byValue = [...output.matchAll(/\b(?:tcp|udp):\/\/([\d.]+):\d/g)].flatMap(
      ([, address = '']) => snapshot.serviceAt(address) ?? [],
    )
    const own = variablesOf(subject).map(({ name }) => name)
    const status = [...(pod.status?.containerStatuses ?? []), ...(pod.status?.initContainerStatuses ?? [])].find(
      ({ name }) => name === spec.name,
    )
    const startedAt = (status?.state?.running ?? status?.state?.terminated ?? status?.lastState?.terminated)?.startedAt
    return [...new Set([...byValue, ...byName])].flatMap((service): Mismatch[] => {
      const { name, namespace, creationTimestamp = '' } = service.metadata
      const { clusterIP, ports: [first] = [] } = service.spec ?? {}
      const variable = `${name.toUpperCase().replaceAll('-', '_')}_PORT`
      const isGiven = namespace === pod.metadata.namespace && !!startedAt && creationTimestamp <= startedAt
      if (!isGiven || name === 'kubernetes' || !first || !clusterIP || clusterIP === 'None') return []
      if (own.includes(variable) || script.includes(`${variable}=`)) return []
      const value = `${(first.protocol ?? 'TCP').toLowerCase()}://${clusterIP}:${first.port}`
      return [
        {
          reason: 'Variable collides',
          cause: prose`Container ${code(spec.name)} reads ${code(variable)} as its own setting, but the kubelet sets that variable to ${code(value)}. The kubelet adds such a variable for each Service, and this one is for ${titleOf(service)}.`,
          suspects: [podField(pod, 'spec.enableServiceLinks', snapshot), fieldOf(service, 'metadata.name')],
          fix: prose`Set ${code('enableServiceLinks')} to ${code('false')} in the pod's spec, or set ${code(variable)} yourself`,
          isTypo: true,
          isConflict: true,
        },
      ]
    })
  })
}

import type { ContainerInterior, Variable } from '../../../../preload/contract/topics/pod-interior.ts'
import type { Container } from '../../../api/generated/types.ts'
import type { EnvironmentVariable } from '../../../node/cri.ts'
import { containerEnvironment } from '../../../node/kubelet/container/environment.ts'
import { environmentOf } from '../../../node/runtime/container-launcher.ts'
import type { Container as RuntimeContainer } from '../../../node/runtime/container.ts'
import { userOf } from '../../../node/runtime/image-users.ts'
import type { Sandbox } from '../../../node/runtime/sandbox.ts'
import type { KubeletContext } from './pod-context.ts'

const variablesMax = 100
const valueLengthMax = 300

export const cut = (text: string, lengthMax = valueLengthMax): string =>
  text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text

/** With it, a missing source takes away only its own variables. */
function withOptionalSources(spec: Container): Container {
  const optional = <T extends object>(reference: T | undefined): T | undefined =>
    reference && { ...reference, optional: true }
  return {
    ...spec,
    envFrom: spec.envFrom?.map((from) => ({
      ...from,
      configMapRef: optional(from.configMapRef),
      secretRef: optional(from.secretRef),
    })),
    env: spec.env?.map(({ valueFrom, ...variable }) => ({
      ...variable,
      valueFrom: valueFrom && {
        ...valueFrom,
        configMapKeyRef: optional(valueFrom.configMapKeyRef),
        secretKeyRef: optional(valueFrom.secretKeyRef),
      },
    })),
  }
}

/** What the kubelet would give the container if it started now. */
export async function environmentNow(
  spec: Container,
  { pod, sources, dependencies }: KubeletContext,
): Promise<{ readonly variables: readonly EnvironmentVariable[] | undefined; readonly problem?: string }> {
  const read = async (container: Container): Promise<EnvironmentVariable[]> =>
    containerEnvironment(pod, container, {
      ...sources,
      services: dependencies.servicesFor(pod),
      files: dependencies.files,
    })
  try {
    return { variables: await read(spec) }
  } catch (error) {
    const variables = await read(withOptionalSources(spec)).catch(() => undefined)
    // Any other error passes by itself, as when an init container has yet to write a file.
    return { variables, problem: variables && cut((error as Error).message) }
  }
}

const shownValue = ({ value, display }: EnvironmentVariable): string | undefined =>
  display?.isSecret ? undefined : cut(value)

function shown(variable: EnvironmentVariable): Variable {
  const { source = '', field, overrides } = variable.display ?? {}
  return { name: variable.name, value: shownValue(variable), source, field, overrides }
}

function withStaleness(used: readonly EnvironmentVariable[], now: readonly EnvironmentVariable[]): Variable[] {
  const unused = new Map(now.map((variable) => [variable.name, variable]))
  const compared = used.map((variable): Variable => {
    const next = unused.get(variable.name)
    unused.delete(variable.name)
    if (!next) return { ...shown(variable), stale: 'gone' }
    return next.value === variable.value
      ? shown(variable)
      : { ...shown(variable), stale: 'changed', valueNow: shownValue(next) }
  })
  const added = [...unused.values()]
    .filter(({ display }) => display)
    .map((next): Variable => ({ ...shown(next), value: undefined, stale: 'added', valueNow: shownValue(next) }))
  return [...compared, ...added].sort((a, b) => Number(!a.stale) - Number(!b.stale))
}

function othersOf(container: RuntimeContainer, sandbox: Sandbox): Variable[] {
  const { config, image } = container
  const { home } = userOf(config.user ?? image.config.user, image.root())
  const given = new Map(config.env.map((variable) => [variable.name, variable]))
  const declared = new Set(config.env.flatMap(({ name, display }) => (display ? name : [])))
  return [...environmentOf(container, sandbox.config.hostname, home)].flatMap(([name, value]) => {
    if (declared.has(name)) return []
    const isFromImage = image.config.env.includes(`${name}=${value}`)
    const ownSource = isFromImage ? 'image' : 'runtime'
    return { name, value: cut(value), source: given.has(name) ? 'kubelet' : ownSource }
  })
}

export function variablesOf(
  created: RuntimeContainer | undefined,
  sandbox: Sandbox | undefined,
  now: readonly EnvironmentVariable[] | undefined,
): Pick<ContainerInterior, 'variables' | 'otherVariables' | 'variablesLeftOut'> {
  const used = (created?.config.env ?? now ?? []).filter(({ display }) => display)
  const variables = created?.state === 'running' && now ? withStaleness(used, now) : used.map(shown)
  const others = created && sandbox ? othersOf(created, sandbox) : []
  return {
    variables: variables.slice(0, variablesMax),
    otherVariables: others.slice(0, variablesMax),
    variablesLeftOut: Math.max(0, variables.length - variablesMax) + Math.max(0, others.length - variablesMax),
  }
}

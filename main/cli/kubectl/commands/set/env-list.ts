import { decodeBase64 } from '../../../../api/machinery/codec/base64.ts'
import { CliError } from '../../../common/cli-error.ts'
import type { CommandContext } from '../../command.ts'
import { readObject } from '../../resources/objects.ts'
import type { Info } from '../../resources/visit.ts'
import type { Container, EnvVar } from './pod-template.ts'
import { resourceValue } from '../../describe/containers.ts'

type Source = NonNullable<EnvVar['valueFrom']>

/**
 * Prints one container's variables for `set env --list`. With --resolve, it prints the values of `valueFrom`
 * references.
 */
export async function listVariables(context: CommandContext, info: Info, container: Container): Promise<void> {
  const { flags, streams } = context
  streams.out(`# ${info.resource.kind} ${info.name}, container ${container.name}\n`)
  for (const { name, value = '', valueFrom } of container.env ?? []) {
    let text = valueFrom ? undefined : value
    if (valueFrom && flags.bool('resolve')) {
      try {
        text = await resolved(context, info, container, valueFrom)
      } catch (error) {
        streams.err(`error retrieving reference for ${name}: ${(error as Error).message}\n`)
      }
    }
    streams.out(text === undefined ? `# ${name} from ${sourceText(valueFrom!)}\n` : `${name}=${text}\n`)
  }
}

function sourceText({ configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef }: Source): string {
  if (configMapKeyRef) return `configmap ${configMapKeyRef.name ?? ''}, key ${configMapKeyRef.key}`
  if (secretKeyRef) return `secret ${secretKeyRef.name ?? ''}, key ${secretKeyRef.key}`
  if (fieldRef) return `field path ${fieldRef.fieldPath}`
  const { containerName, resource = '' } = resourceFieldRef ?? {}
  return `resource field ${containerName ? `${containerName}/` : ''}${resource}`
}

async function resolved(context: CommandContext, info: Info, container: Container, source: Source): Promise<string> {
  const reference = source.secretKeyRef ?? source.configMapKeyRef
  if (reference) {
    const kind = source.secretKeyRef ? 'Secret' : 'ConfigMap'
    const { name = '', key } = reference
    const target = {
      resource: await context.factory.mapper().byKind('v1', kind),
      namespace: info.namespace ?? context.factory.namespace(),
      name,
    }
    const value = (await readObject<{ data?: Record<string, string> }>(context, target)).data?.[key]
    if (value === undefined)
      throw new CliError(`key ${key} not found in ${source.secretKeyRef ? 'secret' : 'config map'} ${name}`)
    return source.secretKeyRef ? new TextDecoder().decode(decodeBase64(value)) : value
  }
  if (source.resourceFieldRef)
    return resourceValue(container, source.resourceFieldRef.resource, source.resourceFieldRef.divisor)
  const path = source.fieldRef?.fieldPath ?? ''
  const [, field, map, key] = /^metadata\.(?:(name|namespace|uid)|(labels|annotations)\['(.*)'\])$/.exec(path) ?? []
  if (field) return info.object.metadata[field as 'name'] ?? ''
  if (map) return info.object.metadata[map as 'labels']?.[key!] ?? ''
  throw new CliError(`unsupported fieldPath: ${path}`)
}

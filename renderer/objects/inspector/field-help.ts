import { apiVersionOf, type Resource } from '../../shared/api/discovery.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import { SchemaReader } from '../editor/schema.ts'
import type { FieldHelpSource } from '../parts/context.ts'

/** Explains a resource's fields from the server's OpenAPI schema, which is read on first use. */
export function fieldHelpFor(resource: () => Resource): FieldHelpSource {
  const schemas = new SchemaReader()
  return {
    async describe(field) {
      const path = field.split('.')
      const fields = await schemas.fields(apiVersionOf(resource()), resource().kind, path.slice(0, -1))
      const description = fields.find(({ name }) => name === path.at(-1))?.description
      return description?.replaceAll('`', '') || 'The server gave no description of this field.'
    },
    command: (field) => explainCommand(resource(), field),
  }
}

export function explainCommand(resource: Resource, field: string): string {
  return buildCommand('kubectl explain', [`${resource.plural}.${field}`], {
    '--api-version=': resource.group.includes('.') && apiVersionOf(resource),
  })
}

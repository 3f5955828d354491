/** Fetches and reads the server's OpenAPI v3 schemas. */
import { CliError } from '../../common/cli-error.ts'
import type { CommandContext } from '../command.ts'
import { requestJson, requestText } from './requests.ts'

export interface Schema {
  readonly description?: string
  readonly type?: string
  readonly enum?: readonly string[]
  readonly properties?: Readonly<Record<string, Schema>>
  readonly items?: Schema
  readonly additionalProperties?: Schema
  readonly allOf?: readonly Schema[]
  readonly required?: readonly string[]
  readonly $ref?: string
  readonly 'x-kubernetes-selectable-fields'?: readonly { readonly fieldPath: string }[]
  readonly 'x-kubernetes-group-version-kind'?: readonly {
    readonly group: string
    readonly version: string
    readonly kind: string
  }[]
}
interface OpenApi {
  readonly components?: { readonly schemas?: Readonly<Record<string, Schema>> }
}

/** Each Tab in a field path fetches the same megabyte, and parsing it would take most of the Tab's time. */
let last: { readonly text: string; readonly schemas: Schemas } | undefined

export async function fetchSchemas(context: CommandContext, group: string, version: string): Promise<Schemas> {
  const index = await requestJson<{ paths?: Readonly<Record<string, { serverRelativeURL: string }>> }>(
    context,
    'GET',
    '/openapi/v3',
  )
  const key = group === '' ? `api/${version}` : `apis/${group}/${version}`
  const url = index.paths?.[key]?.serverRelativeURL
  if (!url) throw new CliError(`couldn't find resource for "${key}"`)
  const text = await requestText(context, 'GET', url)
  if (last?.text !== text) last = { text, schemas: new Schemas(JSON.parse(text) as OpenApi) }
  return last.schemas
}

/** The schemas of one API version. */
export class Schemas {
  readonly #schemas: Readonly<Record<string, Schema>>

  constructor(document: OpenApi) {
    this.#schemas = document.components?.schemas ?? {}
  }

  ofKind(group: string, version: string, kind: string): Schema | undefined {
    return Object.values(this.#schemas).find((schema) =>
      schema['x-kubernetes-group-version-kind']?.some(
        (known) => known.group === group && known.version === version && known.kind === kind,
      ),
    )
  }

  resolve(schema: Schema): Schema {
    const reference = schema.$ref ?? (schema.allOf?.length === 1 ? schema.allOf[0]!.$ref : undefined)
    return reference ? (this.#schemas[reference.split('/').at(-1)!] ?? schema) : schema
  }

  /** Returns a field's underlying schema, following references, list items and map values. */
  target(schema: Schema): Schema {
    const resolved = this.resolve(schema)
    if (resolved.items) return this.target(resolved.items)
    if (resolved.additionalProperties && typeof resolved.additionalProperties === 'object')
      return this.target(resolved.additionalProperties)
    return resolved
  }

  fields(schema: Schema): Readonly<Record<string, Schema>> | undefined {
    return this.target(schema).properties
  }

  typeName(schema: Schema): string {
    if (schema.items) return `[]${this.typeName(schema.items)}`
    if (schema.additionalProperties && typeof schema.additionalProperties === 'object')
      return `map[string]${this.typeName(schema.additionalProperties)}`
    const reference = schema.$ref ?? (schema.allOf?.length === 1 ? schema.allOf[0]!.$ref : undefined)
    if (!reference) return schema.type && schema.type !== 'object' ? schema.type : 'Object'
    const resolved = this.resolve(schema)
    if (resolved.type && resolved.type !== 'object') return this.typeName(resolved)
    return reference.split('.').at(-1)!
  }
}

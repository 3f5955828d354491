import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { CliError } from '../../common/cli-error.ts'
import type { Command } from '../command.ts'
import { fetchSchemas, type Schema, type Schemas } from '../resources/open-api.ts'
import { unknownChoice, withMistake, wrongArguments } from '../../common/mistake.ts'
import { inTone, joined, type Printed } from '../../common/marks/printed.ts'

/** `kubectl explain`, which reads the server's OpenAPI v3 schema. */
export const explainCommand: Command = {
  name: 'explain',
  use: 'explain TYPE [--recursive=FALSE|TRUE] [--api-version=api-version-group] [-o|--output=plaintext|plaintext-openapiv2] [options]',
  short: 'Look up the fields of a resource type',
  flags: [
    { name: 'api-version', type: 'string', help: 'API version of the resource type, as group/version' },
    {
      name: 'output',
      short: 'o',
      type: 'string',
      default: 'plaintext',
      help: 'Print as plaintext or plaintext-openapiv2',
    },
    {
      name: 'recursive',
      short: 'R',
      type: 'bool',
      changes: [{ until: '1.35', short: undefined }],
      help: 'List all nested fields, without descriptions',
    },
    {
      name: 'max-depth',
      type: 'int',
      default: '0',
      since: '1.37',
      help: 'With --recursive: the levels to list; 0 means all',
    },
  ],
  async run(context) {
    const { flags, args, streams, factory } = context
    const depthMax = Number(flags.text('max-depth'))
    if (depthMax > 0 && !flags.bool('recursive')) throw new CliError('--max-depth requires --recursive')
    if (depthMax < 0) throw new CliError('--max-depth must be non-negative')
    if (args.length === 0)
      throw withMistake(
        new CliError(
          'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.',
        ),
        wrongArguments,
      )
    if (args.length > 1) throw withMistake(new CliError('We accept only this format: explain RESOURCE'), wrongArguments)
    const output = flags.text('output')
    if (output === 'plaintext-openapiv2')
      throw new NotSimulatedError('kubectl explain -o plaintext-openapiv2', 'use plaintext', {
        manual: 'differences.md#built-in-kubectl',
      })
    if (output !== 'plaintext') throw new CliError(`unrecognized format: ${output}`)
    const [type, ...path] = args[0]!.replace(/\.$/, '').split('.') as [string, ...string[]]
    const resource = await factory
      .mapper()
      .byName(type)
      .catch((error: unknown) => {
        throw error instanceof CliError
          ? Object.assign(new CliError(error.message, { prefixed: false }), { cause: error })
          : error
      })
    const [group, version] = flags.text('api-version')
      ? splitVersion(flags.text('api-version'))
      : [resource.group, resource.version]
    const schemas = await fetchSchemas(context, group, version)
    const schema = schemas.ofKind(group, version, resource.kind)
    if (!schema)
      throw new CliError(`GVR (${group}/${version}, Resource=${resource.plural}) not found in OpenAPI schema`)
    streams.out(
      `${group === '' ? '' : `GROUP:      ${group}\n`}KIND:       ${resource.kind}\nVERSION:    ${version}\n\n`,
    )
    streams.out(...new Explainer(schemas).explain(schema, path, flags.bool('recursive'), depthMax || Infinity))
  },
}

function splitVersion(text: string): [string, string] {
  const at = text.indexOf('/')
  return at < 0 ? ['', text] : [text.slice(0, at), text.slice(at + 1)]
}

class Explainer {
  readonly #schemas: Schemas

  constructor(schemas: Schemas) {
    this.#schemas = schemas
  }

  explain(root: Schema, path: readonly string[], recursive: boolean, levels: number): Printed {
    let schema = root
    let name = ''
    for (const step of path) {
      const next = this.#schemas.fields(schema)?.[step]
      if (!next)
        throw withMistake(
          new CliError(`field "${step}" does not exist`),
          unknownChoice('field', step, Object.keys(this.#schemas.fields(schema) ?? {})),
        )
      schema = next
      name = step
    }
    const parts: (Printed | string)[] = []
    if (name !== '')
      parts.push(
        'FIELD: ',
        inTone(name, 'key'),
        ` <${this.#schemas.typeName(schema)}>\n${schema.enum ? `ENUM:\n${schema.enum.map((value) => `    ${value}\n`).join('')}` : '\n'}\n`,
      )
    const description = this.#descriptions(schema).map((text) => `${text}\n`)
    parts.push(`DESCRIPTION:\n${indented(wrapped(description.join('') || '<empty>', 76), 4)}\n`)
    const fields = this.#schemas.fields(schema)
    if (!fields) return joined([...parts, '\n'])
    parts.push('FIELDS:\n')
    const required = new Set(this.#schemas.target(schema).required)
    if (recursive) parts.push(this.#tree(schema, 2, [], levels), '\n')
    else {
      for (const key of Object.keys(fields).sort()) {
        const field = fields[key]!
        const lines = ['']
        if (field.enum) lines.push(`  enum: ${enumText(field.enum)}`)
        lines.push(indented(wrapped(field.description || '<no description>', 76), 4))
        parts.push('  ', this.#fieldLine(key, field, required.has(key)), `${lines.join('\n')}\n\n`)
      }
      parts.push('\n')
    }
    return joined(parts)
  }

  #fieldLine(key: string, field: Schema, isRequired: boolean): Printed {
    const type = inTone(`<${this.#schemas.typeName(field)}>`, 'muted')
    return joined([inTone(key, 'key'), '\t', type, ...(isRequired ? [' ', inTone('-required-', 'strong')] : [])])
  }

  #tree(schema: Schema, depth: number, within: readonly Schema[], levels: number): Printed {
    const target = this.#schemas.target(schema)
    const fields = target.properties ?? {}
    const required = new Set(target.required)
    const indent = ' '.repeat(depth)
    return joined(
      Object.keys(fields)
        .sort()
        .flatMap((key) => {
          const field = fields[key]!
          const inner = this.#schemas.target(field)
          return [
            indent,
            this.#fieldLine(key, field, required.has(key)),
            `\n${field.enum ? `${indent}enum: ${enumText(field.enum)}\n` : ''}`,
            levels > 1 && inner.properties && !within.includes(inner)
              ? this.#tree(field, depth + 2, [...within, target], levels - 1)
              : '',
          ]
        }),
    )
  }

  /** Returns the field's description, followed by the description of its type. */
  #descriptions(schema: Schema): string[] {
    const texts = schema.description ? [schema.description] : []
    const target = this.#schemas.target(schema)
    if (target !== schema && target.description) texts.push(target.description)
    return texts
  }
}

/** Lists at most the first four enum values. */
function enumText(values: readonly string[]): string {
  const texts = values.map((value) => (value === '' ? '""' : value))
  return texts.length > 4 ? `${texts.slice(0, 4).join(', ')}, ....` : texts.join(', ')
}

function indented(text: string, width: number): string {
  return text
    .split('\n')
    .map((line) => ' '.repeat(width) + line)
    .join('\n')
}

/** Wraps lines at spaces to fit `width`, preserving existing line breaks and the spaces within a line. */
function wrapped(text: string, width: number): string {
  return text
    .split('\n')
    .map((line) => {
      const lines: string[] = []
      let current = ''
      for (const [, blanks, word] of line.matchAll(/(\s*)(\S+)/g)) {
        if (current !== '' && current.length + blanks!.length + word!.length > width) {
          lines.push(current)
          current = word!
        } else current += blanks! + word!
      }
      lines.push(current)
      return lines.join('\n')
    })
    .join('\n')
}

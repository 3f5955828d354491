import type { Span } from '../../../kernel/trace.ts'

export const attribute = ({ attributes }: Pick<Span, 'attributes'>, name: string): string =>
  String(attributes[name] ?? '')

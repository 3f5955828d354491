import { code, type Prose } from '../../../main/text/marked-text.ts'

/** Marks a name or a `namespace/name` as code, without the default namespace. */
export const markedName = (key: string): Prose => code(key.replace(/^default\//, ''))

import * as v from 'valibot'
import type { Prose } from '../../../text/marked-text.ts'

/** A sentence is stored as a string with its marks. */
export const proseSchema: v.GenericSchema<Prose> = v.custom<Prose>((value) => typeof value === 'string')

import { counted } from './number.ts'

/** Follows a count of ready pods, which alone would claim that the application works. */
export const placeholdersSuffix = (count: number): string => (count > 0 ? `, ${counted(count, 'placeholder')}` : '')

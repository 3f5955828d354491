import type * as installed from '../../kernel/host-advice.ts'

export const ifInstalled: typeof installed.ifInstalled = (_, otherwise = 'it needs the desktop app') => otherwise

import { homeFolder, temporaryFolder } from '../folders.ts'
import { scope } from '../scope.ts'

/** Only Chromium tells the computer's memory. */
const assumedGiB = 4

export const availableParallelism = (): number => scope.navigator.hardwareConcurrency
export const homedir = (): string => homeFolder
export const release = (): string => scope.navigator.userAgent
export const tmpdir = (): string => temporaryFolder
export const totalmem = (): number => (scope.navigator.deviceMemory ?? assumedGiB) * 2 ** 30
export const uptime = (): number => (Date.now() - performance.timeOrigin) / 1_000

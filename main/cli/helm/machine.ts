import type { RandomSource } from '../../api/machinery/x509/numbers.ts'

/** What Helm needs of the node that it runs on, beside kubectl's Connector. Failures are Errors in Go's words. */
export interface HelmMachine {
  readonly random: RandomSource
  /** Replaces a file, and makes the directories above it. */
  write(path: string, content: Uint8Array | string): void
  makeDirectory(path: string): void
  remove(path: string): void
  list(directory: string): string[]
  /** Undefined if it is damaged or larger than `lengthMax`. */
  gunzip(bytes: Uint8Array, lengthMax: number): Uint8Array | undefined
  download(url: string): Promise<Uint8Array>
  /** `name` is a host and path. */
  ociTags(name: string): Promise<string[]>
  ociChart(name: string, tag: string): Promise<{ readonly bytes: Uint8Array; readonly digest: string }>
  /** Pays for work that could not yield, and lets the lab run. */
  pay(hostMs: number): Promise<void>
}

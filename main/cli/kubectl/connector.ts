import type { Connector } from '../common/connection/factory.ts'
import type { LocalMachine } from './local-machine.ts'

/** What kubectl needs from its machine besides the connection. */
export interface KubectlConnector extends Connector {
  readonly machine: LocalMachine
  /** Expands a path to the file itself, or to the manifests in a folder. Throws CliError if the path does not exist. */
  listFiles(path: string, recursive: boolean): Promise<string[]>
  /** Returns the file itself, or the regular files of a folder in byte order. Undefined if the path does not exist. */
  plainFiles(path: string): Promise<{ readonly folder: boolean; readonly paths: readonly string[] } | undefined>
}

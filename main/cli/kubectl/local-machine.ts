import type { CommandContext } from './command.ts'
import type { ApiProxy, ApiProxyOptions } from './connection/api-proxy.ts'
import type { ForwardedPort } from './pods/forwarded-ports.ts'
import type { TarEntry } from './pods/tar-archive.ts'

/** The local side of `kubectl cp`. */
export interface LocalTree {
  readonly localName: (path: string) => string
  readonly localEntries: (path: string, shown: string, name: string) => Promise<TarEntry[]>
  readonly writeEntries: (
    entries: readonly TarEntry[],
    prefix: string,
    path: string,
    warn: (text: string) => void,
    advice: string,
  ) => Promise<void>
}

/** A text in a temporary file that the person's editor has changed. */
export interface EditedFile {
  readonly path: string
  /** Removes the file. */
  readonly remove: () => void
}

/** A text before and after, under a file name; an absent one is an absent file. */
export interface Difference {
  readonly name: string
  readonly before?: string
  readonly after?: string
}

export interface Captured {
  readonly code: number
  readonly output: string
}

/** What kubectl asks of the machine that it runs on besides reading files. What fails throws a CliError. */
export interface LocalMachine {
  /** Random letters as upstream's utilrand.String makes them. */
  randomSuffix(length: number): string
  /** Lets the person's editor (KUBE_EDITOR, EDITOR, vi) change a text in a file with that ending. */
  edit(text: string, ending: string): Promise<EditedFile>
  /** Runs `diff -u -N` (or KUBECTL_EXTERNAL_DIFF) over two folders with the texts. */
  diff(differences: readonly Difference[]): Promise<{ readonly text: string; readonly differs: boolean }>
  /** Runs the plugin that most of the first words name; undefined when there is none. Its exit code. */
  plugin(words: readonly string[], leastWords: number): Promise<number | undefined>
  /** Runs a program with more variables and collects its standard output; undefined when there is no such program. */
  capture(
    argv: readonly string[],
    variables: Readonly<Record<string, string>>,
    interactive: boolean,
  ): Promise<Captured | undefined>
  /** Writes a text file; folders on the way are made. */
  writeFile(path: string, text: string): Promise<void>
  /** The content of a URL. */
  download(url: string): Promise<Uint8Array>
  /** Clones a public repository into a temporary folder. Only a simulated node can. */
  readonly clone?: (url: string, ref: string | undefined) => Promise<{ readonly path: string; remove(): void }>
  /** A simulated node supplies these three; without them kubectl uses the real files and sockets. */
  readonly tree?: LocalTree
  readonly forwardPorts?: (command: CommandContext, path: string, ports: readonly ForwardedPort[]) => Promise<void>
  readonly serveApiProxy?: (options: ApiProxyOptions) => Promise<ApiProxy>
}

/** The package is installed under the name that everyone knows; its own declarations carry another. */
declare module 'node-pty' {
  export interface IPty {
    /** On Windows it is 0 until the console has connected. */
    readonly pid: number
    /** On Unix, the master's non-blocking descriptor. It is closed at the `close` event. */
    readonly fd: number
    /** Private, and only on Windows. `exitCode` is set as soon as the process has ended. */
    readonly _agent?: {
      readonly inSocket: { on(event: 'error', listener: () => void): unknown }
      readonly exitCode: number | undefined
    }
    on(event: 'close', listener: () => void): void
    onData(listener: (data: string) => void): { dispose(): void }
    onExit(listener: (event: { exitCode: number; signal?: number }) => void): { dispose(): void }
    write(data: string | Buffer): void
    resize(columns: number, rows: number): void
    pause(): void
    resume(): void
    kill(signal?: string): void
  }
  export function spawn(
    file: string,
    args: string[],
    options: { name?: string; cols?: number; rows?: number; cwd?: string; env?: Record<string, string> },
  ): IPty
}

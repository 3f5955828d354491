/** What a program of `Host.thread` expects of Node, in a Web Worker. */
import { Buffer } from 'buffer'
import { fetchSiteFile, fileWaits } from '../../../preload/contract/site-files.ts'
import type { FileWait } from '../../../preload/contract/site.ts'
import { scope } from '../scope.ts'

/** `progress` restarts the time limit of the pending request. */
export type EngineMessage =
  | 'ready'
  | 'unavailable'
  | 'progress'
  | { readonly fileWait: FileWait | undefined }
  | { readonly value?: unknown; readonly error?: string }

type Modules = Readonly<Record<string, unknown>>

export function provideNode(builtIn: Modules, packages: Modules): void {
  const modules: Modules = { ...builtIn, module: { createRequire: () => (name: string) => packages[name] } }
  const process = {
    env: {},
    getBuiltinModule: (name: string): unknown => modules[name],
    // A worker cannot stop its own running code. The error makes its owner end it.
    exit: (): void => scope.postMessage({ error: 'the thread ended' } satisfies EngineMessage),
  }
  Object.assign(globalThis, { Buffer, process })
}

export async function download(url: string): Promise<Blob> {
  fileWaits.onChange = (fileWait) => scope.postMessage({ fileWait } satisfies EngineMessage)
  return (await fetchSiteFile(url)).blob()
}

declare const WebAssembly: { compile(bytes: ArrayBuffer): Promise<object> }

/** Not streamed, since that needs a content type that some hosts do not send. */
export const compile = async (url: string): Promise<object> =>
  WebAssembly.compile(await (await download(url)).arrayBuffer())

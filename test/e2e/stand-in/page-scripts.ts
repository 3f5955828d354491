import { contextBridgeSide, ipcCodec, preloadRequire, restrictPage } from './page-runtime.ts'

const invoke = (run: (...values: never[]) => unknown, ...values: string[]): string => `(${run})(${values.join(', ')})`

export const mainWorldScript = `${invoke(contextBridgeSide, '"page"', '"preload"')}; ${invoke(restrictPage)}`

/** Runs a built preload in the isolated world. */
export function preloadScript(source: string): string {
  const require = invoke(preloadRequire, invoke(ipcCodec), invoke(contextBridgeSide, '"preload"', '"page"'))
  return `((require, exports = {}, module = { exports }) => {\n${source}\n})(${require})`
}

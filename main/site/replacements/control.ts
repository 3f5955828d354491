import type * as original from '../../lab/checkpoints/control.ts'

/** No other process can reach a page's lab. */
export const serveControl: typeof original.serveControl = () => () => {}

export const askHolder: typeof original.askHolder = (_, lab) => Promise.reject(new Error(`lab "${lab}" is in use`))

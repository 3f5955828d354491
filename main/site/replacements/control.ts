import type * as original from '../../lab/checkpoints/control.ts'

/** No other process can reach a page's lab. */
export const serveControl: typeof original.serveControl = () => () => {}

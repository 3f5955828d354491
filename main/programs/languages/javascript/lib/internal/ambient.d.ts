/** The engine's one function, which only `host.cjs` is given. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- It returns whatever evaluated code does.
declare function native(call: string, ...buffers: ArrayBufferLike[]): any

/** The packages from npm, as `library.ts` names them. */
declare module 'internal/npm/*'

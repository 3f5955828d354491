/** Declares `?raw` imports, which load the source of code that runs inside simulated processes. */
declare module '*.mjs?raw' {
  const source: string
  export default source
}
declare module '*.py?raw' {
  const source: string
  export default source
}
declare module '*.cjs?raw' {
  const source: string
  export default source
}
declare module '*.js?raw' {
  const source: string
  export default source
}

/** Declares `?raw` imports of manifests. */
declare module '*.yaml?raw' {
  const source: string
  export default source
}

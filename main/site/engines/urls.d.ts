/** The address of a file that the site's build copies. */
declare module '*?url' {
  const url: string
  export default url
}

/** The address of a module that the site's build bundles on its own. */
declare module '*?worker&url' {
  const url: string
  export default url
}

/** The files of the example shop, in the workspace's folder `shop`. Both calls are refused in any other lab. */
export interface ExampleCalls {
  /** The files that the user has changed or added, by their path in that folder. */
  'example.editedFiles': { readonly argument: null; readonly result: readonly string[] }
  /** Replaces the folder with the original. `lab.reset` then installs the shop from it. */
  'example.restoreFiles': { readonly argument: null; readonly result: null }
}

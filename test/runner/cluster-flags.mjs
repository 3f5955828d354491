/** V8's flags for a process that boots one cluster after another, and whose CPU time counts more than its memory. */
export const clusterFlags = [
  // A simulation allocates so much that Node's small young generation would be collected all the time.
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  // The other cores run tests too.
  '--no-parallel-scavenge',
  // A full collection discards all optimized code that refers to an earlier cluster.
  '--initial-old-space-size=512',
  '--no-memory-reducer',
]

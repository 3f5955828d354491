/**
 * Fault injection. Each fault is recorded as an input of the run. Unknown names fail with `not-found`; repeating a
 * fault that is already in effect is not an error. `observe.machinery` shows the outcome.
 */
export interface FaultCalls {
  /** Powers a machine off without a shutdown. */
  'faults.powerOff': { readonly argument: { readonly machine: string }; readonly result: null }
  /** Boots a powered-off machine. */
  'faults.powerOn': { readonly argument: { readonly machine: string }; readonly result: null }
  /** Partitions two machines from each other, in both directions. */
  'faults.partition': { readonly argument: { readonly a: string; readonly b: string }; readonly result: null }
  'faults.heal': { readonly argument: { readonly a: string; readonly b: string }; readonly result: null }
  /** Sends SIGKILL to a process. Its supervisor restarts it, as on a real machine. */
  'faults.kill': { readonly argument: { readonly processId: string }; readonly result: null }
  /** Sends SIGSTOP to a process, and `faults.thaw` SIGCONT. */
  'faults.freeze': { readonly argument: { readonly processId: string }; readonly result: null }
  'faults.thaw': { readonly argument: { readonly processId: string }; readonly result: null }
  /** Terminates a cloud instance. The cloud controller manager deletes its Node once it notices. */
  'faults.terminateInstance': { readonly argument: { readonly instance: string }; readonly result: null }
  /** Sets the added latency and the error rate (0 to 1) of the cloud's API. Zeros clear the fault. */
  'faults.cloudTrouble': {
    readonly argument: { readonly latencyMs: number; readonly errorRate: number }
    readonly result: null
  }
}

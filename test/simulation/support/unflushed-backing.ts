import { FileBacking } from '../../../main/kernel/disk.node.ts'

/**
 * Real files, without the wait for the host's drive at each of etcd's writes. Only a power failure of the host would
 * show the difference, and test/e2e/stored-labs/power-loss.test.ts covers that.
 */
export class UnflushedBacking extends FileBacking {
  override sync(): Promise<void> {
    return Promise.resolve()
  }
}

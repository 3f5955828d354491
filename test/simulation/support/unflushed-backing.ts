import { FileBacking } from '../../../main/kernel/disk.node.ts'
import { has } from '../../support/host.ts'

/**
 * Real files, without the wait for the host's drive at each of etcd's writes. Only a power failure of the host would
 * show the difference, and test/e2e/stored-labs/power-loss.test.ts covers that.
 */
export class UnflushedBacking extends FileBacking {
  override sync(): Promise<void> {
    return Promise.resolve()
  }

  /** Tests leave a stopped lab's files open, and Windows neither replaces nor removes an open file. */
  override append(path: string, bytes: Uint8Array): void {
    super.append(path, bytes)
    if (!has('posix')) void this.close()
  }
}

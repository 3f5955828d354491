import { FileInode } from '../../node/runtime/files/inode.ts'
import type { RuntimeState } from '../../node/runtime/state.ts'

/** Installs the built-in pod network's configuration, and a spare copy to restore it from. */
export function installDefaultCni({ kept }: RuntimeState, podCidrs: readonly string[], mtime: number): void {
  const ipam = {
    type: 'host-local',
    dataDir: '/run/cni-ipam-state',
    routes: podCidrs.map((subnet) => ({ dst: subnet.includes(':') ? '::/0' : '0.0.0.0/0' })),
    ranges: podCidrs.map((subnet) => [{ subnet }]),
  }
  const plugins = [
    { type: 'ptp', ipMasq: false, ipam, mtu: 1500 },
    { type: 'portmap', capabilities: { portMappings: true } },
  ]
  const text = `${JSON.stringify({ cniVersion: '1.0.0', name: 'kubernetes', plugins }, null, 2)}\n`
  for (const path of ['etc/cni/net.d/10-ptp.conflist', 'usr/share/cni/10-ptp.conflist'])
    kept.system.add(path, new FileInode(text, { mtime }))
}
